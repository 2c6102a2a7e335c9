// From a machine that is cut off, the others look dead. Before a command treats them as dead, it asks the backup's store.
import { setTimeout as sleep } from "node:timers/promises";
import {
  BookNotes,
  placeOf,
  presentSign,
  readWatched,
  silenceAfter,
  STORE_WAIT_MS,
} from "@quorumbook/node-server/operations";
import { spanOf } from "@quorumbook/server-kit";
import { CommandError } from "../../lib/command-error.ts";

const BACKUP_URL = "QUORUMBOOK_BACKUP_URL";
const LOOK_MS = 1_000;

/**
 * Watches for a new sign of life, for as long as the stopped node has not done so itself.
 *
 * @returns the time that the last sign states, if the book has been silent since
 * @throws CommandError if the book lives
 */
export async function refuseLiving(
  nodeFolder: string,
  env: NodeJS.ProcessEnv,
  progress: (line: string) => void,
): Promise<number | undefined> {
  const seen = await watchBook(nodeFolder, env, progress).catch(({ message }: Error) => {
    progress(
      `Warning: nothing shows whether the book still runs elsewhere, because ${message}. Make sure that it does not`,
    );
    return undefined;
  });
  if (seen !== "alive") return seen;
  throw new CommandError(
    "the cluster is still running: it has just written a heartbeat to its backup. Nothing was changed\n" +
      "  If this machine is only cut off, start it again, and repair the network\n" +
      "  If the other machines were stolen, first revoke their access to the backup storage, and then run this again\n" +
      "  To continue anyway, add --ignore-signs-of-life",
  );
}

async function watchBook(
  nodeFolder: string,
  env: NodeJS.ProcessEnv,
  progress: (line: string) => void,
): Promise<number | "alive"> {
  const [address, watched] = [env[BACKUP_URL], readWatched(nodeFolder)];
  if (!address) throw new Error(`${BACKUP_URL} is not set here`);
  if (watched === undefined)
    throw new Error("this node has not recorded which book in the backup storage is its own");
  const notes = new BookNotes(placeOf(address, env, BACKUP_URL), watched.bookId);
  const read = async () => {
    const sign = await Promise.race([presentSign(notes), sleep(STORE_WAIT_MS, null, { ref: false })]);
    if (sign === null) throw new Error("the backup storage does not respond");
    if (sign === undefined) throw new Error("the backup storage does not have its backup");
    return sign;
  };
  const first = await read();
  const leftMs = silenceAfter(first) - (first.at === watched.signAt ? (watched.silentMs ?? 0) : 0);
  if (leftMs > 0) progress(`watching ${spanOf(leftMs)} for a heartbeat of the book …`);
  for (const end = performance.now() + leftMs; performance.now() < end;) {
    await sleep(LOOK_MS);
    if ((await read()).at !== first.at) return "alive";
  }
  return first.at;
}
