// What `restore` and `recover` leave in a node's folder, and the copy of a mark that the node has seen.
import type { KeyObject } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { renameFile, syncFolder } from "@quorumbook/raft-store/platform";
import { receiptKeyOf } from "../../receipts/receipt-key.ts";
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

export async function writeOrigin(dataDir: string, origin: Origin): Promise<void> {
  await writeDurably(dataDir, ORIGIN_FILE, `${JSON.stringify(origin)}\n`);
}

export function readOrigin(dataDir: string): (Origin & { readonly key: KeyObject | undefined }) | undefined {
  const text = textOf(dataDir, ORIGIN_FILE);
  if (text === undefined) return undefined;
  const pem = textOf(dataDir, RECEIPT_KEY_FILE);
  return { ...(JSON.parse(text) as Origin), key: pem === undefined ? undefined : receiptKeyOf(pem) };
}

export function readKeptMark(dataDir: string): string | undefined {
  return textOf(dataDir, MARK_FILE);
}

export async function keepMark(dataDir: string, text: string | undefined): Promise<void> {
  await (text === undefined
    ? rm(join(dataDir, MARK_FILE), { force: true })
    : writeDurably(dataDir, MARK_FILE, text));
}

/** After `recover`, the folder has another book. */
export function readSeen(dataDir: string, bookId: string): Seen {
  return (JSON.parse(textOf(dataDir, SEEN_FILE) ?? "{}") as Record<string, Seen>)[bookId] ?? {};
}

export async function keepSeen(dataDir: string, bookId: string, seen: Seen): Promise<void> {
  await writeDurably(dataDir, SEEN_FILE, `${JSON.stringify({ [bookId]: seen })}\n`);
}

function textOf(dataDir: string, name: string): string | undefined {
  const file = join(dataDir, name);
  return existsSync(file) ? readFileSync(file, "utf8") : undefined;
}

async function writeDurably(dataDir: string, name: string, text: string): Promise<void> {
  const draft = join(dataDir, `.${name}`);
  await writeFile(draft, text, { mode: 0o600, flush: true });
  await renameFile(draft, join(dataDir, name));
  await syncFolder(dataDir);
}
