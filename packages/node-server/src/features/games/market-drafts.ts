// What the guarded routes of markets and of matches have in common.
import { type CommandOf, gameId, type GameView } from "@quorumbook/betting-core";
import { legCountsOf, type Stops } from "@quorumbook/betting-core/internal";
import type { Effect } from "../../security/second-person.ts";
import type { BookServices } from "../../services/book-services.ts";
import type { Draft, Scene, Value } from "../approvals/guarded.ts";
import { counted, oddsText, orRefusal } from "../approvals/lookups.ts";
import { previewWithdrawal } from "./preview-withdrawal.ts";

/**
 * The odds of the other runners are too long from now on, and backing all of them can be a sure win. So the race stops as
 * for a postponement, which reaches all of its own markets, also later ones.
 */
export function wholeRace(fixtureId: number): Stops {
  return { results: [{ fixtureId, facts: { state: "postponed" } }] };
}

/** `rule4` follows the runner's price, which one person can set. So the approval names the percent, and deducts that. */
export async function asDeducted(
  services: BookServices,
  command: CommandOf<"withdrawOutcome" | "withdrawRunner">,
): Promise<Effect | undefined> {
  if (command.deduction !== "rule4") return undefined;
  const { deduction } = await services.archiveAccess.read(() => previewWithdrawal(services, command));
  return { fields: { deduction }, why: `Rule 4 deducts ${deduction} %.` };
}

export async function runnerDraft(
  { services, book, money }: Scene,
  subject: string,
  runner: string | undefined,
  command: CommandOf<"withdrawOutcome" | "withdrawRunner">,
): Promise<Draft> {
  const draft = { title: "Withdraw a runner", subject };
  const preview = await orRefusal(() => previewWithdrawal(services, command));
  if (typeof preview === "string") return draft;
  const { betIds, voided, refunded, deduction, legs, excess } = preview;
  const bets = betIds.flatMap((id) => book.bet(id) ?? []);
  const gains = [...Map.groupBy(bets, ({ userId }) => userId)].map(
    ([userId, own]) =>
      [userId, own.reduce((sum, { stake, stakeLeft = stake }) => sum + stakeLeft, 0)] as const,
  );
  return {
    ...draft,
    values: [
      ["Withdrawn", runner],
      ["Deduction from the winnings of other bets", `${deduction} %`],
    ],
    gains: new Map(gains),
    notes: [
      `It voids ${counted(voided, "bet")}, and returns stakes of ${money(refunded)}.`,
      legs !== undefined &&
        `It voids ${counted(legs, "accumulator leg")}, whose payouts are not in these sums.`,
    ],
    warnings: [
      voided > betIds.length && `The customers' sums cover only the first ${betIds.length} bets.`,
      excess > 0 && `The house could then lose ${money(excess)} more than its reserve.`,
    ],
  };
}

/** @param asked decimal odds; without them, the present ones are listed */
export function priceValues(game: GameView | undefined, asked?: readonly (number | null)[]): Value[] {
  return (game?.outcomes ?? []).map(({ label, odds }, position) => [
    `Odds on ${label}`,
    asked === undefined ? oddsText(odds) : oddsText(asked[position], 1),
    oddsText(odds),
  ]);
}

export function houseNote(money: Scene["money"], result: number): string {
  return `With the stakes, the house ${result < 0 ? "loses" : "wins"} ${money(Math.abs(result))} on the single bets.`;
}

/** What the hash of a result covers of its markets, in constant time for each. */
export function basisOf({ book, money }: Scene, gameIds: readonly number[]): Record<string, string> {
  const games = gameIds.flatMap((id) => book.game(gameId(id)) ?? []);
  const { legs, sold } = legCountsOf(book, gameIds);
  return {
    "The stakes of single bets": money(games.reduce((sum, { totalStaked }) => sum + totalStaked, 0)),
    "The number of accumulator legs": `${legs}`,
    "The number of legs that are cashed out": `${sold}`,
    "The number of markets with a result": `${games.filter(({ status }) => status === "settled" || status === "voided").length}`,
  };
}
