// The largest stake that the book would take now, and what sets it.
import type { Limits } from "@quorumbook/client";

export interface StakeLimit {
  readonly most: number;
  readonly setBy: "price" | "game" | "terms" | "balance" | `${"stake" | "loss"} ${"day" | "week" | "month"}`;
}

export interface Bettor {
  /** Undefined for a guest. */
  readonly balance: number | undefined;
  readonly limits: Limits | null;
  /** The book's default share of a cap, in basis points. */
  readonly shareBp: number | undefined;
  /** What the book has said that it takes from this bettor, with their other bets. */
  readonly ownCap?: number | undefined;
  /** What other bets of the same slip take from the balance and the limits. */
  readonly spent?: number;
}

const WHOLE_BP = 10_000;

/** @param lines so many bets get this stake each, and share the balance and the limits */
export function stakeLimit(
  cap: number,
  { balance, limits, shareBp = WHOLE_BP, ownCap, spent = 0 }: Bettor,
  lines: number,
): StakeLimit {
  const { terms, remaining } = limits ?? {};
  const share = terms?.shareBp ?? shareBp;
  const all: StakeLimit[] = [
    { most: Math.floor((cap * share) / WHOLE_BP), setBy: share < shareBp ? "terms" : "price" },
  ];
  if (terms?.stakeMax !== undefined) all.push({ most: terms.stakeMax, setBy: "terms" });
  if (ownCap !== undefined) all.push({ most: ownCap, setBy: "price" });
  if (remaining)
    all.push({
      most: Math.floor((remaining.amount - spent) / lines),
      setBy: `${remaining.limit} ${remaining.window}`,
    });
  if (balance !== undefined) all.push({ most: Math.floor((balance - spent) / lines), setBy: "balance" });
  const lowest = all.reduce((a, b) => (b.most < a.most ? b : a));
  return { ...lowest, most: Math.max(0, lowest.most) };
}
