// A desk with the rule `risk`, whose matches start in an hour. So their prices are fresh.

import { gameId, type RiskRules, userId } from "../../src/index.ts";
import { type Desk, deskWith, type Fields, GIFT, type Market, reason } from "../contract/desk.ts";
import { FUND, numberedMatch } from "../multiples/multiples-desk.ts";

export const RISK: RiskRules = { matchMax: 30_000, personMax: 12_000, dayMax: 1_000_000, smallStake: 500 };

/** Each list of markets makes a match. */
export function riskDesk(
  matches: Market[][],
  risk: Partial<RiskRules> = {},
  more: Partial<Fields<"putFixture">> = {},
): Desk {
  const rules = {
    welcome: { amount: GIFT, stakeFirst: false },
    linkAccounts: true,
    risk: { ...RISK, ...risk },
  };
  const desk = deskWith(undefined, { rules });
  for (const [at, markets] of matches.entries())
    desk.accept("putFixture", numberedMatch(at + 1, markets, more));
  desk.accept("fundMultiples", { amount: FUND, reason });
  return desk;
}

export function capOf(
  { book, now }: Pick<Desk, "book" | "now">,
  game: number,
  outcome: string,
  user: string,
): number {
  const answer = book.risk.largestStake(userId(user), gameId(game), outcome, now);
  if ("code" in answer) throw new Error(answer.code);
  return answer.cap;
}

export function capsOf(desk: Pick<Desk, "book" | "now">, game: number, user = "alice"): number[] {
  return desk.book.game(gameId(game))!.outcomes.map(({ key }) => capOf(desk, game, key, user));
}

export function link(desk: Desk, one: string, otherId: string): void {
  for (const actor of [one, otherId]) desk.accept("openAccount", { actor });
  desk.accept("linkAccounts", { userId: one, otherId, by: "staff", reason });
}
