// Corrects the names of a fixture, also after bets.

import type { Declaration } from "../../all-features/declared.ts";
import { fieldsOf, label, listOf, number, optional, reason } from "../../kernel/base/bytes/layout.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import type { AuditFacts } from "../../kernel/views.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { enterNames } from "../teams/enter-names.ts";
import { type FixtureAnswer, fixtureChanged } from "./fixture-answer.ts";
import {
  type FixtureNames,
  labelsFault,
  namesFault,
  participantsMax,
  renameMarkets,
  sidesFault,
  withNames,
} from "./fixture-names.ts";
import { marketsOf } from "./markets-of.ts";

/** Gives a fixture and its markets other names. The sides keep their positions. */
export interface RenameFixture extends Envelope, FixtureNames {
  readonly type: "renameFixture";
  readonly fixtureId: number;
  readonly reason: string;
}

export const renameFixture: Declaration<RenameFixture, FixtureAnswer> = {
  type: "renameFixture",
  since: 3,
  actor: "any",
  body: fieldsOf({
    fixtureId: number,
    participants: optional(listOf(label)),
    name: optional(label),
    competition: optional(label),
    reason,
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  ifArchived: "own",
  subjects: ({ fixtureId }) => [{ fixtureId }],

  hasTrial: true,
  decide(state, command, trialAt) {
    const { type, actor, fixtureId, reason } = command;
    const fixture = state.fixtures.get(fixtureId);
    if (fixture === undefined) return { code: "fixture_not_found", fixtureId };
    const next = withNames(fixture, command);
    const kinds = marketsOf(state, fixture).map(({ trading }) => trading.kind);
    const wrong =
      namesFault(command, participantsMax(state, fixture)) ??
      sidesFault(fixture, command) ??
      labelsFault(kinds, next.participants);
    if (wrong !== undefined) return wrong;
    if (next === fixture) return 0;
    if (trialAt !== undefined) return 0;
    renameMarkets(state, fixture, next);
    state.fixtures.put(fixtureId, next);
    enterNames(state, fixtureId);
    state.events.push({ type: "fixtureChanged", fixtureId });
    state.note(type, { actor, fixtureId, reason, before: nameFacts(fixture), after: nameFacts(next) });
    return 1;
  },

  answer: fixtureChanged,
};

/** The names in the audit log. */
export function nameFacts({ name, competition, participants }: FixtureRecord): AuditFacts {
  return { name, competition, participants: participants.join(" | ") };
}
