// What a pick and a joker have in common. Both are private, so they make no event, no audit row and no leaf.

import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { pickPhaseOf } from "../fixtures/pick-times.ts";
import type { ChoicesTable } from "./picks-tables.ts";
import { changedOrNot } from "../../kernel/apply/answers.ts";
import { openAccount } from "../../kernel/accounts/open-account.ts";
import { type Contest, contestOf } from "./contest.ts";

/** What a member's pick and joker both name. */
export interface MemberChoice extends Envelope {
  readonly fixtureId: number;
  /** A random number that keeps the book's digest from betraying the choice. A repeat may have another. */
  readonly salt?: number;
}

/** The book keeps every change, so their number needs a bound. */
const CHANGES_MAX = 200;

export const PRIVATE_CHOICE = {
  since: SINCE.points,
  actor: "customer",
  keyLifetime: "hour",
  isLeaf: false,
  audited: false,
  houseCause: null,
  // A choice reads no market, so it needs none in memory.
  subjects: "actor",
  answer: changedOrNot,
  refusal: (
    _state: BookState,
    { fixtureId }: MemberChoice,
    code: Rejection["code"],
  ): Rejection | undefined => (code === "fixture_not_found" ? { code, fixtureId } : undefined),
} as const;

/** The contest, if it takes picks at that time. */
export function openContest(state: BookState, fixtureId: number, at: number): Contest | Rejection {
  const fixture = state.fixtures.get(fixtureId);
  if (fixture === undefined) return { code: "fixture_not_found", fixtureId };
  const [contest, phase] = [contestOf(state, fixtureId), pickPhaseOf(fixture, at)];
  if (contest === undefined || phase === "off") return { code: "picks_not_open" };
  return phase === "open" ? contest : { code: "pick_too_late" };
}

/** Stores a change. Like a first bet, a first choice opens the member's account. */
export function choose(
  state: BookState,
  { actor, salt = 0 }: MemberChoice,
  table: ChoicesTable,
  { coupon, choice }: { readonly coupon: number; readonly choice: number },
): Rejection | 1 {
  const { accounts } = state;
  if (table.changesOf(coupon, accounts.find(actor)).length === 2 * CHANGES_MAX)
    return invalid("", `can be changed only ${CHANGES_MAX} times, so the last choice stands`);
  if (accounts.find(actor) === 0) openAccount.decide(state, { type: "openAccount", actor });
  table.add({ coupon, account: accounts.find(actor), salt }, state.at, choice);
  return 1;
}
