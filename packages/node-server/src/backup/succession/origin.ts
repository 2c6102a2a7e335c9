// What `restore` and `recover` leave in a node's folder, and the copy of a mark that the node has seen.
import type { KeyObject } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { readDurable, writeDurably } from "@quorumbook/raft-store/platform";
import { receiptKeyOf } from "../../security/receipt-key.ts";
import type { Notes } from "./notes.ts";

/** A book with an origin continues another, so it takes the address of its backup from that one. */
export interface Origin {
  /** The `Book-Id` of the backup, if that is known. */
  readonly from?: string | undefined;
  /** The restore has ended these books itself. */
  readonly replaced?: readonly string[];
  /** The off-site key has warranted these marks, by the id of the book that each ends. */
  readonly marks?: Readonly<Record<string, Notes["ended"]>>;
  readonly isTrial?: boolean;
  /** `recover` has waited in vain for a sign after the one that states this time. */
  readonly silentAfter?: number | undefined;
}

interface Seen {
  readonly began?: Notes["began"] | undefined;
  readonly stop?: string | undefined;
}

const ORIGIN_FILE = "origin.json";
const SEEN_FILE = "notes.json";
const MARK_FILE = "ended";
/** A restore writes the old book's key to this file, whether or not the new book is given it. */
const RECEIPT_KEY_FILE = "receipts.key";
const REPLACE = "Replace this node, or restore a backup: see docs/operate/disaster-recovery.md";

export async function writeOrigin(dataDir: string, origin: Origin): Promise<void> {
  await writeDurably(join(dataDir, ORIGIN_FILE), `${JSON.stringify(origin)}\n`);
}

export function readOrigin(dataDir: string): (Origin & { readonly key: KeyObject | undefined }) | undefined {
  const origin = readDurable<Origin>(join(dataDir, ORIGIN_FILE), REPLACE);
  if (origin === undefined) return undefined;
  const pem = textOf(dataDir, RECEIPT_KEY_FILE);
  return { ...origin, key: pem === undefined ? undefined : receiptKeyOf(pem) };
}

export function readKeptMark(dataDir: string): string | undefined {
  return textOf(dataDir, MARK_FILE);
}

export async function keepMark(dataDir: string, text: string | undefined): Promise<void> {
  await (text === undefined
    ? rm(join(dataDir, MARK_FILE), { force: true })
    : writeDurably(join(dataDir, MARK_FILE), text));
}

/** After `recover`, the folder has another book. */
export function readSeen(dataDir: string, bookId: string): Seen {
  return readDurable<Record<string, Seen>>(join(dataDir, SEEN_FILE), REPLACE)?.[bookId] ?? {};
}

export async function keepSeen(dataDir: string, bookId: string, seen: Seen): Promise<void> {
  await writeDurably(join(dataDir, SEEN_FILE), `${JSON.stringify({ [bookId]: seen })}\n`);
}

function textOf(dataDir: string, name: string): string | undefined {
  const file = join(dataDir, name);
  return existsSync(file) ? readFileSync(file, "utf8") : undefined;
}
