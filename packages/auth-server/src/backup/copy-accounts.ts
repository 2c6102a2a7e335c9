// A copy of the accounts that fits both databases.
// It is gzipped JSON, one value a line: a head, each file of the key folder, then each table's columns and rows.
import { createHash } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { createGzip } from "node:zlib";
import { type Kysely, sql } from "kysely";
import type { AuthConfig } from "../config.ts";
import { lastBatchIn } from "../storage/journal/batches.ts";
import { COUNTERS, keyColumnOf } from "../storage/journal/copied-tables.ts";
import { connectTo } from "../storage/open-database.ts";
import type { Schema } from "../storage/schema.ts";
import { keyFolderOf } from "../tokens/key-store.ts";
import { SharedKeys } from "../tokens/shared-keys.ts";
import { COPY_FORMAT, type Line, type Row, textOf } from "./lines.ts";
import { through } from "./through.ts";

type Store = Pick<AuthConfig, "dataDir" | "databaseUrl" | "keysSecret"> & {
  readonly registration?: string | undefined;
};

const PAGE_ROWS = 1_000;

/**
 * The accounts at one moment, unencrypted. It uses a connection of its own, so no login waits for it.
 *
 * @param more tables that a backup leaves out
 */
export function copyAccounts(store: Store, more: readonly (keyof Schema)[] = []): AsyncIterable<Uint8Array> {
  async function* texts(): AsyncGenerator<string> {
    for await (const some of lines(store, more)) yield textOf(some);
  }
  return through(texts(), createGzip({ level: 1 }));
}

/** An ETag that changes with everything in a copy, except for the counters. */
export async function tagOfAccounts(store: Store): Promise<string> {
  const hash = createHash("sha256").update(store.registration ?? "");
  let counters: readonly number[] = [];
  for await (const some of lines(store)) {
    for (const line of some) {
      if ("format" in line) continue;
      if ("table" in line) counters = (COUNTERS[line.table] ?? []).map((name) => line.columns.indexOf(name));
      hash.update(JSON.stringify("length" in line ? line.filter((_, at) => !counters.includes(at)) : line));
    }
  }
  return `"${hash.digest("base64url")}"`;
}

async function* lines(store: Store, more: readonly string[] = []): AsyncGenerator<readonly Line[]> {
  const { dataDir, keysSecret } = store;
  const database = await connectTo(store);
  try {
    const files =
      keysSecret === undefined
        ? await keyFiles(keyFolderOf(dataDir))
        : [...(await new SharedKeys(database, keysSecret, dataDir).asFiles())].map(([file, text]) => ({
            file,
            base64: Buffer.from(text).toString("base64"),
          }));
    const view = await database.queries
      .startTransaction()
      .setIsolationLevel("repeatable read")
      .setAccessMode("read only")
      .execute();
    try {
      yield* linesIn(view, files, more, store);
    } finally {
      await view.rollback().execute();
    }
  } finally {
    await database.close();
  }
}

async function* linesIn(
  db: Kysely<Schema>,
  files: readonly Line[],
  more: readonly string[],
  { registration }: Store,
): AsyncGenerator<readonly Line[]> {
  yield [{ format: COPY_FORMAT, at: Date.now(), upTo: await lastBatchIn(db), registration }, ...files];
  for (const { name: table, columns: described } of await db.introspection.getTables()) {
    if (keyColumnOf(table) === undefined && !more.includes(table)) continue;
    const columns = described.map(({ name }) => name);
    // An empty table is left out, so a copy names nothing of a feature that the book has not used.
    let head: Line[] = [{ table, columns }];
    for await (const rows of pages(db, table, columns)) {
      if (rows.length > 0) yield [...head, ...rows];
      head = [];
    }
  }
}

/** Every table has a key that begins with its first column. Rows may share that column's value. */
async function* pages(db: Kysely<Schema>, table: string, columns: readonly string[]): AsyncGenerator<Row[]> {
  const first = sql.id(columns[0] ?? "");
  const select = async (rest: ReturnType<typeof sql>): Promise<Row[]> => {
    const { rows } = await sql<Record<string, Row[number]>>`select * from ${sql.id(table)} ${rest}`.execute(
      db,
    );
    return rows.map((row) => columns.map((column) => row[column] ?? null));
  };
  for (let after = sql``; ;) {
    const rows = await select(sql`${after} order by ${first} limit ${sql.lit(PAGE_ROWS)}`);
    const last = rows[PAGE_ROWS - 1]?.[0];
    if (last === undefined) return yield rows;
    yield [...rows.filter(([key]) => key !== last), ...(await select(sql`where ${first} = ${last}`))];
    after = sql`where ${first} > ${last}`;
  }
}

async function keyFiles(folder: string): Promise<Line[]> {
  const found = (await readdir(folder, { withFileTypes: true })).filter(
    (entry) => entry.isFile() && !entry.name.startsWith("."),
  );
  return Promise.all(
    found.map(async ({ name }) => ({ file: name, base64: await readFile(join(folder, name), "base64") })),
  );
}
