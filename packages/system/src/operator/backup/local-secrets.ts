// Without a backup key, the servers send neither accounts nor keys. On the book's own machine, `backup` reads them from disk.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { copyAccounts } from "@quorumbook/auth-server";
import { type BookKeys, originOf, receiptKeyFile, receiptKeyFor } from "@quorumbook/node-server/operations";
import { readMarker, RECEIPT_KEY_FILE } from "../../data-folder/data-folder.ts";
import { storeOf } from "../accounts/account-commands.ts";

export interface LocalBook {
  readonly dataDir: string;
  readonly clusterId: string;
  readonly env: NodeJS.ProcessEnv;
}

export function isHere({ dataDir, clusterId }: LocalBook): boolean {
  return readMarker(dataDir)?.clusterId === clusterId;
}

/** @throws Error if they are on another machine of the cluster */
export function localAccounts(
  book: LocalBook,
  registration: string | undefined,
): AsyncIterable<Uint8Array> | undefined {
  const { dataDir, env } = book;
  if (!isHere(book) && !env["QUORUMBOOK_AUTH_DATA"]) return undefined;
  const store = storeOf({ env: { ...env, QUORUMBOOK_DATA: dataDir } });
  return existsSync(store.dataDir) ? copyAccounts({ ...store, registration }) : undefined;
}

export async function* localKeys({ dataDir, clusterId, env }: LocalBook): AsyncGenerator<Uint8Array> {
  const path = [join(dataDir, RECEIPT_KEY_FILE), env["QUORUMBOOK_RECEIPT_KEY"]].find(
    (one) => one && existsSync(one),
  );
  const receiptKey = path
    ? readFileSync(path, "utf8")
    : receiptKeyFile(receiptKeyFor(clusterId, readMarker(dataDir)?.clusterSecret), originOf(clusterId));
  yield Buffer.from(JSON.stringify({ clusterId, receiptKey } satisfies BookKeys));
}
