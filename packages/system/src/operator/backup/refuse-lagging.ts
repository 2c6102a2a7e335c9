// `recover` must not give up entries that the backup has, because `restore` would keep them.
import { comparePosition, type History, historyOf } from "@quorumbook/betting-core/internal";
import {
  BookNotes,
  missingEntries,
  type Place,
  placeOf,
  type Position,
  readWatched,
  STORE_WAIT_MS,
  survey,
} from "@quorumbook/node-server/operations";
import { readLog } from "@quorumbook/raft-store";
import { CommandError } from "../../lib/command-error.ts";
import { replayFolder } from "../offline/load-book.ts";

const BACKUP_URL = "QUORUMBOOK_BACKUP_URL";

/** @throws CommandError if the backup has entries that the stopped node lacks */
export async function refuseLagging(
  nodeFolder: string,
  env: NodeJS.ProcessEnv,
  progress: (line: string) => void,
): Promise<void> {
  const address = env[BACKUP_URL];
  if (!address) return;
  const missing = await findMissing(nodeFolder, address, env).catch(({ message }: Error) => {
    progress(
      `Warning: the backup may have entries that this node lacks. They cannot be compared, because ${message}`,
    );
  });
  if (missing === undefined) return;
  throw new CommandError(
    `the backup has ${missing}, which this node lacks. Nothing was changed\n` +
      "  To keep them, restore the backup instead, in a new folder with this book's settings as quorumbook.env:\n" +
      `    quorumbook restore "${address}" --key backup.key\n` +
      "  To discard them, add --discard-missing-entries",
  );
}

async function findMissing(
  nodeFolder: string,
  address: string,
  env: NodeJS.ProcessEnv,
): Promise<string | undefined> {
  const bookId = readWatched(nodeFolder)?.bookId;
  if (bookId === undefined) throw new Error("this node has not recorded its Book-Id");
  const place = placeOf(address, env, BACKUP_URL);
  const end = await replayFolder(nodeFolder);
  return (await missingFrom(nodeFolder, { history: historyOf(end.book), end }, place, bookId))?.text;
}

/**
 * Searches the storage for entries that a stopped node lacks. It needs no backup key.
 *
 * @returns also whether they belong to another history, instead of continuing the node's
 */
export async function missingFrom(
  nodeFolder: string,
  { history, end }: { readonly history: History; readonly end: Position },
  place: Place,
  bookId: string,
): Promise<{ readonly text: string; readonly isFork: boolean } | undefined> {
  const timeOf = async (from: number): Promise<number | undefined> => {
    for await (const { index, at } of readLog(nodeFolder, { from })) return index === from ? at : undefined;
    return undefined;
  };
  const silence = Promise.withResolvers<never>();
  const timer = setTimeout(() => silence.reject(new Error("the storage does not respond")), STORE_WAIT_MS);
  const search = async () => {
    // The book may have continued under another id while this node was away.
    const ids = new Set([bookId]);
    for (const id of ids) {
      const notes = new BookNotes(place, id);
      const own = { history, end, timeOf, startedAt: Date.now(), onProgress: () => timer.refresh() };
      const { evidence } = await survey(notes, own);
      const missing = missingEntries(history, evidence);
      const isFork = evidence.some(
        ({ isContradicted, position, ancestry }) =>
          isContradicted === true || comparePosition(history, position, ancestry).is === "diverged",
      );
      if (missing !== undefined) return { text: missing.text, isFork };
      const successor = (await notes.mark())?.successor ?? "";
      if (/^[0-9a-f]{16}$/.test(successor)) ids.add(successor);
    }
    return undefined;
  };
  return await Promise.race([search(), silence.promise]).finally(() => clearTimeout(timer));
}
