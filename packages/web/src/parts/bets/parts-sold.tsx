import type { Bet } from "@quorumbook/client";
import { formatMoney } from "../../text/money.ts";
import { formatTime } from "../../text/time.ts";
import { strings } from "../../strings/strings.ts";

/** The partial cash-outs of a bet. A multiple has each stake on all its `lines`. */
export function PartsSold({ bet, lines = 1 }: { bet: Pick<Bet, "cashOuts" | "stakeLeft">; lines?: number }) {
  const { cashOuts, stakeLeft = 0 } = bet;
  if (cashOuts === undefined) return null;
  const words = strings.cashOut;
  const sentences = cashOuts.map(({ at, stake, price }) =>
    words.sold(formatMoney(stake * lines), formatMoney(price), formatTime(at)),
  );
  if (stakeLeft > 0) sentences.push(words.left(formatMoney(stakeLeft * lines)));
  return <p class="hint">{sentences.join(" ")}</p>;
}
