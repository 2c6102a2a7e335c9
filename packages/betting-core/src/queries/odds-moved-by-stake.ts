import type { Book } from "../book.ts";
import type { Rejection } from "../kernel/base/rejections.ts";
import { type Odds, outcomePosition } from "../kernel/base/units.ts";
import type { PlaceBet } from "../kernel/bets/numbered-bet.ts";

/** @returns undefined unless the bet was refused only because its stake moves odds that the game still shows */
export function oddsMovedByStake(
  book: Book,
  { gameId, outcome, odds }: PlaceBet,
  rejection: Rejection,
): { readonly shown: Odds; readonly gets: Odds } | undefined {
  if (rejection.code !== "odds_changed" || rejection.currentOdds === null) return undefined;
  const gets = rejection.currentOdds;
  const shown = book.game(gameId)?.outcomes[outcomePosition(outcome)]?.odds ?? null;
  return shown !== null && shown >= odds && gets < odds ? { shown, gets } : undefined;
}
