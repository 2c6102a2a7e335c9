import { basename, join } from "node:path";
import { makeFolder, writeDurably } from "@quorumbook/raft-store/platform";
import { type Kysely, sql } from "kysely";
import type { AuditRowId } from "@quorumbook/server-kit";
import type { AuthConfig } from "../config.ts";
import { CommandError } from "../errors.ts";
import { holdNews } from "../news/hold.ts";
import { replaceKeysOf } from "../rotate-keys.ts";
import { OWN_TABLES } from "../storage/journal/copied-tables.ts";
import { openDatabase } from "../storage/open-database.ts";
import type { Schema } from "../storage/schema.ts";
import { folderKeys } from "../tokens/key-ring.ts";
import { keyFolderOf } from "../tokens/key-store.ts";
import { SharedKeys } from "../tokens/shared-keys.ts";
import { BASELINE, clearBaseline, setNewBaseline } from "./baseline.ts";
import { COPY_FORMAT, type Line, linesOf, type Row } from "./lines.ts";
import { LOSS_ACCEPTED } from "../storage/accepted-loss.ts";
import type { Beginning } from "./lost-accounts.ts";

export interface CopiedAccounts extends Beginning {
  /** When the copy was made, in milliseconds since 1970. */
  readonly at: number;
  /** Changes after this batch continue the copy. Releases up to 0.3.0 name none. */
  readonly upTo: number | undefined;
  readonly userIds: ReadonlySet<string>;
  /** Grows with each deliberate restore, move or accepted loss. */
  readonly baseline: number;
}

interface Receiver {
  file(name: string, content: Buffer): void;
  rows(table: string, columns: readonly string[], rows: readonly Row[]): Promise<void>;
}

const BATCH_ROWS = 200;

/** Reads every line of a copy, and stores nothing. */
export function checkAccounts(copy: AsyncIterable<Uint8Array>): Promise<CopiedAccounts> {
  return read(copy, { file: () => undefined, rows: () => Promise.resolve() });
}

/** Like `checkAccounts`, and also says which of these rows of the audit log the copy lacks. */
export async function findAuditRows(
  copy: AsyncIterable<Uint8Array>,
  wanted: readonly AuditRowId[],
): Promise<CopiedAccounts & { readonly lacking: readonly AuditRowId[] }> {
  let lacking = wanted;
  const copied = await readRows(copy, (table, columns, rows) => {
    if (table !== "user_audit" || lacking.length === 0) return;
    const [id, at] = [columns.indexOf("id"), columns.indexOf("at")];
    lacking = lacking.filter(
      (one) => !rows.some((row) => Number(row[id]) === one.id && Number(row[at]) === one.at),
    );
  });
  return { ...copied, lacking };
}

/** Reads only the first line of a copy. */
export async function headOfAccounts(
  copy: AsyncIterable<Uint8Array>,
): Promise<Pick<CopiedAccounts, "at" | "upTo"> & { readonly registration?: string | undefined }> {
  for await (const line of linesOf<Line>(copy))
    if ("format" in line) return { at: line.at, upTo: line.upTo, registration: line.registration };
  return { at: 0, upTo: undefined };
}

/** Gives the rows of a copy to `take`, a few at a time. */
export function readRows(
  copy: AsyncIterable<Uint8Array>,
  take: (...batch: Parameters<Receiver["rows"]>) => void,
): Promise<CopiedAccounts> {
  return read(copy, { file: () => undefined, rows: (...batch) => Promise.resolve(take(...batch)) });
}

/**
 * Fills an empty database, of either kind, from a copy. All rows arrive or none. A new key then replaces the signing
 * keys, because tokens from before the restore could otherwise outlive their logins.
 *
 * @param isCurrent nothing has happened since the copy, so the keys stay and no news can be repeated
 * @param overwrites the database may have users, if the copy has them all
 * @returns undefined if the database has users and must not be overwritten; nothing is changed then
 */
