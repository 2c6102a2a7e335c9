import type { Bet } from "@quorumbook/client";
import type { ScoreCorrection } from "../betting/score-correction.ts";
import type { Tone } from "../stores/notices.ts";
import { strings } from "../strings/strings.ts";
import { formatMoney } from "../text/money.ts";

/**
 * The notice for an own bet that was just decided. Only a profit is announced as a win.
 *
 * @param name says what the bet was on
 * @param paidBefore what it had paid, if this is a correction
 * @param score the change of the score that caused the correction
 */
export function settledNotice(
  name: string,
  {
    status,
    grade,
    stake,
    payout,
    corrections,
  }: Pick<Bet, "status" | "grade" | "stake" | "payout" | "corrections">,
  paidBefore: number | null,
  score?: ScoreCorrection,
): [Tone, string] {
  const words = strings.settled;
  const paid = payout ?? 0;
  const kind = status === "lost" && grade === "halfLost" ? grade : status;
  // A dead heat can win less than its stake, and a lost bet keeps what its partial cash-outs have paid.
  const isMixed = kind === "won" ? paid <= stake : kind === "lost" && paid > 0;
  const sentence = isMixed
    ? words.mixed(name, formatMoney(stake), formatMoney(paid))
    : words[kind](name, formatMoney(paid));
  const taken = (paidBefore ?? 0) - paid;
  const reason = corrections?.at(-1)?.reason;
  const parts = [
    paidBefore !== null && (score ? strings.corrections.score(score.from, score.to) : words.corrected),
    sentence,
    taken > 0 && words.takenBack(formatMoney(taken)),
    reason && strings.corrections.reason(reason),
  ];
  const isGood = paidBefore === null && paid > stake;
  return [isGood ? "good" : "plain", parts.filter(Boolean).join(" ")];
}
