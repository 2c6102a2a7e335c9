// The matches that lack their result, with what members have proposed.

import type { BookState } from "../../all-features/book-state.ts";
import { isOverdue } from "../../features/club/overdue.ts";
import { proposalsFor } from "../../features/matches/propose-result.ts";
import type { Facts } from "../../kernel/base/refusal-details.ts";
import type { UserId } from "../../kernel/base/units.ts";
import { factsText } from "../../markets/facts.ts";
import type { ClubMatch } from "./club.ts";

/** A match that should have ended, and has no result. */
export interface OverdueResult {
  readonly fixtureId: number;
  /** Each result stands once. The one that most members propose comes first. */
  readonly proposals: readonly { readonly facts: Facts; readonly userIds: readonly UserId[] }[];
}

export function overdueResults(state: BookState, matches: readonly ClubMatch[], at: number): OverdueResult[] {
  return matches
    .filter(({ id }) => isOverdue(state, id, at))
    .sort((one, other) => other.startsAt - one.startsAt || one.id - other.id)
    .map(({ id }) => ({ fixtureId: id, proposals: grouped(state, id) }));
}

function grouped(state: BookState, fixtureId: number): OverdueResult["proposals"] {
  const groups = new Map<string, { facts: Facts; userIds: UserId[] }>();
  for (const { account, facts } of proposalsFor(state, state.fixtures.get(fixtureId)!)) {
    const group = groups.get(factsText(facts)) ?? { facts, userIds: [] };
    group.userIds.push(state.accounts.nameOf(account));
    groups.set(factsText(facts), group);
  }
  return [...groups.values()].sort((one, other) => other.userIds.length - one.userIds.length);
}
