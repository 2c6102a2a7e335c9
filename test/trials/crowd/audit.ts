import type { Balance, BetListing, Book } from "@quorumbook/client";
import type { NodeStatus } from "@quorumbook/system";
import { until } from "@quorumbook/system/command";
import type { Bettor } from "./bettor.ts";
import { checkAccount, checkBook, checkDigests, type Findings } from "./checks.ts";
import { forEachLimited } from "./for-each-limited.ts";
import type { Results } from "./ledger.ts";
import { readAtNode, readListAtNode } from "./read-at-node.ts";
import type { Session } from "./session.ts";

/** How long the nodes may take until they report a digest at one common index, in ms. */
const SETTLE_MS = 30_000;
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
  const highest = Math.max(0, ...bettors.map(({ index }) => index));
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
    return false;
  }
  const digests = last.map(({ nodeId, digest }) => ({
    node: nodeId,
    index: digest?.index ?? 0,
    value: digest?.value ?? "",
  }));
  return checkDigests(digests, findings);
}
