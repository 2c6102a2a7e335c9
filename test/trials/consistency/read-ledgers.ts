import type { Transaction } from "@quorumbook/client";
import { forEachLimited } from "../crowd/for-each-limited.ts";
import { readListAtNode } from "../crowd/read-at-node.ts";
import type { Session } from "../crowd/session.ts";
import type { Row } from "./history.ts";

const AT_ONCE = 16;

/** Reads every client's ledger from every node, at the given index or later. */
export async function readLedgers(
  sessions: readonly Session[],
  origins: ReadonlyMap<string, string>,
  atLeast: number,
): Promise<Map<string, Map<string, readonly Row[]>>> {
  const ledgers = new Map<string, Map<string, readonly Row[]>>();
  await forEachLimited(sessions, AT_ONCE, async (session) => {
    const byNode = new Map<string, readonly Row[]>();
    for (const [node, origin] of origins) {
      const newestFirst = await readListAtNode<Transaction>(session.at(origin), "/api/transactions", atLeast);
      byNode.set(node, newestFirst.toReversed().map(rowOf));
    }
    ledgers.set(session.username, byNode);
  });
  return ledgers;
}

function rowOf({ seq, index, cause, amount, balance, gameId }: Transaction): Row {
  return { seq, index, cause, amount, balance, ...(gameId === undefined ? {} : { gameId }) };
}
