import { randomBytes } from "node:crypto";
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import {
  makeFolderSync,
  readDurable,
  renameFileSync,
  syncFolderSync,
  writeDurablySync,
} from "@quorumbook/raft-store/platform";
import { CommandError } from "../lib/command-error.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import { typedCommand } from "../lib/typed-command.ts";
import { type FolderLock, takeLock } from "./folder-lock.ts";
import { isSystemError } from "../processes/process-identity.ts";
import {
  commitReplacement,
  discardWork,
  finishReplacement,
  hasUnfinishedReplacement,
  readJournal,
  stagedFolder,
} from "./replacement.ts";

/** The file that marks a data folder and describes its system. */
export interface Marker {
  /**
   * A folder has format 2 once it has joined a cluster, or a node was rebuilt or removed. That keeps out a program which
   * would start the first nodes in empty folders, where they would elect a second leader.
   */
  readonly format: 1 | 2;
  readonly clusterId: string;
  /** Shared by the nodes' Raft transports. */
  readonly clusterSecret: string;
  /** Size of the initial membership; it is in the log, so it cannot change by an environment variable. */
  readonly nodes: number;
  /** How many nodes have joined since; they have the numbers after the first ones. */
  readonly joined?: number;
  /** How often each of these nodes was rebuilt from the others. */
  readonly rebuilt?: Readonly<Record<string, number>>;
  /** A node whose rebuilding has begun, with the id that it had, so that a later start can finish it. */
  readonly rebuilding?:
    | { readonly name: string; readonly oldId: string; readonly votes: boolean }
    | undefined;
  /** The nodes that have left the cluster. */
  readonly removed?: readonly string[];
  /** The log engine, unless it is raft-store. */
  readonly log?: LogEngine;
  /** Whether the first admin was created. */
  readonly adminMade: boolean;
  /** Whether `restore --trial` has filled the folder. */
  readonly isTrial?: boolean;
  /** Whether the book began in this folder, and has never run with the settings of `init`. */
  readonly isPlain?: boolean;
  /** Whether a plain book was restored here, and has never run with the settings of `init`. Only its backups use this. */
  readonly wasPlain?: boolean;
  /** Whether `start --room` began the book. */
  readonly isRoom?: boolean;
  /** Set until the new book has begun. Releases up to 0.8.0 stored it while they deleted the old one. */
  readonly emptying?: boolean;
}

/** raft-store, NATS servers that this system starts, or external NATS servers. */
export type LogEngine = "raft-store" | "nats" | "other-nats";

const MARKER = "quorumbook.json";
/** `join` writes this empty file first, and deletes it once the folder has its marker. */
const JOINING = "join.unfinished";
/** After a rotation, the nodes read their secrets from this file. */
export const SECRETS_FILE = "secrets.json";
/** Only a system that was restored or rotated has it. Others make the key of their secret. */
export const RECEIPT_KEY_FILE = "receipts.key";
/** Everything that a system puts into its data folder. `--fresh` moves these names and no others. */
const OWN_ENTRIES =
  /^(node[1-9](\.aside-[\dTZ-]+)?|nats[1-9]|auth|machine|held|gateway|logs|cluster\.json|control\.token|receipts\.key|secrets\.json)$/;

/** `--fresh` moves the old book into a subfolder whose name has this prefix, and then the time. */
export const COPY_PREFIX = "before-fresh-";
/** Such a copy has this empty file until somebody starts it. */
export const UNUSED_COPY = "unused-copy";

/** One system's data folder, held by this process until `release`. */
export class DataFolder {
  readonly path: string;
  #lock: FolderLock;
  #marker: Marker;

  private constructor(path: string, lock: FolderLock, marker: Marker) {
    this.#lock = lock;
    this.path = path;
    this.#marker = marker;
  }

