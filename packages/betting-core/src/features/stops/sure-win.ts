import type { BookState } from "../../all-features/book-state.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { implausibleOdds, refusesSureWins } from "../../kernel/pricing/implausible-odds.ts";

/** Whether the book's rules would now refuse the market's quoted odds as a sure win. They do not judge the model's. */
export function isSureWin({ rules }: BookState, { text, trading, withdrawn }: GameRecord): boolean {
  if (rules?.refuseImplausibleOdds !== true || text.pricing.strategy !== "quoted") return false;
  if (trading === null || trading.byModel === true || (trading.decided ?? 0) !== 0) return false;
  const left = text.virtual.filter((_, position) => !withdrawn.some(({ outcome }) => outcome === position));
  return implausibleOdds(left, trading.places, refusesSureWins(rules))?.code === "sure_win";
}
