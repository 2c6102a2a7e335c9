import { setTimeout as sleep } from "node:timers/promises";
import type { Balance, BetListing, Book } from "@quorumbook/client";
import type { NodeStatus } from "@quorumbook/system";
import { until } from "@quorumbook/system/command";
import { noteViolation } from "@quorumbook/test-support";
import type { Bettor } from "./bettor.ts";
import { checkAccount, checkBook, checkDigests, type Findings } from "./checks.ts";
import { forEachLimited } from "./for-each-limited.ts";
import type { Results } from "./ledger.ts";
import { readAtNode, readListAtNode } from "./read-at-node.ts";
import type { Session } from "./session.ts";

/** How long the nodes may take until they report a digest at one common index, in ms. */
const SETTLE_MS = 30_000;
/** How long a trial that has failed looks for lost bets, in ms. */
const LAST_LOOK_MS = 30_000;
const AT_ONCE = 16;

/** Nodes whose books are compared. */
export interface AuditedNodes {
  nodes(): Promise<NodeStatus[]>;
  /** Where each node itself listens, `http://host:port`, by its id. */
  origins(): Promise<ReadonlyMap<string, string>>;
}

/** Compares the bettors' ledgers with every node. Returns whether the digests agree. */
export async function auditNodes(
  system: AuditedNodes,
  bettors: readonly Bettor[],
  admin: Session,
  results: Results,
  findings: Findings,
  say: (line: string) => void,
): Promise<boolean> {
  // The results come after the last bet, and only the admin has seen their index.
  const highest = Math.max(admin.client.http.seenIndex, ...bettors.map(({ index }) => index));
  await auditBooks(system, admin, highest, findings);
  for (const [node, origin] of await system.origins()) {
    say(`auditing ${node} …`);
    await forEachLimited(bettors, AT_ONCE, async (bettor) => {
      const http = bettor.session.at(origin);
      const { balance } = await readAtNode<Balance>(http, "/api/balance", highest);
      const bets = await readListAtNode<BetListing>(http, "/api/bets", highest);
      checkAccount(node, bettor, { balance, bets }, results, findings);
    });
  }
  return compareDigests(system, findings);
}

/**
 * For a trial that ends before its audit, since a lost bet may be the cause. Bets and results may still be under way, so it
 * only asks whether the acknowledged bets are there. A system that does not answer proves nothing.
 */
export async function lookForLostBets(bettors: readonly Bettor[]): Promise<void> {
  const looking = forEachLimited(bettors, AT_ONCE, async ({ username, session, accepted, index }) => {
    const missing = new Set(accepted.map(({ acceptance }) => acceptance.bet.id));
    if (missing.size === 0) return;
    for (const { id } of await readListAtNode<BetListing>(session.client.http, "/api/bets", index))
      missing.delete(id);
    for (const id of missing)
      noteViolation("lost or doubled write", `${username}: the acknowledged bet ${id} is not there`);
  });
  await Promise.race([looking.catch(() => undefined), sleep(LAST_LOOK_MS, undefined, { ref: false })]);
}

/** Checks the totals of every node. @param atLeast the lowest log index to read at */
export async function auditBooks(
  system: AuditedNodes,
  admin: Session,
  atLeast: number,
  findings: Findings,
): Promise<void> {
  for (const [node, origin] of await system.origins()) {
    const book = await readAtNode<Book>(admin.at(origin), "/api/admin/book", atLeast);
    checkBook(node, book, findings);
  }
}

/** Waits until all nodes report a digest at the same index, and compares the values. */
export async function compareDigests(system: AuditedNodes, findings: Findings): Promise<boolean> {
  let last: NodeStatus[] = [];
  const common = await until(async () => {
    last = await system.nodes();
    const indexes = new Set(last.map(({ digest }) => digest?.index));
    return indexes.size === 1 && !indexes.has(undefined);
  }, SETTLE_MS);
  if (common !== true) {
    const told = last.map(({ nodeId, digest }) => `${nodeId} ${digest?.index ?? "none"}`).join(", ");
    findings.faults.push(`the nodes came to no common index for their digests: ${told}`);
  }
  // Even if one node is late, the others must agree.
  const digests = last.flatMap(({ nodeId, digest }) => (digest ? [{ node: nodeId, ...digest }] : []));
  const byIndex = Map.groupBy(digests, ({ index }) => index);
  const verdicts = [...byIndex.values()].map((some) => checkDigests(some, findings));
  return common === true && !verdicts.includes(false);
}