  /**
   * Locks the folder, and creates it if needed. Old data stay until `begin`, because the start can still fail.
   *
   * @throws CommandError when another system runs on it, when it holds something else, or another number of nodes
   */
  static open(
    path: string,
    options: {
      nodes: number | undefined;
      nodesDefault: number;
      log: LogEngine;
      fresh: boolean;
      isRoom?: boolean;
      /** For the first book of a folder. A later one needs an id of its own. */
      clusterId?: string | undefined;
    },
  ): DataFolder {
    makeFolder(path);
    const lock = takeLock(path);
    try {
      // `begin` finishes a `--fresh` that was interrupted.
      const isMoving = hasUnfinishedFresh(path);
      if (hasUnfinishedReplacement(path) && !isMoving)
        throw new CommandError(
          `a recovery of ${path} was interrupted. To finish it, run: ${typedCommand("recover")}`,
          exitCodes.config,
        );
      const found = readMarker(path);
      if (hasUnfinishedJoin(path)) throw unfinishedJoin(path);
      if (found === undefined && !isMoving) refuseForeignData(path);
      const fresh = options.fresh || isMoving || found?.emptying === true;
      if (found !== undefined && !fresh) {
        refuseOtherSize(path, found, options.nodes);
        refuseOtherLog(path, found, options.log);
        return new DataFolder(path, lock, found);
      }
      return new DataFolder(path, lock, {
        format: 1,
        clusterId:
          (found === undefined && !isMoving ? options.clusterId : undefined) ??
          `quorumbook-${randomBytes(6).toString("hex")}`,
        clusterSecret: randomBytes(32).toString("base64url"),
        nodes: options.nodes ?? options.nodesDefault,
        ...(options.log !== "raft-store" && { log: options.log }),
        ...(options.isRoom === true && { isRoom: true }),
        adminMade: false,
        emptying: true,
      });
    } catch (error) {
      lock.release();
      throw error;
    }
  }

  get marker(): Marker {
    return this.#marker;
  }

