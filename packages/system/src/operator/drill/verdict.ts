// Compares what the customers were told with what the book holds in the end. It does no I/O.
import type { Bet, Cluster } from "@quorumbook/client";

export type Slip = Pick<Bet, "id" | "outcome" | "stake" | "odds">;

/** One customer's own records. */
export interface Records {
  readonly openingBalance: number;
  readonly acknowledged: Slip[];
  refused: number;
  /** Bets without a final response. Each may or may not be in the book. */
  undecided: number;
}

/** What could not be read is undefined. */
export interface Account {
  readonly records: Records;
  readonly bets: readonly Slip[] | undefined;
  /** After the settlement. */
  readonly balance: number | undefined;
}

export interface Check {
  readonly name: "acknowledged" | "no-others" | "balances" | "digests" | "run";
  readonly result: "passed" | "failed" | "incomplete";
  readonly text: string;
}

export interface Verdict {
  readonly result: Check["result"];
  readonly bets: Readonly<Record<"acknowledged" | "refused" | "undecided" | "lost" | "doubled", number>>;
  readonly checks: readonly Check[];
}

export interface Evidence {
  readonly accounts: readonly Account[];
  readonly winner: string;
  readonly digests: Check;
  /** What kept the drill from running as planned. */
  readonly obstacles: readonly string[];
}

export function verdictOn({ accounts, winner, digests, obstacles }: Evidence): Verdict {
  const total = (count: (account: Account) => number): number =>
    accounts.reduce((sum, account) => sum + count(account), 0);
  const bets = {
    acknowledged: total(({ records }) => records.acknowledged.length),
    refused: total(({ records }) => records.refused),
    undecided: total(({ records }) => records.undecided),
    lost: total(({ records, bets }) => (bets ? countMissing(records.acknowledged, bets) : 0)),
    doubled: total(({ records, bets = [] }) =>
      Math.max(0, countMissing(bets, records.acknowledged) - records.undecided),
    ),
  };
  const wrongBalances = total(({ records, balance }) =>
    Number(balance !== undefined && records.undecided === 0 && balance !== ownSum(records, winner)),
  );
  const unread =
    accounts.some((account) => account.bets === undefined) && "the book's bets could not be read";
  const undecided = bets.undecided > 0 && `${bets.undecided} of the bets got no final response`;
  const checks = [
    checkOf("acknowledged", {
      failed: bets.lost > 0 && `the book has lost ${bets.lost} of ${bets.acknowledged} acknowledged bets`,
      incomplete: unread || (bets.acknowledged === 0 && "no bet was acknowledged"),
      passed: `all ${bets.acknowledged} acknowledged bets are in the book: 0 lost`,
    }),
    checkOf("no-others", {
      failed: bets.doubled > 0 && `bets that were doubled, or placed although refused: ${bets.doubled}`,
      incomplete: unread || undecided,
      passed: `none is there twice, and none of the ${bets.refused} refused bets is there`,
    }),
    checkOf("balances", {
      failed:
        wrongBalances > 0 &&
        `the balance differs from the customer's own sum in ${wrongBalances} of ${accounts.length} accounts`,
      incomplete:
        (undecided !== false || accounts.some(({ balance }) => balance === undefined)) &&
        "the balances could not be compared",
      passed: `all ${accounts.length} balances equal the customers' own sums`,
    }),
    digests,
    ...obstacles.map((text): Check => ({ name: "run", result: "incomplete", text })),
  ];
  const has = (result: Check["result"]): boolean => checks.some((check) => check.result === result);
  return { result: (["failed", "incomplete"] as const).find(has) ?? "passed", bets, checks };
}

/** Digests prove something only if all are of the same entry, and that entry is `fromIndex` or later. */
export function compareDigests(
  nodes: readonly Pick<Cluster["nodes"][number], "nodeId" | "reachable" | "digest">[],
  fromIndex: number,
): Check {
  const known = nodes.flatMap(({ nodeId, reachable, digest }) =>
    reachable && digest ? { nodeId, ...digest } : [],
  );
  const differing = known.filter((one) =>
    known.some(({ index, value }) => index > 0 && index === one.index && value !== one.value),
  );
  const newest = Math.max(fromIndex, ...known.map(({ index }) => index));
  const missing = nodes.filter(
    ({ nodeId }) => !known.some((one) => one.nodeId === nodeId && one.index === newest),
  );
  return checkOf("digests", {
    failed:
      differing.length > 0 &&
      `the digests differ: ${differing.map(({ nodeId, value, index }) => `${nodeId} has ${value} at entry ${index}`).join(", ")}`,
    incomplete:
      nodes.length === 0
        ? "the nodes' digests could not be read"
        : missing.length > 0 &&
          `there is no digest of entry ${newest} from ${missing.map(({ nodeId }) => nodeId).join(", ")}`,
    passed:
      nodes.length === 1
        ? "the book has one node, so there are no digests to compare"
        : `all ${nodes.length} nodes have the same digest at entry ${newest}`,
  });
}

function checkOf(
  name: Check["name"],
  { failed, incomplete, passed }: { failed: string | false; incomplete: string | false; passed: string },
): Check {
  if (failed) return { name, result: "failed", text: failed };
  return incomplete
    ? { name, result: "incomplete", text: incomplete }
    : { name, result: "passed", text: passed };
}

/** A book that has lost a bet gives its id to the next one. So the terms must match too, and each bet matches once. */
function countMissing(wanted: readonly Slip[], among: readonly Slip[]): number {
  const textOf = ({ id, outcome, stake, odds }: Slip): string => `${id} ${outcome} ${stake} ${odds}`;
  const left = new Set(among.map(textOf));
  return wanted.filter((slip) => !left.delete(textOf(slip))).length;
}

/** It uses none of the book's arithmetic. Odds have four decimals, and a return is rounded down. */
function ownSum({ openingBalance, acknowledged }: Records, winner: string): number {
  let balance = openingBalance;
  for (const { outcome, stake, odds } of acknowledged)
    balance += (outcome === winner ? Math.floor((stake * Math.round(odds * 10_000)) / 10_000) : 0) - stake;
  return balance;
}
