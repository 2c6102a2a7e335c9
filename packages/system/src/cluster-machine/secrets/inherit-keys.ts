// The signing keys in a database that has outlived its cluster are sealed with a secret that only that cluster had. The restored
// book replaces them, but only once the old one has ended: a living book would lose all its logins. With keys that do
// open, the database still shows whether the old book lives, which a stale mirror of its backup cannot.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { aborted } from "node:util";
import { readDurable } from "@quorumbook/raft-store/platform";
import {
  readStoreConfig,
  replaceSharedKeys,
  stateOfSharedKeys,
  useOfDatabase,
} from "@quorumbook/auth-server";
import {
  endBook,
  livingAmong,
  placeOf,
  readOrigin,
  receiptKeyOf,
  type Rival,
  rivalsIn,
} from "@quorumbook/node-server/operations";
import { readBackupKeys } from "@quorumbook/server-kit";
import { RECEIPT_KEY_FILE } from "../../data-folder/data-folder.ts";
import { endKeysOfFeeds } from "../../feeds/end-keys.ts";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import { type KeptDatabase, keptDatabaseFile } from "./kept-database.ts";

const SEALED = "the signing keys in the database are encrypted with a secret of the old book";
const ADVICE =
  "It may have bets that this copy lacks. If so, restore its own backup with --replace. If not, stop its machines, and start this book again";
/** A machine that has outlived its cluster reads its mark within this time, and tells its auth-server. */
const READ_MARK_MS = 15_000;

interface Heir {
  readonly dataDir: string;
  readonly env: NodeJS.ProcessEnv;
  readonly store: ReturnType<typeof readStoreConfig>;
  /** The text of the receipt key's file, which is empty if the backup had none. */
  readonly keyFile: string;
  readonly say: (line: string) => void;
  readonly stop: AbortSignal;
}

/** @throws CommandError if the old book lives, or may still need keys that do not open */
export async function inheritKeys(
  dataDir: string,
  env: NodeJS.ProcessEnv,
  say: (line: string) => void,
  stop: AbortSignal,
): Promise<void> {
  const store = readStoreConfig({ ...env, QUORUMBOOK_AUTH_DATA: join(dataDir, "auth") });
  const state = await stateOfSharedKeys(store).catch((cause: Error) => {
    throw new CommandError(
      `the first start after a restore needs the database: ${cause.message}`,
      undefined,
      { cause },
    );
  });
  const keyPath = join(dataDir, RECEIPT_KEY_FILE);
  const keyFile = existsSync(keyPath) ? readFileSync(keyPath, "utf8") : "";
  const heir = { dataDir, env, store, keyFile, say, stop };
  if (state !== "sealed" && (await livesOnDatabase(heir)))
    throw new CommandError(
      `the old book is not fenced: a machine of that book still uses the database. ${ADVICE}`,
      exitCodes.config,
    );
  if (stop.aborted) return;
  // A dump from before a rotation opens with the first secret, and has keys that a removed machine knows.
  if (state === "sealed" || (state === "open" && /^retired: /m.test(keyFile))) {
    const obstacle = await endOldBook(heir);
    if (stop.aborted) return;
    // With another exit code, a service would try again until the old book is down for a minute.
    if (obstacle !== undefined && state === "sealed")
      throw new CommandError(`${SEALED}, and ${obstacle}`, exitCodes.config);
    if (obstacle === undefined) {
      await endKeysOfFeeds(dataDir, store);
      await replaceSharedKeys(store);
      say("the old book is fenced, so new signing keys replace those in the database");
    } else say(`the database keeps the signing keys of the old book, because ${obstacle}`);
  } else if (readOrigin(join(dataDir, "node1"))?.replaced?.length) await endKeysOfFeeds(dataDir, store);
  rmSync(keptDatabaseFile(dataDir));
}

/** A dead book costs no time here, because the restore has made the first call before it watched the store. */
async function livesOnDatabase(heir: Heir): Promise<boolean> {
  // Users' scripts restore a backup file next to a running book, and no mark claims to have ended that one.
  if (sourceOf(heir) === undefined) return false;
  const answers = async (): Promise<boolean> =>
    !(await oldBooksOf(heir).catch(() => [])).some(hasConfirmedEnd) &&
    (await callOn(heir, "a living book")) === "used";
  if (!(await answers())) return false;
  await pause(READ_MARK_MS, undefined, { signal: heir.stop }).catch(() => undefined);
  return await answers();
}

function callOn({ store, say, stop }: Heir, called: Parameters<typeof useOfDatabase>[1]) {
  const onWait = (seconds: number) =>
    say(`watching ${seconds} s for a server that still uses the database …`);
  return useOfDatabase(store, called, onWait, stop);
}

function hasConfirmedEnd({ isMarked, life }: Rival): boolean {
  return isMarked && life?.sign?.hasStopped === true;
}

function sourceOf({ dataDir }: Pick<Heir, "dataDir">): string | undefined {
  return readDurable<KeptDatabase>(keptDatabaseFile(dataDir), "Restore again, into an empty folder")?.source;
}

/** Returns why the old book does not count as ended. */
async function endOldBook(heir: Heir): Promise<string | undefined> {
  const { dataDir, say, stop } = heir;
  const rivals = await oldBooksOf(heir);
  const unmarked = rivals.filter(({ isMarked }) => !isMarked);
  if (unmarked.length > 0) say("watching for a heartbeat of the old book, for up to two minutes …");
  const living = await Promise.race([livingAmong(unmarked), aborted(stop, rivals)]);
  if (stop.aborted) return undefined;
  if (living !== undefined) return `book ${living.notes.id} is still running. ${ADVICE}`;
  // A file or a stale mirror is silent even if its book lives. So the database is asked too, unless the book has confirmed its end.
  if (!rivals.some(hasConfirmedEnd)) {
    const use = await callOn(heir, "any server");
    if (stop.aborted) return undefined;
    if (use === "used") return `a machine of that book still uses the database. ${ADVICE}`;
    if (use === "unknown" && rivals.length === 0)
      return `nothing shows that it has stopped permanently. If it has, set QUORUMBOOK_KEYS_SECRET to any new secret, run ${typedCommand("rotate-keys --now")}, and then ${typedCommand("start")}`;
  }
  const { marks = {} } = readOrigin(join(dataDir, "node1")) ?? {};
  for (const rival of unmarked) {
    const mark = marks[rival.notes.id];
    if (mark !== undefined) await endBook(rival, mark);
  }
  return undefined;
}

/** Looks at this book's own store, and then at the one from which it was restored. */
async function oldBooksOf({ dataDir, keyFile, env, say }: Heir): Promise<Rival[]> {
  if (keyFile === "") return [];
  const { from, marks = {} } = readOrigin(join(dataDir, "node1")) ?? {};
  const key = receiptKeyOf(keyFile);
  const line = new Map(Object.keys(marks).map((id) => [id, key]));
  for (const address of [env["QUORUMBOOK_BACKUP_URL"], sourceOf({ dataDir })]) {
    if (!address) continue;
    const place = placeOf(address, env, "QUORUMBOOK_BACKUP_URL", say);
    const rivals = await rivalsIn(place, [key], { from, line, publicKeys: readBackupKeys(env) });
    if (rivals.length > 0) return rivals;
  }
  return [];
}
