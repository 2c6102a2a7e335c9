// A database that is set up from another one's schema begins its own book, and a lost book is still lost.
import { execFileSync } from "node:child_process";
import { openStoredBookmaker } from "@quorumbook/betting-core";
import {
  forgetLostBook,
  postgresStorage,
  type PostgresStorageOptions,
} from "@quorumbook/betting-core/postgres";
import { describe, expect, test } from "vitest";
import { DRIVERS } from "./postgres/drivers.ts";
import { hasPostgres, newDatabase, programOf, sql, urlOf } from "./postgres/servers.ts";

const WITH_WALLET = { wallet: { table: "users", id: "id", coins: "coins" } };
const TRACE =
  "select oid::regprocedure::text as name, prosrc from pg_proc where proname ~ '^quorumbook_trace'";
const LOST = {
  code: "storage_unreadable",
  message: expect.stringMatching(
    /left from a lost book, or was copied from another database.*forgetLostBook/,
  ),
};

/** Opens the book, adds a question if it is told to, and returns how many it has. */
async function questionsIn(
  url: string,
  options: PostgresStorageOptions = {},
  text?: string,
): Promise<number> {
  const book = await openStoredBookmaker({
    storage: await postgresStorage(DRIVERS[0].newPool(url), options),
  });
  if (text !== undefined) {
    const question = await book.ask({ text, answers: ["Yes", "No"] });
    if (options.wallet) await book.bet({ customer: "ann", question, pick: "Yes", stakeCents: 100 });
  }
  const { length } = await book.questions();
  await book.close();
  return length;
}

async function original(options: PostgresStorageOptions = {}) {
  const { url, port } = await newDatabase();
  await sql(
    url,
    "create table users (id text primary key, coins bigint not null); insert into users values ('ann', 1000)",
  );
  await questionsIn(url, options, "Rain?");
  let copies = 0;
  const copyInto = (to: string, ...flags: string[]) => {
    const input = execFileSync(programOf("pg_dump"), [...flags, url]);
    execFileSync(programOf("psql"), ["-q", "-v", "ON_ERROR_STOP=1", to], { input });
    return to;
  };
  const copy = async (...flags: string[]) => {
    const name = `copy_${++copies}`;
    await sql(url, `create database ${name}`);
    return copyInto(urlOf(port, name), ...flags);
  };
  return { url, copy, copyInto };
}

describe.skipIf(!hasPostgres)("a copy of a database", { timeout: 300_000 }, () => {
  test.each([{}, { schema: "public" }, WITH_WALLET])(
    "without rows begins a book with %j, whose loss is noticed",
    async (options) => {
      const url = await (await original(options)).copy("--schema-only");
      await sql(url, "insert into users values ('ann', 1000)");
      expect(await Promise.all([1, 2, 3].map(() => questionsIn(url, options)))).toEqual([0, 0, 0]);
      expect(await questionsIn(url, options, "Snow?")).toBe(1);
      expect(await sql(url, "select coins::int from users")).toEqual([
        { coins: options === WITH_WALLET ? 900 : 1000 },
      ]);
      await sql(url, `truncate ${"schema" in options ? "public" : "quorumbook"}.book`);
      await expect(questionsIn(url, options)).rejects.toMatchObject(LOST);
    },
  );

  test("in another cluster begins a book, although both databases have the same oid", async () => {
    const { copyInto } = await original();
    expect(await questionsIn(copyInto((await newDatabase()).url, "--schema-only"))).toBe(0);
  });

  test("with all rows keeps its book, and an opening alone makes its loss count", async () => {
    const url = await (await original()).copy();
    expect(await questionsIn(url)).toBe(1);
    await sql(url, "truncate quorumbook.book");
    await expect(questionsIn(url)).rejects.toMatchObject(LOST);
  });

  test.each([
    ["the book's schema", {}, "--exclude-schema=quorumbook"],
    ["the book's rows, but not the wallet's", WITH_WALLET, "--exclude-table-data=quorumbook.book"],
  ])("that leaves out %s is refused until the book is forgotten", async (_, options, flag) => {
    const url = await (await original(options)).copy(flag);
    await expect(questionsIn(url, options)).rejects.toMatchObject(LOST);
    await forgetLostBook(
      DRIVERS[0].newPool(url).on("error", () => undefined),
      options,
    );
    expect(await questionsIn(url, options)).toBe(0);
  });

  test("with all rows is lost if it is emptied before any opening", async () => {
    const url = await (await original()).copy();
    const inserted = "select from pg_stat_user_tables where relname = 'book' and n_tup_ins > 0";
    await expect.poll(() => sql(url, inserted)).toHaveLength(1);
    await sql(url, "truncate quorumbook.book");
    await expect(questionsIn(url)).rejects.toMatchObject(LOST);
  });

  test("is refused to a role that could not renew its trace", async () => {
    const url = await (await original()).copy("--schema-only");
    await sql(
      url,
      "create role app login; grant usage on schema quorumbook to app; grant all on quorumbook.book to app",
    );
    await expect(questionsIn(url.replace("postgres@", "app@"))).rejects.toMatchObject(LOST);
  });

  test("is no other database for a role that cannot read the cluster's identifier", async () => {
    const { url } = await original();
    await sql(
      url,
      "create role app login; grant all on schema public, quorumbook to app; grant all on quorumbook.book to app",
    );
    const [trace] = await sql(url, TRACE);
    await sql(
      url,
      `alter function ${String(trace!["name"])} owner to app; revoke all on function pg_control_system from public`,
    );
    const asApp = url.replace("postgres@", "app@");
    expect(await questionsIn(asApp)).toBe(1);
    await sql(url, "truncate quorumbook.book");
    await expect(questionsIn(asApp)).rejects.toMatchObject(LOST);
  });

  test("with a trace of 2.0.0 is refused, until an opening of the original has renewed that", async () => {
    const { url, copy } = await original();
    const [trace] = await sql(url, TRACE);
    expect(trace!["prosrc"]).toMatch(
      /^select E'\{"table":"quorumbook\.book","database":"\d+","cluster":"\d+"\}'$/,
    );
    await sql(
      url,
      `create or replace function ${String(trace!["name"])} returns text language sql as $$select 'quorumbook.book holds a book of Quorumbook'$$`,
    );
    await expect(questionsIn(await copy("--schema-only"))).rejects.toMatchObject(LOST);
    expect(await questionsIn(url)).toBe(1);
    expect(await sql(url, TRACE)).toEqual([trace]);
    expect(await questionsIn(await copy("--schema-only"))).toBe(0);
  });
});