export async function restoreAccounts(
  copy: AsyncIterable<Uint8Array>,
  store: Pick<AuthConfig, "dataDir" | "databaseUrl" | "keysSecret">,
  { isCurrent = false, overwrites = false } = {},
): Promise<CopiedAccounts | undefined> {
  const database = await openDatabase(store);
  try {
    const { queries, kind } = database;
    if (!overwrites && (await queries.selectFrom("users").select("id").limit(1).execute()).length > 0)
      return undefined;
    const known = new Map(
      (await queries.introspection.getTables()).map(({ name, columns }) => [
        name,
        columns.map((column) => column.name),
      ]),
    );
    return await queries.transaction().execute(async (trx) => {
      // The tables come in no order. This connection is closed afterwards.
      await sql
        .raw(kind === "sqlite" ? "pragma defer_foreign_keys = on" : "set foreign_key_checks = 0")
        .execute(trx);
      const former = await trx.selectFrom("users").select("id").execute();
      if (overwrites) for (const table of OWN_TABLES) await sql`delete from ${sql.id(table)}`.execute(trx);
      await trx.deleteFrom("site").where("field", "=", LOSS_ACCEPTED).execute();
      await clearBaseline(trx);
      const files = new Map<string, Buffer>();
      const copied = await read(copy, {
        file: (name, content) => files.set(basename(name), content),
        rows: (table, columns, rows) => insert(trx, known.get(table), table, columns, rows),
      });
      const strangers = former.filter(({ id }) => !copied.userIds.has(String(id))).length;
      if (strangers > 0)
        throw new CommandError(
          `the backup lacks ${strangers} of the database's users, so the database was left unchanged. Restore into an empty one`,
        );
      await setNewBaseline(trx);
      if (!isCurrent) await holdNews(trx);
      const folder = keyFolderOf(store.dataDir);
      await makeFolder(folder);
      for (const [name, content] of files) await writeDurably(join(folder, name), content);
      if (!isCurrent) await replaceKeysOf(folderKeys(store.dataDir));
      // A server that has started on the empty database has left its keys there.
      await trx.deleteFrom("shared_secrets").execute();
      if (store.keysSecret !== undefined)
        await new SharedKeys(database, store.keysSecret, store.dataDir).fillFromFolder(trx);
      return copied;
    });
  } finally {
    await database.close();
  }
}

async function insert(
  db: Kysely<Schema>,
  known: readonly string[] | undefined,
  table: string,
  columns: readonly string[],
  rows: readonly Row[],
): Promise<void> {
  const unknown = columns.find((column) => known?.includes(column) !== true);
  if (unknown !== undefined)
    throw new CommandError(
      `the accounts have ${table}.${unknown}: restore them with the release that made the backup`,
    );
  const values = rows.map((row) => sql`(${sql.join(row)})`);
  await sql`insert into ${sql.id(table)} (${sql.join(columns.map((column) => sql.id(column)))}) values ${sql.join(values)}`.execute(
    db,
  );
}

async function read(copy: AsyncIterable<Uint8Array>, receiver: Receiver): Promise<CopiedAccounts> {
  const userIds = new Set<string>();
  let [at, upTo, baseline] = [0, undefined as number | undefined, 0];
  const beginning = { firstUserId: Number.POSITIVE_INFINITY, isLossAccepted: false };
  let head = { table: "", columns: [] as readonly string[] };
  let batch: Row[] = [];
  const flush = async (): Promise<void> => {
    if (batch.length > 0) await receiver.rows(head.table, head.columns, batch);
    batch = [];
  };
  for await (const line of linesOf<Line>(copy)) {
    if ("length" in line) {
      if (head.table === "users") {
        const id = Number(line[head.columns.indexOf("id")]);
        userIds.add(String(id));
        beginning.firstUserId = Math.min(beginning.firstUserId, id);
      }
      if (head.table === "site" && line[head.columns.indexOf("field")] === LOSS_ACCEPTED)
        beginning.isLossAccepted = true;
      if (head.table === "site" && line[head.columns.indexOf("field")] === BASELINE)
        baseline = Number(line[head.columns.indexOf("content")]);
      if (batch.push(line) === BATCH_ROWS) await flush();
    } else if ("table" in line) {
      await flush();
      head = line;
    } else if ("file" in line) receiver.file(line.file, Buffer.from(line.base64, "base64"));
    else if (line.format === COPY_FORMAT) ({ at, upTo } = line);
    else
      throw new CommandError(
        `the accounts have the format ${line.format}: restore them with the release that made the backup`,
      );
  }
  await flush();
  return { at, upTo, userIds, baseline, ...beginning };
}
