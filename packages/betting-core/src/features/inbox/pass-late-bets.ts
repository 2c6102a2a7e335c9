// Lets the late bets of a match stand, so that they leave the inbox.

import type { Declaration } from "../../all-features/declared.ts";
import { fieldsOf, number, time } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { UnixMillis } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";

/** Notes that an admin has seen the late bets of the goals that were reported before `until`. It changes no bet. */
export interface PassLateBets extends Envelope {
  readonly type: "passLateBets";
  readonly fixtureId: number;
  readonly until: UnixMillis;
}

export const passLateBets: Declaration<PassLateBets, { readonly changed: boolean }> = {
  type: "passLateBets",
  since: SINCE.inbox,
  actor: "any",
  body: fieldsOf({ fixtureId: number, until: time }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  decide(state, { type, actor, fixtureId, until }) {
    const { fixtures, passedLateBets, at } = state;
    if (fixtures.get(fixtureId) === undefined) return { code: "fixture_not_found", fixtureId };
    // Otherwise one admin could hide the late bets of goals that are yet to fall.
    if (until > at + 1) return invalid("until", "must not lie in the future");
    if (until <= (passedLateBets.get(fixtureId) ?? 0)) return 0;
    passedLateBets.put(fixtureId, until);
    state.note(type, { actor, fixtureId, after: { until } });
    return 1;
  },

  answer: (_state, _command, { reference }) => ({ changed: reference === 1 }),
};
