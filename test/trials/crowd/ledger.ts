import type { Bet, BetOrder } from "@quorumbook/client";

/**
 * A bettor's own record of the account, built only from answers. It is independent of the nodes' books, so the two can
 * be compared.
 */
export interface Ledger {
  readonly username: string;
  /** What the account was opened with, in minor units. */
  readonly welcome: number;
  readonly deposits: readonly number[];
  readonly accepted: readonly AcceptedBet[];
  /** Attempts that were refused, so that no node may have a bet of theirs. */
  readonly refused: readonly BetOrder[];
}

/** An accepted bet as it was first answered; every repeat must say the same. */
export interface Acceptance {
  readonly bet: Bet;
  readonly balance: number;
  readonly seq: number;
  /** The log index that decided. */
  readonly index: number;
}

export interface AcceptedBet {
  readonly request: BetOrder;
  readonly acceptance: Acceptance;
}

export type Grade = "won" | "lost" | "void" | "halfWon" | "halfLost";

/** The grades of each settled game, one for each outcome. */
export type Results = ReadonlyMap<number, readonly Grade[]>;

/** Odds in ten-thousandths, the form in which they are compared and calculated with. */
export function oddsUnits(odds: number): number {
  return Math.round(odds * 10_000);
}

/**
 * What a winning bet pays: stake × odds, rounded down. Uses BigInt, as an independent check of the book's arithmetic.
 */
export function payoutOf(stake: number, odds: number): number {
  return Number((BigInt(stake) * BigInt(oddsUnits(odds))) / 10_000n);
}

/** The status and the payout that a bet must have. */
export function expectedSettlement(
  { gameId, outcome, stake, odds }: Bet,
  results: Results,
): Pick<Bet, "status" | "payout"> {
  const grade = results.get(gameId)?.[Number(outcome.slice("opt".length)) - 1];
  if (grade === undefined) return { status: "open", payout: null };
  if (grade === "void") return { status: "void", payout: stake };
  if (grade === "won") return { status: "won", payout: payoutOf(stake, odds) };
  if (grade === "halfWon") return { status: "won", payout: Math.floor((stake + payoutOf(stake, odds)) / 2) };
  return { status: "lost", payout: grade === "halfLost" ? Math.floor(stake / 2) : 0 };
}

/** The balance that the answers add up to: welcome + deposits − stakes + payouts. */
export function balanceOf(ledger: Ledger, results: Results): number {
  let balance = ledger.welcome;
  for (const amount of ledger.deposits) balance += amount;
  for (const { acceptance } of ledger.accepted) {
    balance += (expectedSettlement(acceptance.bet, results).payout ?? 0) - acceptance.bet.stake;
  }
  return balance;
}

/** Checks an acceptance against its request. Returns one message per difference. */
export function acceptanceFaults(request: BetOrder, { bet }: Acceptance): string[] {
  const faults: string[] = [];
  const expect = (holds: boolean, what: string) => {
    if (!holds) faults.push(`bet ${bet.id}: ${what}`);
  };
  expect(
    bet.gameId === request.gameId && bet.outcome === request.outcome && bet.stake === request.stake,
    `is not what was asked for: ${JSON.stringify(bet)} for ${JSON.stringify(request)}`,
  );
  expect(bet.potentialPayout === payoutOf(bet.stake, bet.odds), `${bet.potentialPayout} is not stake × odds`);
  const asked = oddsUnits(request.odds);
  const got = oddsUnits(bet.odds);
  const accept = request.accept ?? "exact";
  switch (accept) {
    case "exact":
      expect(got === asked, `got odds ${bet.odds} where ${request.odds} were locked`);
      break;
    case "better":
      expect(got >= asked, `got odds ${bet.odds}, worse than ${request.odds}`);
      break;
    case "any":
      expect(
        request.minOdds === undefined || got >= oddsUnits(request.minOdds),
        `got odds ${bet.odds}, below ${request.minOdds}`,
      );
      break;
    default:
      return accept satisfies never;
  }
  return faults;
}
