import type { Bet, BetOrder, Book } from "@quorumbook/client";
import { noteViolation } from "@quorumbook/test-support";
import { balanceOf, expectedSettlement, type Ledger, oddsUnits, type Results } from "./ledger.ts";

/** What a node says about one bettor. */
export interface NodeAccount {
  readonly balance: number;
  readonly bets: readonly Bet[];
}

/** Everything that was found wrong; all counts 0 and no faults is a pass. */
export interface Findings {
  /** Acknowledged bets that a node does not have. */
  lost: number;
  /** Additional bets that a node has for an acknowledged request. */
  doubled: number;
  /** Bets that a node has although their request was refused. */
  refusedButPresent: number;
  /** Whether all totals balance exactly. */
  conserved: boolean;
  /** Each fault in a sentence. */
  readonly faults: string[];
}

export function noFindings(): Findings {
  return { lost: 0, doubled: 0, refusedButPresent: 0, conserved: true, faults: [] };
}

/** Records a bet or an amount that is wrong, which no stall can explain. */
export function noteWrongWrite({ faults }: Pick<Findings, "faults">, fault: string): void {
  faults.push(noteViolation("lost or doubled write", fault));
}

/**
 * Compares a bettor's ledger with one node's records. A bettor never uses the same stake twice in a game, so game and
 * stake identify the request, even if the bet's id is unknown.
 */
export function checkAccount(
  node: string,
  ledger: Ledger,
  account: NodeAccount,
  results: Results,
  findings: Findings,
): void {
  const where = `${node}, ${ledger.username}`;
  const timesSeen = new Map<number, number>();
  const present = new Map<number, Bet>();
  for (const bet of account.bets) {
    timesSeen.set(bet.id, (timesSeen.get(bet.id) ?? 0) + 1);
    present.set(bet.id, bet);
  }
  for (const [id, times] of timesSeen) {
    if (times === 1) continue;
    findings.doubled += times - 1;
    noteWrongWrite(findings, `${where}: bet ${id} is listed ${times} times`);
  }
  for (const { acceptance } of ledger.accepted) {
    const bet = present.get(acceptance.bet.id);
    present.delete(acceptance.bet.id);
    if (bet === undefined) {
      findings.lost += 1;
      noteWrongWrite(findings, `${where}: the acknowledged bet ${acceptance.bet.id} is not there`);
      continue;
    }
    const difference = betDifference(acceptance.bet, bet, results);
    if (difference === undefined) continue;
    // A bet under another stake or other odds is not the one that was acknowledged.
    findings.lost += 1;
    noteWrongWrite(findings, `${where}: the acknowledged bet ${bet.id} has ${difference}`);
  }
  const acceptedRequests = new Set(ledger.accepted.map(({ request }) => requestIdentity(request)));
  const refusedRequests = new Set(ledger.refused.map(requestIdentity));
  for (const extra of present.values()) {
    const identity = requestIdentity(extra);
    const isDouble = acceptedRequests.has(identity);
    if (isDouble) findings.doubled += 1;
    else findings.refusedButPresent += 1;
    const what = isDouble
      ? "a second time for one request"
      : refusedRequests.has(identity)
        ? "though it was refused"
        : "though it was never requested";
    noteWrongWrite(findings, `${where}: bet ${extra.id} is there ${what}`);
  }
  const wanted = balanceOf(ledger, results);
  if (account.balance !== wanted) {
    findings.conserved = false;
    noteWrongWrite(findings, `${where}: the balance is ${account.balance}, the answers add up to ${wanted}`);
  }
}

function requestIdentity({ gameId, stake }: Pick<BetOrder, "gameId" | "stake">): string {
  return `${gameId}:${stake}`;
}

/** How a node's bet differs from its acknowledgement and its expected settlement. */
function betDifference(acknowledged: Bet, bet: Bet, results: Results): string | undefined {
  const { gameId, outcome, stake, odds, potentialPayout, index, placedAt } = acknowledged;
  if (bet.gameId !== gameId) return `game ${bet.gameId}, not ${gameId}`;
  if (bet.outcome !== outcome) return `outcome ${bet.outcome}, not ${outcome}`;
  if (bet.stake !== stake) return `stake ${bet.stake}, not ${stake}`;
  if (oddsUnits(bet.odds) !== oddsUnits(odds)) return `odds ${bet.odds}, not ${odds}`;
  if (bet.potentialPayout !== potentialPayout) {
    return `a potential payout of ${bet.potentialPayout}, not ${potentialPayout}`;
  }
  if (bet.index !== index) return `index ${bet.index}, not ${index}`;
  if (bet.placedAt !== placedAt) return `time ${bet.placedAt}, not ${placedAt}`;
  const { status, payout } = expectedSettlement(acknowledged, results);
  if (bet.status !== status) return `status ${bet.status}, not ${status}`;
  return bet.payout === payout ? undefined : `payout ${bet.payout}, not ${payout}`;
}

/** The totals of a node's book that must balance. */
export type Sums = Pick<
  Book,
  "house" | "escrow" | "balances" | "openingBankroll" | "deposits" | "withdrawals"
>;

/** Checks that the money in a node's book equals bankroll + deposits − withdrawals. */
export function checkBook(node: string, book: Sums, findings: Findings): void {
  const held = BigInt(book.balances) + BigInt(book.escrow) + BigInt(book.house);
  const brought = BigInt(book.openingBankroll) + BigInt(book.deposits) - BigInt(book.withdrawals);
  if (held === brought) return;
  findings.conserved = false;
  noteWrongWrite(
    findings,
    `${node}: balances + escrow + house = ${held}, but opening bankroll + deposits − withdrawals = ${brought}`,
  );
}

/** Compares digests taken at one common index. */
export function checkDigests(
  digests: readonly { readonly node: string; readonly index: number; readonly value: string }[],
  findings: Findings,
): boolean {
  const [first, ...others] = digests;
  if (first === undefined) {
    findings.faults.push("there are no digests to compare");
    return false;
  }
  let equal = true;
  for (const other of others) {
    if (other.index === first.index && other.value === first.value) continue;
    equal = false;
    const fault = `${other.node} has digest ${other.value} at ${other.index}, ${first.node} has ${first.value} at ${first.index}`;
    findings.faults.push(other.index === first.index ? noteViolation("differing digests", fault) : fault);
  }
  return equal;
}
