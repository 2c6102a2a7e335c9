// @module-tag slow
// A book in PostgreSQL next to an app's tools and habits: its schema, a lost table, a read-only server and a failover.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type BookStorage, openStoredBookmaker, type StoredBookmaker } from "@quorumbook/betting-core";
import {
  forgetLostBook,
  postgresStorage,
  type PostgresStorageOptions,
} from "@quorumbook/betting-core/postgres";
import { projectRoot } from "@quorumbook/system/command";
import { assertNo, waitFor } from "@quorumbook/test-support";
import { type Pool, types } from "pg";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { collectWarnings } from "../../packages/betting-core/test/bookmaker/logs.ts";
import { DRIVERS, OLDEST_PG } from "./postgres/drivers.ts";
import { newRelay } from "./postgres/relay.ts";
import { hasPostgres, newDatabase, sql, urlOf } from "./postgres/servers.ts";

const README = ["packages/betting-core/README.md", "docs/guides/book-in-postgresql.md"]
  .map((page) => readFileSync(join(projectRoot, page), "utf8"))
  .join("");
const OWN = { schema: "quorumbook" };
const PUBLIC = { schema: "public" };
const YEAR = 365 * 86_400_000;
const ODDS = { home: 2, draw: 3.5, away: 4 };

const open = async (pool: Pool, options?: PostgresStorageOptions, shared = true) =>
  openStoredBookmaker({ storage: await postgresStorage(pool, options), shared });
const deposit = (key: string) => ({ customer: "ann", amountCents: 5000, key });
const balanceIn = async (book: StoredBookmaker | Promise<StoredBookmaker>) =>
  (await (await book).account("ann")).balanceCents;
const failure = (code: string, words: string) => ({ code, message: expect.stringContaining(words) });
const tablesIn = async (url: string) =>
  (
    await sql(
      url,
      "select schemaname || '.' || tablename as name from pg_tables where tablename ~ 'book' order by 1",
    )
  ).map(({ name }) => name);
/** The README's block of SQL that has these words. */
const advice = (words: string): string =>
  [...README.matchAll(/```sql\n(.*?)```/gs)]
    .map(([, block]) => block!)
    .find((block) => block.includes(words))!;

async function setGlobally(url: string, setting: string, value: string): Promise<void> {
  await sql(url, `alter system set ${setting} = '${value}'`);
  await sql(url, "select pg_reload_conf()");
  await waitFor(async () => (await sql(url, `show ${setting}`))[0]![setting] === value);
}

test("the README names the oldest pg that these tests use", () => {
  expect(README).toContain(`\`pg\` ${OLDEST_PG.replace(/\.0$/, "")} or later`);
});

