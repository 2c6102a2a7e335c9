// A club's member says how an overdue match ended. That settles nothing: an admin records the facts.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import type { Changed } from "../../kernel/apply/answers.ts";
import { fieldsOf, number } from "../../kernel/base/bytes/layout.ts";
import type { Facts } from "../../kernel/base/refusal-details.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { completeFacts, factsFault, factsText, hasResult } from "../../markets/facts.ts";
import { sportOf } from "../../markets/sport.ts";
import { namesQualifier } from "../../markets/tie.ts";
import { isPlayMoney } from "../club/follow-rules.ts";
import { isOverdue } from "../club/overdue.ts";
import { halfTimeOf } from "../fixtures/fixture-life.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { factsLayout } from "./record-facts.ts";

/** Replaces the actor's earlier proposal for the match. It needs play money. */
export interface ProposeResult extends Envelope {
  readonly type: "proposeResult";
  readonly fixtureId: number;
  readonly facts: Facts;
}

export interface ProposalRecord {
  readonly account: number;
  readonly at: number;
  readonly facts: Facts;
}

/** A match keeps its newest proposals. More of them would tell the organiser nothing new. */
const PROPOSALS_MAX = 20;

export const proposeResult: Declaration<ProposeResult, Changed, false> = {
  type: "proposeResult",
  since: SINCE.overdueResults,
  actor: "customer",
  body: fieldsOf({ fixtureId: number, facts: factsLayout }),
  keyLifetime: "hour",
  isLeaf: false,
  audited: false,
  houseCause: null,
  subjects: "actor",

  decide(state, { actor, fixtureId, facts: asked }) {
    if (!isPlayMoney(state)) return { code: "not_play_money" };
    const fixture = state.fixtures.get(fixtureId);
    if (fixture === undefined) return { code: "fixture_not_found", fixtureId };
    const account = state.accounts.find(actor);
    if (account === 0) return invalid("actor", "has no account");
    if (!isOverdue(state, fixtureId, state.at)) return { code: "result_not_overdue" };
    if (asked.state !== "final" || !hasResult(asked)) return invalid("facts", "Must be a final result.");
    const sport = sportOf(fixture);
    const wrong = factsFault(asked, {
      participants: 2,
      sport,
      markets: [],
      halfTime: halfTimeOf(fixture),
      namesQualifier: namesQualifier(fixture.tie, sport),
    });
    if (wrong !== undefined) return invalid(wrong.path, wrong.message);
    const facts = completeFacts(asked, undefined);
    const before = proposalsFor(state, fixture);
    const own = before.find((proposal) => proposal.account === account);
    if (own !== undefined && factsText(own.facts) === factsText(facts)) return 0;
    const after = [...before.filter((proposal) => proposal !== own), { account, at: state.at, facts }];
    state.proposedResults.put(fixtureId, after.slice(-PROPOSALS_MAX));
    return 1;
  },

  answer: (_state, _command, { reference }) => ({ changed: reference === 1 }),
};

/** Oldest first. If the match has moved to a later day, what was proposed before does not count. */
export function proposalsFor(state: BookState, { id, startsAt }: FixtureRecord): ProposalRecord[] {
  return (state.proposedResults.get(id) ?? []).filter(({ at }) => at > startsAt);
}
