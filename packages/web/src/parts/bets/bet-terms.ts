// A bet's stake, odds and return in words.
import type { Bet, Game } from "@quorumbook/client";
import { singleReturn } from "../../betting/potential-return.ts";
import { preferences } from "../../page/client.ts";
import { strings } from "../../strings/strings.ts";
import { formatMoney } from "../../text/money.ts";
import { formatOdds } from "../../text/odds.ts";

/** `10.00 at 1.62`. With a pool as its `game`, it leaves out the odds, because the payout ignores them. */
export function termsText({ stake, odds }: Pick<Bet, "stake" | "odds">, game?: Game): string {
  const terms = game?.pool
    ? strings.bets.inPool
    : strings.bets.at(formatOdds(odds, preferences.oddsFormat.value));
  return `${formatMoney(stake)} ${terms}`;
}

/** `10.00 at 1.62 returns 16.20`, for an open single. */
export function returnsText(bet: Bet, game: Game | undefined): string {
  const { amount, odds, isEstimate } = singleReturn(bet, game);
  return strings.slip[isEstimate ? "placedEstimate" : "placedReturns"](
    formatMoney(bet.stakeLeft ?? bet.stake),
    formatOdds(odds, preferences.oddsFormat.value),
    formatMoney(amount),
  );
}