describe.skipIf(!hasPostgres).each(DRIVERS)("with the $pg pg", { timeout: 300_000 }, ({ newPool }) => {
  test("books that start at once create their schema, and a role without that right is told what to run", async () => {
    const { url, port } = await newDatabase();
    const pool = newPool(url);
    await Promise.all(["book", "book", "book_2", "book_3"].map((table) => open(pool, { ...OWN, table })));
    expect(await tablesIn(url)).toEqual(["quorumbook.book", "quorumbook.book_2", "quorumbook.book_3"]);
    await (await open(pool, OWN)).deposit(deposit("first"));
    expect(await balanceIn(open(pool, { table: "quorumbook.book" }))).toBe(5000);
    await expect(open(pool, { table: "missing.book" })).rejects.toThrow('schema "missing" does not exist');
    await expect(open(pool, { ...OWN, table: "a.b" })).rejects.toThrow("a name without a dot");
    await expect(open(pool, { schema: "a'; --" })).rejects.toThrow("options.schema must be a name");

    await sql(url, "create role app login; drop schema quorumbook cascade");
    await forgetLostBook(pool);
    const limited = newPool(`postgres://app@127.0.0.1:${port}/postgres`);
    await expect(open(limited, OWN)).rejects.toThrow('create schema "quorumbook" authorization');
    await sql(url, "create schema quorumbook authorization app");
    expect((await (await open(limited, OWN)).deposit(deposit("first"))).balanceCents).toBe(5000);
    await sql(url, `drop schema quorumbook cascade; ${advice("create table quorumbook")}`);
    expect((await (await open(limited, OWN)).deposit(deposit("first"))).balanceCents).toBe(5000);
  });

  test("mustExist refuses a missing or an emptied table, and creates nothing", async () => {
    const { url } = await newDatabase();
    const pool = newPool(url);
    const refusal = failure("storage_unreadable", '"mustExist" forbids a new book');
    for (const options of [OWN, {}])
      await expect(open(pool, { ...options, mustExist: true })).rejects.toMatchObject(refusal);
    expect(await sql(url, "select from pg_namespace where nspname = 'quorumbook'")).toEqual([]);
    expect(await tablesIn(url)).toEqual([]);
    await (await open(pool, OWN)).deposit(deposit("first"));
    const inProduction = (shared: boolean) => open(pool, { ...OWN, mustExist: true }, shared);
    for (const shared of [true, false]) expect(await balanceIn(inProduction(shared))).toBe(5000);
    await sql(url, "truncate quorumbook.book");
    for (const shared of [true, false]) await expect(inProduction(shared)).rejects.toMatchObject(refusal);
    expect(await sql(url, "select from quorumbook.book")).toEqual([]);
  });

  test("the option schema begins no second book unawares, and the README's move keeps the first", async () => {
    const { url } = await newDatabase();
    const pool = newPool(url);
    await (await open(pool, PUBLIC)).deposit(deposit("first"));
    expect(await balanceIn(open(pool))).toBe(5000);
    const refusal = failure("storage_unreadable", "next to the one in public.book");
    await expect(open(pool, OWN)).rejects.toMatchObject(refusal);
    expect(await tablesIn(url)).toEqual(["public.book"]);
    expect(await balanceIn(open(pool, { ...OWN, table: "second_book" }))).toBe(0);
    await sql(url, "create table quorumbook.book (like book including all)");
    await expect(open(pool, OWN)).rejects.toMatchObject(refusal);
    // The older way to name a schema refuses nothing, and a book that has begun opens either way.
    expect(await balanceIn(open(pool, { table: "quorumbook.book" }))).toBe(0);
    expect(await balanceIn(open(pool, OWN))).toBe(0);
    await expect(open(pool)).rejects.toThrow("there are two books");

    await sql(url, `drop schema quorumbook cascade; ${advice("set schema")}`);
    expect(await balanceIn(open(pool, { ...OWN, mustExist: true }))).toBe(5000);
    await sql(url, "create table book (title text); insert into book values ('Emma')");
    expect(await balanceIn(open(pool, { schema: "other" }))).toBe(0);
    expect(await balanceIn(open(pool))).toBe(5000);
  });

  test("without options, a book is shared and in its own schema, and another search_path has its own", async () => {
    const { url } = await newDatabase();
    const plain = async (pool: Pool) => openStoredBookmaker({ storage: await postgresStorage(pool) });
    const [one, other] = await Promise.all([plain(newPool(url)), plain(newPool(url))]);
    await one.deposit(deposit("first"));
    expect(await balanceIn(other)).toBe(5000);
    await expect(open(newPool(url), PUBLIC)).rejects.toThrow("next to the one in quorumbook.book");
    await sql(url, "create schema tenant");
    expect(await balanceIn(plain(newPool(url, { options: "-c search_path=tenant,public" })))).toBe(0);
    expect(await tablesIn(url)).toEqual(["quorumbook.book", "tenant.book"]);
  });

  test.each([
    [{}, "drop schema quorumbook cascade"],
    [{}, "truncate quorumbook.book"],
    [PUBLIC, "drop table public.book"],
  ])("a book with the options %o is lost after %s, and no first start", async (options, loss) => {
    const { url } = await newDatabase();
    const pool = newPool(url, { max: 1 });
    const book = await open(pool, options);
    await book.deposit(deposit("first"));
    const from = await book.save();
    await forgetLostBook(pool, options);
    await sql(url, loss);
    const tables = await tablesIn(url);
    for (const given of [options, {}, OWN])
      await expect(open(pool, given)).rejects.toMatchObject(failure("storage_unreadable", "forgetLostBook"));
    expect(await tablesIn(url)).toEqual(tables);
    const storage = await postgresStorage(pool, options);
    expect(await balanceIn(openStoredBookmaker({ storage, from }))).toBe(5000);
    await sql(url, loss);
    await forgetLostBook(pool, options);
    expect(await balanceIn(open(pool, options))).toBe(0);
  });

  test("a clock that differs from the database's begins no book and closes no question, unless it is trusted", async () => {
    const pool = newPool((await newDatabase()).url);
    const now = Date.now();
    const clock = vi.spyOn(Date, "now");
    onTestFinished(() => clock.mockRestore());
    const withClock = (lead: number, call: () => Promise<unknown>) => {
      clock.mockReturnValue(now + lead);
      return call().finally(() => clock.mockReset());
    };
    const doubted = failure("clock_doubted", "option clock");
    await expect(withClock(YEAR, () => open(pool))).rejects.toMatchObject(doubted);
    const book = await open(pool);
    await book.ask({ text: "Rain?", answers: ["Yes", "No"], closesAt: new Date(now + YEAR / 2) });
    for (const lead of [YEAR, -YEAR])
      await expect(withClock(lead, () => book.deposit(deposit("first")))).rejects.toMatchObject(doubted);
    expect(await book.questions({ status: "open" })).toHaveLength(1);
    const trusting = await openStoredBookmaker({
      storage: await postgresStorage(pool),
      clock: () => now + YEAR,
    });
    expect((await trusting.deposit(deposit("first"))).balanceCents).toBe(5000);
  });

  test("a tenant whose book is lost gets neither a new one nor that of the next schema", async () => {
    const { url } = await newDatabase();
    const main = newPool(url);
    await (await open(main, PUBLIC)).deposit({ ...deposit("first"), amountCents: 1 });
    await sql(url, 'create schema "A b"');
    const alone = newPool(url, { options: String.raw`-c search_path="A\ b"` });
    const first = newPool(url, { options: String.raw`-c search_path="A\ b",public` });
    const book = await open(alone);
    await book.deposit(deposit("first"));
    const from = await book.save();
    for (const loss of ['drop table "A b".book', 'drop schema "A b" cascade']) {
      await sql(url, loss);
      for (const pool of [alone, first])
        await expect(open(pool)).rejects.toMatchObject(failure("storage_unreadable", "forgetLostBook"));
      expect(await balanceIn(openStoredBookmaker({ storage: await postgresStorage(first), from }))).toBe(
        5000,
      );
    }
    await expect(open(newPool(url, { options: "-c search_path=misspelt" }))).rejects.toThrow(
      "no schema that exists",
    );
  });

  test("the book's schema never hides the tables of a role of its name", async () => {
    const { url, port } = await newDatabase();
    await sql(url, "create role quorumbook login superuser");
    const pool = newPool(`postgres://quorumbook@127.0.0.1:${port}/postgres`);
    await expect(open(pool)).rejects.toThrow('{ schema: "bets" }');
    await (await open(pool, { schema: "bets" })).deposit(deposit("first"));
    expect((await pool.query("select current_schema()::text as name")).rows).toEqual([{ name: "public" }]);
  });

  test("a read-only database refuses writes for certain, costs no reload, and gets new connections", async () => {
    const { url } = await newDatabase();
    const pool = newPool(url, { max: 1 });
    const storage: BookStorage = await postgresStorage(pool);
    const book = await openStoredBookmaker({ storage, shared: true });
    await book.deposit(deposit("first"));
    const single = await open(newPool(url), {}, false);
    const read = vi.spyOn(storage, "read");
    await setGlobally(url, "default_transaction_read_only", "on");
    for (let times = 0; times < 3; times++) {
      expect(await Promise.allSettled([book.deposit(deposit("second")), balanceIn(book)])).toMatchObject([
        { reason: failure("storage_busy", "did not happen") },
        { value: 5000 },
      ]);
    }
    await expect(book.deposit(deposit("second"))).rejects.toThrow("the database is read-only");
    expect(pool.totalCount).toBe(0);
    await expect(single.deposit(deposit("second"))).rejects.toMatchObject(
      failure("write_failed", "did not happen"),
    );
    await setGlobally(url, "default_transaction_read_only", "off");
    expect((await book.deposit(deposit("second"))).balanceCents).toBe(10_000);
    expect(read).not.toHaveBeenCalledWith(0);
  });

  test("a trigger's warning, the app's parsers for bytes and booleans and its transaction_timeout fail nothing", async () => {
    const { url } = await newDatabase();
    await open(newPool(url));
    await sql(
      url,
      `create function noisy() returns trigger language plpgsql as $$ begin
         raise warning 'canceling wait for synchronous replication due to user request';
         if current_setting('jit') <> 'off' then raise 'a read could be compiled'; end if;
         perform pg_sleep(1.2); return new;
       end $$;
       create constraint trigger noisy after insert on quorumbook.book deferrable initially deferred for each row execute function noisy()`,
    );
    // PostgreSQL has this setting from version 17 on.
    const hasTimeout = (await sql(url, "select from pg_settings where name = 'transaction_timeout'")).length;
    const getTypeParser = (type: number) => ([16, 17].includes(type) ? String : types.getTypeParser(type));
    const pool = newPool(url, {
      types: { getTypeParser },
      options: hasTimeout ? "-c transaction_timeout=1s" : "",
    });
    expect((await (await open(pool)).deposit(deposit("first"))).balanceCents).toBe(5000);
  });

  test("a transaction that the app has left open, or failed, is never joined", async () => {
    const { url } = await newDatabase();
    const warnings = collectWarnings();
    const pool = newPool(url, { max: 1 });
    const [book, other] = [await open(pool), await open(newPool(url))];
    const leave = async (text: string): Promise<void> => {
      const client = await pool.connect();
      await client.query(text).catch(() => undefined);
      client.release();
    };
    await leave("begin isolation level repeatable read; select from quorumbook.book");
    await other.deposit(deposit("first"));
    await expect(balanceIn(book)).rejects.toThrow("without commit or rollback");
    await leave("begin; select 1 / 0");
    await expect(balanceIn(book)).rejects.toThrow(/without commit or rollback|is aborted/);
    expect(await balanceIn(book)).toBe(5000);
    expect(warnings[0]).toContain("without commit or rollback");
  });

  test("after cancelled commits and a promotion, the book has every acknowledged write", async () => {
    const warnings = collectWarnings();
    const primary = await newDatabase();
    const link = await newRelay(primary.port);
    const standby = await newDatabase({ standbyOf: link.port });
    await setGlobally(primary.url, "synchronous_standby_names", "*");
    await waitFor(
      async () =>
        (await sql(primary.url, "select from pg_stat_replication where sync_state = 'sync'")).length,
    );
    // This setting would hide the only sign of a cancelled commit.
    const pool = newPool(primary.url, { options: "-c client_min_messages=error" });
    const [book, other] = [await open(pool), await open(pool)];
    const single = () => open(newPool(primary.url), { table: "single" }, false);
    const offer = (id: string) => ({ id, key: id, home: `${id} A`, away: `${id} B`, odds: ODDS });
    await book.deposit(deposit("first"));
    for (const id of ["played", "begun", "rained-off", "open"]) await book.offerMatch(offer(id));
    const order = { customer: "ann", match: "open", pick: "home", stakeCents: 100 };
    const bet = await book.bet({ ...order, key: "sold" });
    const picks = ["open", "played"].map((match) => ({ match, pick: "home" }));
    await single();
    const writes: Record<string, (book: StoredBookmaker) => Promise<unknown>> = {
      deposit: (on) => on.deposit(deposit("second")),
      withdraw: (on) => on.withdraw({ customer: "ann", amountCents: 7, key: "out" }),
      bet: (on) => on.bet({ ...order, key: "kept" }),
      combine: (on) => on.combine({ customer: "ann", picks, stakeCents: 100, key: "double" }),
      sell: (on) => on.sell({ customer: "ann", bet, key: "sale" }),
      ask: (on) => on.ask({ text: "Will it rain?", answers: ["Yes", "No"], key: "rain" }),
      offerMatch: (on) => on.offerMatch({ home: "Leeds", away: "Hull", odds: ODDS, key: "derby" }),
      closeBetting: (on) => on.closeBetting({ match: "begun" }),
      settle: (on) => on.settle({ match: "played", score: [1, 0] }),
      callOff: (on) => on.callOff({ match: "rained-off" }),
    };
    /** A watchdog cancels every commit that waits for the standby. @returns the error's code */
    const watched = async (call: Promise<unknown>): Promise<unknown> => {
      let outcome: unknown;
      call.then(
        () => (outcome = "acknowledged"),
        ({ code }) => (outcome = code),
      );
      const cancel = "select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'";
      return await waitFor(async () => (await sql(primary.url, cancel)) && outcome);
    };
    const expectUnconfirmed = async (): Promise<void> => {
      for (const [name, write] of Object.entries(writes)) {
        const first = await open(pool);
        const outcomes = [await watched(write(first)), await watched(write(first))];
        outcomes.push(await watched(first.house()), await watched(write(other)));
        // The instance whose commit has failed cannot even reload, because that would show the write.
        const [unknown, unread] = ["write_failed", "storage_unreadable"];
        expect([name, outcomes.slice(0, 3)]).toEqual([name, [unknown, unread, unread]]);
        expect([unknown, unread]).toContain(outcomes[3]);
        expect([name, await watched(write(await open(pool)))]).toEqual([name, unknown]);
      }
      for (let times = 0; times < 2; times++)
        expect(await watched(writes["offerMatch"]!(await single()))).toBe("write_failed");
    };
    const digestsIn = async (url: string) => [
      await (await open(newPool(url))).query((core) => core.digest()),
      await (await open(newPool(url), { table: "single" })).query((core) => core.digest()),
    ];

    await standby.stop();
    await expectUnconfirmed();
    await standby.start();
    for (const write of Object.values(writes)) await write(other);
    await writes["offerMatch"]!(await single());
    const acknowledged = await digestsIn(primary.url);
    expect(warnings).toEqual([]);

    await standby.stop();
    expect(await watched(book.deposit(deposit("lost")))).toBe("write_failed");
    await primary.kill();
    await standby.start();
    const reader = await open(newPool(urlOf(standby.port)));
    await expect(reader.deposit(deposit("third"))).rejects.toMatchObject({ code: "storage_busy" });
    expect(warnings).toEqual([expect.stringContaining("reading from a standby")]);
    await sql(standby.url, "select pg_promote()");
    const promoted = await digestsIn(standby.url);
    assertNo("lost or doubled write", () => expect(promoted).toEqual(acknowledged));
    expect(await reader.bets("ann")).toHaveLength(3);
    await reader.deposit(deposit("third"));
  });
});