  /**
   * Moves the old book aside if the system starts fresh. A book stays plain only as long as each of its starts is.
   *
   * @returns the old book's folder, if it was moved
   */
  begin({ isPlain = false } = {}): string | undefined {
    const { path } = this;
    rmSync(join(path, UNUSED_COPY), { force: true });
    if (!isPlain && this.#marker.isPlain === true) this.remember({ isPlain });
    if (!isPlain && this.#marker.wasPlain === true) this.remember({ wasPlain: false });
    const { emptying, ...marker } = this.#marker;
    if (emptying !== true) return undefined;
    const next = { ...marker, ...(isPlain && { isPlain }) };
    const old = ownEntriesIn(path);
    if (old.length > 0 && !hasUnfinishedReplacement(path)) {
      discardWork(path);
      makeFolderSync(stagedFolder(path));
      writeMarker(stagedFolder(path), next);
      commitReplacement(path, old, COPY_PREFIX);
    }
    const copy = finishReplacement(path);
    if (copy !== undefined) writeDurablySync(join(copy, UNUSED_COPY), "");
    writeMarker(path, next);
    this.#marker = next;
    return copy;
  }

  /** Takes what a restore has put into the folder as the data of a new system. */
  adopt(adminMade: boolean, isTrial = false, wasPlain = false): void {
    this.#marker = {
      ...this.#marker,
      emptying: false,
      isPlain: false,
      adminMade,
      ...(isTrial && { isTrial }),
      ...(wasPlain && { wasPlain }),
    };
    writeMarker(this.path, this.#marker);
  }

  remember(
    change: Partial<
      Pick<Marker, "joined" | "rebuilt" | "rebuilding" | "removed" | "clusterSecret" | "isPlain" | "wasPlain">
    >,
  ): void {
    const changed = { ...this.#marker, ...change };
    const hasLostMember = (changed.rebuilding ?? changed.rebuilt ?? changed.removed) !== undefined;
    const marker: Marker = { ...changed, format: hasLostMember ? 2 : changed.format };
    writeMarker(this.path, marker);
    this.#marker = marker;
  }

  /** Moves a node's files out of its way, and leaves it an empty folder. Returns where they are, if it had any. */
  setAside(name: string): string | undefined {
    const folder = join(this.path, name);
    const hasFiles = existsSync(folder) && readdirSync(folder).length > 0;
    const aside = `${folder}.aside-${new Date().toISOString().replaceAll(/[:.]/g, "-")}`;
    if (hasFiles) renameFileSync(folder, aside);
    makeFolderSync(folder);
    syncFolderSync(this.path);
    return hasFiles ? aside : undefined;
  }

  rememberAdminMade(): void {
    if (this.#marker.adminMade) return;
    this.#marker = { ...this.#marker, adminMade: true };
    writeMarker(this.path, this.#marker);
  }

  /** Takes the folder again after `release`. */
  lock(): void {
    this.#lock = takeLock(this.path);
  }

  release(): void {
    this.#lock.release();
  }
}

export function isClusterFolder(path: string): boolean {
  return existsSync(join(path, "machine", "machine.json"));
}

export function isTrialFolder(path: string): boolean {
  return readMarker(path)?.isTrial === true;
}

/** A node keeps the mark that has ended its book in this file, before it is ready. */
export function hasEndedBook(path: string): boolean {
  return readdirSync(path).some((name) => name.startsWith("node") && existsSync(join(path, name, "ended")));
}

/** From now on, no book is begun in the folder. It would be unrelated to the cluster, and take bets in its place. */
export function markJoining(path: string): void {
  writeDurablySync(join(path, JOINING), "");
}

export function hasUnfinishedJoin(path: string): boolean {
  return existsSync(join(path, JOINING)) && !existsSync(join(path, MARKER));
}

export function hasUnfinishedFresh(path: string): boolean {
  return readJournal(path)?.aside.startsWith(COPY_PREFIX) === true;
}

function unfinishedJoin(path: string): CommandError {
  return new CommandError(
    `this machine has not finished joining a cluster, so no book is created in ${path}\n` +
      `  Print a new token on a member with quorumbook join-token, and give it to ${typedCommand("join")} here\n` +
      "  For a book of its own, empty that folder",
    exitCodes.config,
  );
}

/** Marks the folder of a machine that has joined a cluster. The book has an admin already. */
export function markJoined(
  path: string,
  { clusterId, clusterSecret }: Pick<Marker, "clusterId" | "clusterSecret">,
): void {
  writeMarker(path, { format: 2, clusterId, clusterSecret, nodes: 1, adminMade: true });
  rmSync(join(path, JOINING), { force: true });
}

function makeFolder(path: string): void {
  try {
    makeFolderSync(path);
    readdirSync(path);
  } catch (error) {
    if (!isSystemError(error, "EEXIST", "ENOTDIR", "EACCES", "EPERM", "EROFS", "ENOENT")) throw error;
    throw new CommandError(
      `QUORUMBOOK_DATA is ${path}, which cannot be used as a folder: ${error.message}`,
      exitCodes.config,
      {
        cause: error,
      },
    );
  }
}

/** The names that a system has put into the folder. */
export function ownEntriesIn(path: string): string[] {
  return readdirSync(path).filter((name) => OWN_ENTRIES.test(name));
}

function refuseForeignData(path: string): void {
  const conflicting = ownEntriesIn(path);
  if (conflicting.length === 0) return;
  throw new CommandError(
    `${path} has ${conflicting.join(", ")} but no ${MARKER}: it is not a data folder of Quorumbook, ` +
      "so it was left unchanged; choose another with QUORUMBOOK_DATA",
    exitCodes.config,
  );
}

function refuseOtherSize(path: string, marker: Marker, nodes: number | undefined): void {
  const present = marker.nodes + (marker.joined ?? 0) - (marker.removed?.length ?? 0);
  if (nodes === undefined || nodes === marker.nodes || nodes === present) return;
  throw new CommandError(
    `QUORUMBOOK_NODES is ${nodes}, but the book in ${path} was created with ${marker.nodes} nodes; ` +
      "leave the variable unset, choose another QUORUMBOOK_DATA, or move that book aside with --fresh",
    exitCodes.config,
  );
}

function refuseOtherLog(path: string, { log = "raft-store" }: Marker, wanted: LogEngine): void {
  if (log === wanted) return;
  const names: Record<LogEngine, string> = {
    "raft-store": "raft-store (neither --nats nor QUORUMBOOK_LOG)",
    nats: "NATS servers of its own (--nats)",
    "other-nats": "external NATS servers (QUORUMBOOK_LOG)",
  };
  throw new CommandError(
    `the book in ${path} is on ${names[log]}, but this start asks for ${names[wanted]}; ` +
      "choose another QUORUMBOOK_DATA, or move that book aside with --fresh",
    exitCodes.config,
  );
}

export function readMarker(path: string): Marker | undefined {
  const file = join(path, MARKER);
  const advice = "Nothing was changed. Fix it, or restore a backup: see docs/operate/disaster-recovery.md";
  const marker = readDurable<Partial<Marker>>(file, advice);
  if (marker === undefined || marker.format === 1 || marker.format === 2) return marker as Marker | undefined;
  throw new CommandError(`${file} has an unknown format; use the release that created it`, exitCodes.config);
}

/** An old marker could tell a start to begin a new book. */
export function writeMarker(path: string, marker: Marker): void {
  writeDurablySync(join(path, MARKER), `${JSON.stringify(marker, null, 2)}\n`);
}
