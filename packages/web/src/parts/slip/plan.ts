// What the slip would place, whatever the kind of bet. The page checks it to avoid a refusal; the book still decides.
import type { StakeLimit } from "../../betting/stake-limit.ts";
import { badAmountText, strings } from "../../strings/strings.ts";
import { formatMoney, parseMoney } from "../../text/money.ts";

export interface Plan {
  /** The number of bets. */
  readonly lines: number;
  /** How many of them cost the slip's stake. The others have their own. */
  readonly sharing: number;
  /** What all bets cost together; null while one has no stake. */
  readonly cost: number | null;
  /** The sentence that counts the bets: its bold start, and the rest. */
  readonly sentence?: readonly [string, string] | undefined;
  readonly warnings: readonly string[];
  readonly hints: readonly string[];
  /** Why it cannot be placed, whatever the stake. */
  readonly obstacle: string | undefined;
  /** Why it cannot be placed with these stakes. */
  readonly wrongStake: string | undefined;
  /** The odds of the typed stake are not known yet, and nobody bets before they have seen them. */
  readonly isPricing?: boolean;
  readonly prices: readonly Price[];
  /** The odds of all picks together, if they are one bet. */
  readonly jointOdds?: number | undefined;
  /** The limit of the slip's stake; unknown while the servers are asked. */
  readonly limit: StakeLimit | undefined;
  readonly stakeMin: number;
  /** What the bets can return, by the name of the case. The best case is the last. */
  readonly returns: readonly (readonly [name: string, amount: number | undefined])[];
  /** Places the bets at the prices of this plan. */
  place(): void;
}

export interface Price {
  readonly name: string;
  readonly odds: number;
  /** The bettor has not agreed to these odds yet, so the button asks them to. */
  readonly hasMoved: boolean;
}

/** Says why the book would refuse this stake on each of so many bets. An empty field is not wrong. */
export function whyWrong(
  stakeText: string,
  { limit, stakeMin, sharing }: Pick<Plan, "limit" | "stakeMin" | "sharing">,
): string | undefined {
  const words = strings.slip;
  if (stakeText.trim() === "") return undefined;
  const stake = parseMoney(stakeText);
  if (stake === null) return badAmountText();
  if (stake < stakeMin) return words.atLeast(formatMoney(stakeMin));
  return limit && stake > limit.most
    ? words.atMost(eachText(limit.most, sharing), words.setBy[limit.setBy])
    : undefined;
}

export function eachText(amount: number, bets: number): string {
  return bets > 1 ? strings.slip.each(formatMoney(amount)) : formatMoney(amount);
}
