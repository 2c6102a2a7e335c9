// A plain book can get a cashier after its start, so only its own files say whether `--fresh` may ever delete it.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { decodeLogged, restoreBook } from "@quorumbook/betting-core";
import { committedEntryOf } from "@quorumbook/node-server/operations";
import { readLog, readSnapshot } from "@quorumbook/raft-store";
import { readMarker } from "../data-folder/data-folder.ts";
import { membersOf } from "../data-folder/members.ts";

/** A book that cannot be read here, such as one on NATS, may have had a cashier. */
export async function isPlayMoney(copy: string): Promise<boolean> {
  try {
    const marker = readMarker(copy)!;
    if ((marker.log ?? "raft-store") !== "raft-store") return false;
    for (const { name } of membersOf(marker))
      if (existsSync(join(copy, name)) && (await mayHaveHadCashier(join(copy, name)))) return false;
    return true;
  } catch {
    return false;
  }
}

async function mayHaveHadCashier(folder: string): Promise<boolean> {
  const snapshot = await readSnapshot(folder);
  if (snapshot !== undefined && (await restoreBook(snapshot.data)).hadCashier()) return true;
  for await (const entry of readLog(folder, { from: (snapshot?.index ?? 0) + 1 })) {
    const { command: bytes } = committedEntryOf(entry);
    const command = bytes && decodeLogged(bytes);
    if (command?.type === "enterPayment") return true;
    const rules = command?.type === "openBook" ? command.rules : command?.type === "setRules" ? command : {};
    if (rules?.payments === "cashier") return true;
  }
  return false;
}
