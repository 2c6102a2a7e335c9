// Finds out what a printed command must name, so that it reaches this book from a new terminal in the same folder.
import { resolve } from "node:path";
import { loadEnvFile } from "../config/env-file.ts";
import { isRoom } from "../config/plain-start.ts";
import { HOST } from "../config/ports.ts";
import { DEFAULT_PORT, readDataDir } from "../config/settings.ts";
import { bookCommand, type BookNames } from "../lib/book-command.ts";
import { isInstalled } from "../lib/program-files.ts";
import { nameBookWith, typedCommand } from "../lib/typed-command.ts";
import { hasUnfinishedJoin, isClusterFolder, readMarker } from "./data-folder.ts";
import { readLastStart } from "./last-start.ts";

export const ROOM_DATA = "./data-room";

type Environment = Readonly<Record<string, string | undefined>>;

/** From now on, every printed command is for the book of these settings. */
export function adviseOn(env: Environment): void {
  nameBookWith((mention) => bookCommand(namesOf(env), mention));
}

/** The settings for the book in another folder. It has its own port and address. */
export function inFolder(dataDir: string): Environment {
  return { QUORUMBOOK_DATA: dataDir };
}

/** A command for another book than this process's, which is named by its folder or its settings. */
export function commandFor(book: string | Environment, words: string): string {
  const names = namesOf(typeof book === "string" ? inFolder(book) : book);
  return typedCommand(words, isInstalled, process.env, (mention) => bookCommand(names, mention));
}

function namesOf(env: Environment): BookNames {
  const usual: NodeJS.ProcessEnv = {};
  unlessDamaged(() => loadEnvFile(usual));
  const folder = readDataDir(env);
  const inRoom = isRoom(env) || unlessDamaged(() => readMarker(folder))?.isRoom === true;
  const isUsual = folder === readDataDir(usual);
  const { entryPort: lastPort } = readLastStart(folder);
  // The port in the file is that of the usual book.
  const ownPort = isUsual || env["PORT"] !== usual["PORT"] ? Number(env["PORT"]) : 0;
  const port = ownPort || (lastPort ?? (Number(usual["PORT"]) || DEFAULT_PORT));
  const url = env["QUORUMBOOK_URL"] || `http://${HOST}:${lastPort ?? port}`;
  const usualUrl = usual["QUORUMBOOK_URL"] || `http://${HOST}:${lastPort ?? DEFAULT_PORT}`;
  // A room does not read the file of settings.
  const usualPort = (!inRoom && Number(usual["PORT"])) || DEFAULT_PORT;
  return {
    folder: isUsual ? undefined : folder,
    port: port === usualPort ? undefined : port,
    url: url === usualUrl ? undefined : url,
    isRoom: inRoom,
    roomFolder: folder === resolve(ROOM_DATA) ? undefined : folder,
    isMember: isClusterFolder(folder) || hasUnfinishedJoin(folder),
  };
}

/** For advice, which may be about the very file that cannot be read. */
export function unlessDamaged<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof Error) return undefined;
    throw error;
  }
}
