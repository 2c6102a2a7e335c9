// @module-tag slow
// A book whose customers keep their coins in the app's own table.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import {
  type Bookmaker,
  type BookmakerEvent,
  openBookmaker,
  openStoredBookmaker,
  type Refusal,
  type StoredBookmaker,
  WalletError,
} from "@quorumbook/betting-core";
import {
  forgetLostBook,
  payOwed,
  postgresStorage,
  type WalletTable,
} from "@quorumbook/betting-core/postgres";
import { projectRoot } from "@quorumbook/system/command";
import { waitFor } from "@quorumbook/test-support";
import type { Pool } from "pg";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { collectWarnings } from "../../packages/betting-core/test/bookmaker/logs.ts";
import { DRIVERS } from "./postgres/drivers.ts";
import { connect, hasPostgres, newDatabase, programOf, sql, urlOf } from "./postgres/servers.ts";

const README = ["packages/betting-core/README.md", "docs/guides/book-in-postgresql.md"]
  .map((page) => readFileSync(join(projectRoot, page), "utf8"))
  .join("");
const WALLET = { table: "users", id: "id", coins: "coins" };
/** The manual's block of SQL that has these words. */
const advice = (words: string): string =>
  README.match(/(?<=```sql\n)[^`]*/g)!.find((block) => block.includes(words))!;
const ODDS = { home: 2, draw: 3.5, away: 4 };
const USERS = `create table users (id text primary key, coins bigint not null check (coins >= 0));
  insert into users values ('ann', 1000), ('bob', 1000), ('cy', 1000)`;
const HOUR = 3_600_000;

const codeOf = (call: Promise<unknown>) =>
  call.then(
    () => "accepted",
    (error: Error & { code?: string }) => error.code ?? error.name,
  );
const open = async (pool: Pool, wallet?: WalletTable, options: object = {}) =>
  openStoredBookmaker({
    storage: await postgresStorage(pool, { schema: "quorumbook", wallet }),
    shared: true,
    ...options,
  });

/** @returns what ends the transaction */
async function holdRows(url: string, condition: string): Promise<() => Promise<unknown>> {
  const client = await connect(url);
  onTestFinished(() => client.end());
  await client.query(`begin; select from users where ${condition} for update`);
  return () => client.query("commit");
}

async function newApp({ setUp = "", wallet = WALLET, max = 1, newPool = DRIVERS[0].newPool } = {}) {
  const { url, port } = await newDatabase();
  await sql(url, `${USERS}; ${setUp}`);
  const pool = newPool(url, { max });
  const storage = await postgresStorage(pool, { schema: "quorumbook", wallet });
  const time = { now: Date.now() };
  const book = await openStoredBookmaker({ storage, shared: true, clock: () => time.now });
  const offer = (id: string) => book.offerMatch({ id, home: `H${id}`, away: `A${id}`, odds: ODDS });
  await offer("m");
  const reads = vi.spyOn(storage, "read");
  const pairs = async (text: string) =>
    Object.fromEntries((await sql(url, text)).map((row) => Object.values(row)));
  return {
    url,
    port,
    pool,
    storage,
    book,
    time,
    offer,
    warnings: collectWarnings(),
    sql: (text: string) => sql(url, text),
    reloads: () => reads.mock.calls.filter(([after]) => !after).length,
    coins: () => pairs("select id, coins::int from users"),
    owed: () => pairs("select customer, cents::int from quorumbook.book_owed"),
    bet: (customer: string, stakeCents: number, more: object = {}) =>
      book.bet({ customer, match: "m", pick: "home", stakeCents, ...more }),
    win: (match = "m") => book.settle({ match, score: [1, 0] }),
  };
}

type App = Awaited<ReturnType<typeof newApp>>;

/** Adds that many users, each of whom stakes their 10 coins on the home side. */
async function addBettors(app: App, count: number): Promise<void> {
  await app.sql(`insert into users select 'u' || n, 10 from generate_series(0, ${count - 1}) as n`);
  for (let from = 0; from < count; from += 1000)
    await Promise.all(
      Array.from({ length: Math.min(1000, count - from) }, (_, at) => app.bet(`u${from + at}`, 10)),
    );
}

describe.skipIf(!hasPostgres)("a wallet", { timeout: 300_000 }, () => {
  test.each(DRIVERS)(
    "too few coins are a refusal that reloads nothing, with the $pg pg",
    async ({ newPool }) => {
      const app = await newApp({ newPool });
      const bets = [
        app.bet("ann", 900, { odds: 9 }),
        ...[600, 600, 400, 1].map((stake) => app.bet("ann", stake)),
      ];
      expect(await Promise.all([...bets, app.bet("nobody", 5)].map(codeOf))).toEqual([
        "odds_changed",
        "accepted",
        "insufficient_balance",
        "accepted",
        "insufficient_balance",
        "insufficient_balance",
      ]);
      expect(await app.coins()).toMatchObject({ ann: 0 });
      await app.sql("alter table users add check (id <> 'ann' or coins = 0)");
      await app.win();
      expect([await app.owed(), app.reloads()]).toEqual([{ ann: 2000 }, 0]);
    },
  );

  test("a lost race rolls the debit and the payout back, and the calls run again", async () => {
    const app = await newApp();
    const append = vi.spyOn(app.storage, "append").mockResolvedValueOnce(false);
    await app.bet("ann", 100);
    expect(await app.coins()).toMatchObject({ ann: 900 });
    append.mockResolvedValueOnce(false);
    await app.win();
    append.mockResolvedValue(false);
    await expect(app.book.settle({ match: "m", score: [0, 1], reason: "wrong" })).rejects.toThrow(
      "written first",
    );
    expect(await app.coins()).toMatchObject({ ann: 1100 });
    expect(await app.sql("select status from quorumbook.book_bets")).toEqual([{ status: "won" }]);
  });

  test("a command that fails half-way, or a failed commit, leaves no debit and no response", async () => {
    const app = await newApp();
    const prototype = Object.getPrototypeOf(openBookmaker()) as Bookmaker;
    const bet = Reflect.get(prototype, "bet");
    const spy = vi.spyOn(prototype, "bet").mockImplementation(function (this: Bookmaker, order) {
      if (order.stakeCents !== 77) return bet.call(this, order);
      // The book has moved on, and the round has no entry for that.
      const { core } = this;
      core.apply(
        { type: "expire", actor: "system" } as never,
        { index: core.index + 1, at: core.at } as never,
      );
      throw new SyntaxError("half-way");
    });
    onTestFinished(() => spy.mockRestore());
    expect(
      await Promise.all([app.bet("ann", 100), app.bet("bob", 77), app.bet("cy", 5)].map(codeOf)),
    ).toEqual(["accepted", "SyntaxError", "accepted"]);
    const { append } = app.storage;
    vi.spyOn(app.storage, "append").mockImplementationOnce(async (...given) => {
      const isStored = await append(...given);
      await app.sql("select pg_terminate_backend(pid, 10000) from pg_locks where locktype = 'advisory'");
      return isStored;
    });
    expect(await codeOf(app.bet("bob", 100, { key: "k" }))).toBe("write_failed");
    expect([await app.coins(), await app.book.bets("bob")]).toEqual([{ ann: 900, bob: 1000, cy: 995 }, []]);
  });

  test("the expired key of a refusal is a new bet, which needs its coins", async () => {
    const app = await newApp();
    await Promise.all(["n", "o"].map(app.offer));
    const picks = ["n", "o"].map((match) => ({ match, pick: "home" }));
    const combine = () => app.book.combine({ customer: "bob", picks, stakeCents: 100, key: "k" });
    await Promise.all([combine(), app.bet("bob", 500)]);
    await app.win();
    const again = () => app.bet("ann", 1500, { key: "k", match: "n" });
    expect(await codeOf(again())).toBe("insufficient_balance");
    await app.sql("update users set coins = case id when 'ann' then 2000 else 0 end");
    expect(await codeOf(again())).toBe("insufficient_balance");
    app.time.now += 25 * HOUR;
    expect((await combine()).id).toBe("multiple-1");
    await again();
    expect(await app.coins()).toEqual({ ann: 500, bob: 0, cy: 0 });
  });

  test("a retry returns its ticket with an empty wallet, a locked row, no row, or during a break", async () => {
    const app = await newApp();
    const retry = async () => (await app.bet("ann", 500, { key: "k" })).id;
    const ids = await Promise.all([retry(), retry(), retry()]);
    const limits = { deposit: {}, stake: {}, loss: {}, excludedUntil: app.time.now + 168 * HOUR };
    await app.book.apply({ type: "setLimits", actor: "ann", limits } as never);
    expect(await codeOf(app.bet("ann", 100))).toBe("excluded");
    ids.push(await retry());
    const release = await holdRows(app.url, "id = 'ann'");
    ids.push(await retry());
    await release();
    expect(await app.coins()).toMatchObject({ ann: 500 });
    for (const change of ["update users set coins = 0", "delete from users"]) {
      await app.sql(change);
      ids.push(await retry());
    }
    expect(new Set(ids)).toEqual(new Set(["single-1"]));
  });

  test("bets that are placed with apply have one debit each, and none is taken in play", async () => {
    const app = await newApp();
    const { book } = app;
    const apply = (command: object) => book.apply(command as never);
    const outright = (places: number, odds: number[]) => ({
      type: "outright",
      ...(places > 1 && { line: 4 * places }),
      pricing: { odds, margin: 100_000 },
    });
    const race = (ref: string, more: object = {}) =>
      apply({
        type: "putFixture",
        actor: "system",
        ref,
        name: ref,
        competition: "Races",
        participants: [1, 2, 3, 4].map((at) => `${ref} ${at}`),
        startsAt: app.time.now + HOUR,
        markets: [
          outright(1, [20_000, 40_000, 60_000, 80_000]),
          outright(2, [12_000, 20_000, 25_000, 30_000]),
        ],
        ...more,
      });
    await race("derby");
    await race("live", {
      inPlay: true,
      delayMs: 5000,
      startsAt: app.time.now - 1000,
      closesAt: app.time.now + HOUR,
    });
    const gamesOf = (ref: string) => book.query((core) => core.fixture(ref)!.gameIds);
    const [[win, place], [live]] = [await gamesOf("derby"), await gamesOf("live")];
    const terms = { actor: "ann", stake: 100, accept: "better" };
    const pick = { gameId: win, outcome: "opt1" };
    const single = { type: "placeBet", ...terms, ...pick, odds: 20_000 };
    const leg = { picks: [pick], odds: 20_000, place: { gameId: place, odds: 12_000 } };
    const eachWay = { type: "placeMultiple", ...terms, legs: [leg], key: "each-way" };
    const liveLeg = { picks: [{ ...pick, gameId: live }], odds: 20_000 };
    const commands = [
      { ...single, key: "single" },
      { ...single, key: "single" },
      eachWay,
      eachWay,
      { ...single, stake: 701 },
      { ...single, stake: -5 },
      { ...single, stake: 2 ** 53 - 1 },
      { ...single, gameId: 99 },
      { ...single, gameId: live },
      { type: "placeMultiple", ...terms, legs: [{ picks: [pick], odds: 20_000 }, liveLeg] },
    ];
    expect(await Promise.all(commands.map((command) => codeOf(apply(command))))).toEqual([
      ...Array<string>(4).fill("accepted"),
      "insufficient_balance",
      expect.not.stringMatching("accepted"),
      expect.not.stringMatching("accepted"),
      "game_not_found",
      "wrong_status",
      "wrong_status",
    ]);
    expect(Object.keys(await apply(eachWay))).not.toContain("balance");
    expect((await app.coins())["ann"]).toBe(700);
    app.time.now += 2 * HOUR;
    await book.callOff({ match: "derby" });
    expect(
      await app.sql("select key, stake_cents::int, payout_cents::int from quorumbook.book_bets order by key"),
    ).toEqual([
      { key: "each-way", stake_cents: 200, payout_cents: 200 },
      { key: "single", stake_cents: 100, payout_cents: 100 },
    ]);
    expect([(await app.coins())["ann"], app.reloads()]).toEqual([1000, 0]);
  });

  test("winnings that the shop has taken fund no bet", async () => {
    const app = await newApp();
    await app.bet("ann", 1000);
    await Promise.all([app.offer("n"), app.win(), app.bet("ann", 1100, { match: "n" })]);
    expect(await app.coins()).toMatchObject({ ann: 900 });
    await app.sql("update users set coins = 0");
    expect(await codeOf(app.bet("ann", 10, { match: "n" }))).toBe("insufficient_balance");
  });

  test("a replaced bet, a system, a cash-out and a corrected pool reach the coins and the table of bets", async () => {
    const app = await newApp();
    const { book } = app;
    await Promise.all(["n", "o"].map(app.offer));
    await app.bet("ann", 1000, { key: "first" });
    await book.apply({
      type: "voidBet",
      actor: "admin",
      betId: 1,
      odds: 15_000,
      reason: "wrong odds",
    } as never);
    const picks = ["m", "n", "o"].map((match) => ({ match, pick: "home" }));
    await book.combine({ customer: "bob", picks, folds: [2, 3], stakeCents: 10 });
    await expect(book.combine({ customer: "bob", picks, folds: [9], stakeCents: 10 })).rejects.toThrow(
      "folds",
    );
    const sold = await book.sell({ customer: "cy", bet: await app.bet("cy", 100) });
    const cy = 900 + sold.payoutCents!;
    expect(await app.coins()).toEqual({ ann: 0, bob: 960, cy });
    await Promise.all([app.win(), app.win("n"), book.settle({ match: "o", score: [0, 1] })]);
    const question = await book.ask({ text: "Who's \\ \0 late?", answers: ["Dan", "Eve"] });
    await book.bet({ customer: "ann", question, pick: "Dan", stakeCents: 100 });
    await book.bet({ customer: "bob", question, pick: "Eve", stakeCents: 200 });
    await book.settle({ question, answer: "Dan" });
    await book.settle({ question, answer: "Eve", reason: "wrong" });
    expect(await app.coins()).toEqual({ ann: 1400, bob: 1100, cy });
    const rows = await app.sql("select * from quorumbook.book_bets order by id");
    expect(rows.map(({ status, payout_cents }) => `${String(status)} ${String(payout_cents)}`)).toEqual([
      "won 40",
      "void 1000",
      "won 1500",
      `cashedOut ${sold.payoutCents}`,
      "lost 0",
      "won 300",
    ]);
    // These columns are promised.
    expect(rows[1]).toEqual({
      id: "single-1",
      customer: "ann",
      key: "first",
      picks: [{ match: "m", market: "Result", pick: "Hm", odds: 2 }],
      stake_cents: "1000",
      status: "void",
      payout_cents: "1000",
      placed_at: new Date(app.time.now),
    });
    expect(rows[4]!["picks"]).toEqual([
      { question: question.id, market: "Who's \\ \ufffd late?", pick: "Dan", odds: null },
    ]);
    const join = /```sql\n(select.*?)```/s.exec(README)![1]!;
    expect(await app.sql(join)).toContainEqual({ id: "ann", coins: "1400", profit: "400" });
  });

  test("it begins only with a new book, and a refused opening changes nothing", async () => {
    const { url } = await newDatabase();
    await sql(url, USERS);
    const pool = DRIVERS[0].newPool(url);
    const from = await openBookmaker().save();
    for (const options of [
      { from },
      { playMoney: true },
      { welcomeCents: 5 },
      { shared: false },
      { version: 7 },
    ])
      await expect(open(pool, WALLET, options)).rejects.toThrow("does not work in a book with a wallet");
    const plain = await open(pool);
    await expect(open(pool, WALLET)).rejects.toThrow("has a book without a wallet");
    await plain.deposit({ customer: "ann", amountCents: 5 });
    expect(await sql(url, "select tablename from pg_tables where schemaname = 'quorumbook'")).toEqual([
      { tablename: "book" },
    ]);
  });

  test("its first commit locks out the writes of instances without it", async () => {
    const { url } = await newDatabase();
    await sql(url, USERS);
    const pool = DRIVERS[0].newPool(url, { max: 1 });
    await Promise.all([open(pool, WALLET), open(pool, WALLET)]);
    const warnings = collectWarnings();
    const { read, append, replace, lock } = await postgresStorage(pool, {
      schema: "quorumbook",
      wallet: WALLET,
    });
    const copied = await openStoredBookmaker({ storage: { read, append, replace, lock }, shared: true });
    for (const [other, error] of [
      [await open(pool), { code: "wallet_failed", message: expect.stringContaining('the option "wallet"') }],
      [copied, { message: expect.stringContaining("this_book_needs_its_wallet") }],
    ] as const) {
      await expect(other.deposit({ customer: "ann", amountCents: 5 })).rejects.toMatchObject(error);
      expect(await other.matches()).toEqual([]);
    }
    expect(warnings).toEqual([expect.stringContaining("has a wallet")]);
    const unshared = await open(pool, undefined, { shared: false });
    expect(await codeOf(unshared.deposit({ customer: "ann", amountCents: 5 }))).toBe("wallet_failed");
    await sql(url, /`(alter table \S+ drop constraint \w+)`/.exec(README)![1]!);
    await copied.deposit({ customer: "ann", amountCents: 5 });
  });

  test("a missing table, or one from another time, stops all writes and no read", async () => {
    const app = await newApp();
    for (const table of ["book_bets", "book_owed", "book_wallet"]) {
      await app.sql(`alter table quorumbook.${table} rename to away`);
      const book = await open(app.pool, WALLET);
      const calls = [app.bet("ann", 5), app.win(), app.book.matches(), book.callOff({ match: "m" })];
      expect(await Promise.all(calls.map(codeOf))).toEqual([
        "wallet_failed",
        "wallet_failed",
        "accepted",
        "wallet_failed",
      ]);
      await app.sql(`alter table quorumbook.away rename to ${table}`);
    }
    await app.sql("create table older as table quorumbook.book_wallet");
    await app.bet("ann", 100);
    await app.sql("update quorumbook.book_wallet set cursor = (select cursor from older)");
    await expect(app.win()).rejects.toThrow("from different times");
    await app.sql("truncate quorumbook.book");
    await expect(open(app.pool, WALLET)).rejects.toMatchObject({
      code: "storage_unreadable",
      message: expect.stringContaining("left from a lost book"),
    });
    await app.sql("drop table quorumbook.book");
    await expect(open(app.pool, WALLET)).rejects.toThrow(
      "If the book is lost, restore the database from a backup. If",
    );
    expect(await app.coins()).toMatchObject({ ann: 900 });
    await forgetLostBook(app.pool);
    expect(await (await open(app.pool, WALLET)).matches()).toEqual([]);
  });

  test("the README's move takes the wallet's tables along, and half of it loses nothing", async () => {
    const { url } = await newDatabase();
    await sql(url, USERS);
    const pool = DRIVERS[0].newPool(url);
    const before = await openStoredBookmaker({
      storage: await postgresStorage(pool, { schema: "public", wallet: WALLET }),
    });
    const match = await before.offerMatch({ home: "A", away: "B", odds: ODDS });
    await before.bet({ customer: "ann", match, pick: "home", stakeCents: 100 });
    const [ofBook, ofWallet] = README.match(/(?<=```sql\n)[^`]*set schema[^`]*/g)!;
    await sql(url, ofBook);
    const book = await open(pool, WALLET);
    const settle = () => book.settle({ match, score: [1, 0] });
    await expect(settle()).rejects.toThrow(/Check that quorumbook\.book_bets.*Only if one is lost, restore/);
    await sql(url, ofWallet!);
    await settle();
    expect(await sql(url, "select coins::int from users where id = 'ann'")).toEqual([{ coins: 1100 }]);
  });

  test("a dump of the whole database restores exactly", async () => {
    const app = await newApp();
    await app.bet("ann", 100, { key: "k" });
    await app.sql("create database restored");
    const url = urlOf(app.port, "restored");
    const dump = execFileSync(programOf("pg_dump"), [app.url]);
    execFileSync(programOf("psql"), ["-q", "-v", "ON_ERROR_STOP=1", url], { input: dump });
    const pool = DRIVERS[0].newPool(url);
    const book = await open(pool, WALLET);
    await book.bet({ customer: "ann", match: "m", pick: "home", stakeCents: 100, key: "k" });
    await expect(sql(url, "insert into quorumbook.book values (999, '')")).rejects.toThrow(
      "this_book_needs_its_wallet",
    );
    await book.settle({ match: "m", score: [1, 0] });
    expect(await sql(url, "select coins::int from users where id = 'ann'")).toEqual([{ coins: 1100 }]);
  });

  test("a deferred trigger that fails or hangs stops only its customer, and keeps the connection", async () => {
    const app = await newApp({
      setUp: `create function refuse() returns trigger language plpgsql as
        $$ begin if new.id = 'cy' then perform pg_sleep(60); end if; raise 'banned'; end $$;
        create constraint trigger refuse after update on users initially deferred for each row
        when (new.id <> 'ann' and new.coins > old.coins) execute function refuse()`,
    });
    const backend = async () => (await app.pool.query("select pg_backend_pid()")).rows;
    const before = await backend();
    for (const customer of ["ann", "bob", "cy"]) await app.bet(customer, 100);
    await app.win();
    expect([await app.coins(), await app.owed()]).toEqual([
      { ann: 1100, bob: 900, cy: 900 },
      { bob: 200, cy: 200 },
    ]);
    expect([await backend(), app.reloads()]).toEqual([before, 0]);
    expect((await app.pool.query("select from pg_prepared_statements")).rows).toEqual([]);
  });

  test("locked rows cost one full wait, which is below deadlock_timeout", async () => {
    const app = await newApp({ setUp: "alter database postgres set deadlock_timeout = '300ms'" });
    await app.bet("ann", 100);
    await addBettors(app, 100);
    await app.sql("update users set coins = 10 where id like 'u%'");
    const release = await holdRows(app.url, "id like 'u%'");
    const client = await app.pool.connect();
    const queries = vi.spyOn(client, "query");
    client.release();
    const waits = () =>
      queries.mock.calls.flatMap(([text]) => /lock_timeout = (\d+);/.exec(text)?.[1] ?? []).map(Number);
    const codes = await Promise.all(
      ["bob", "u1", "u2", "cy"].map((customer) => codeOf(app.bet(customer, 5))),
    );
    expect(codes).toEqual(["accepted", "storage_busy", "storage_busy", "accepted"]);
    queries.mockClear();
    await app.win();
    // Ten short waits follow, and a few messages meet no locked row.
    expect(waits().filter((ms) => ms > 20)).toEqual([150]);
    expect(waits().filter((ms) => ms === 20).length).toBeLessThan(20);
    expect(Object.keys(await app.owed())).toEqual(expect.arrayContaining(["u0", "u99"]));
    await release();
    expect(await payOwed(app.storage)).toMatchObject({ left: 0 });
    expect(await app.coins()).toMatchObject({ ann: 1100, u0: 30, u99: 30 });
  });

  test("a table that does not fit is refused before anything is created", async () => {
    const { url } = await newDatabase();
    await sql(
      url,
      `${USERS}; alter table users add gold real; create view sums as select id, sum(coins) as coins from users group by id`,
    );
    const pool = DRIVERS[1].newPool(url);
    for (const [mistake, words] of [
      [
        { take: "update users" },
        'takes no statements. Name your table and its columns instead: { table: "users"',
      ],
      [{ table: "nobody" }, "names no table"],
      [{ table: "users; drop table users" }, "names no table"],
      [{ id: "name" }, "which has id, coins, gold"],
      [{ coins: "gold" }, "gold is real"],
      [{ table: "sums" }, "cannot be changed"],
    ] as const)
      await expect(open(pool, { ...WALLET, ...mistake })).rejects.toThrow(words);
    expect(await sql(url, "select from pg_namespace where nspname = 'quorumbook'")).toEqual([]);
  });

  test("an id of several rows changes nothing, and a null counts as no row", async () => {
    const app = await newApp({
      setUp: `alter table users drop constraint users_pkey, alter coins drop not null;
        insert into users values ('cy', 1000), ('dan', null)`,
    });
    const codes = await Promise.all(["cy", "dan", "bob"].map((customer) => codeOf(app.bet(customer, 5))));
    expect(codes).toEqual(["wallet_failed", "insufficient_balance", "accepted"]);
    await app.sql("update users set coins = null where id = 'bob'");
    for (let times = 0; times < 2; times++)
      expect((await app.win()).owed).toEqual([{ customer: "bob", cents: 10 }]);
    expect(await app.sql("select sum(coins)::int from users")).toEqual([{ sum: 3000 }]);
  });

  test("the manual's view and trigger work, also after another tenant has used the connection", async () => {
    const app = await newApp({
      setUp: `create table members (guild int, member int, coins int); insert into members values (1, 2, 50);
        create table ledger (user_id text, cents int); ${advice("create view")}; ${advice("create trigger")};
        create table "User" ("userId" uuid, "Coins" numeric(9, 2));
        create schema other; create table other.users as table users; create table other.ledger (like ledger)`,
    });
    await postgresStorage(app.pool, {
      table: "third",
      wallet: { table: "User", id: "userId", coins: "Coins" },
    });
    const wallet = { ...WALLET, table: "member_coins" };
    const second = await openStoredBookmaker({
      storage: await postgresStorage(app.pool, { table: "second", wallet }),
    });
    const match = await second.offerMatch({ home: "A", away: "B", odds: ODDS });
    await app.pool.query("set search_path = other");
    await Promise.all([
      second.bet({ customer: "1/2", match, pick: "home", stakeCents: 50 }),
      app.bet("ann", 100),
    ]);
    await Promise.all([second.settle({ match, score: [1, 0] }), app.win()]);
    expect([await app.sql("select coins from members"), await app.sql("select cents from ledger")]).toEqual([
      [{ coins: 100 }],
      [{ cents: -100 }, { cents: 200 }],
    ]);
    expect(await app.coins()).toMatchObject({ ann: 1100 });
  });

  test("a read pays what a locked row has held up, and leaves no lock", async () => {
    const app = await newApp();
    await Promise.all([app.bet("ann", 100), app.bet("bob", 100), app.book.matches()]);
    const release = await holdRows(app.url, "id = 'ann'");
    expect((await app.win()).owed).toEqual([{ customer: "ann", cents: 200 }]);
    await release();
    await app.book.matches();
    expect(await app.sql("select from pg_locks where locktype = 'advisory'")).toEqual([]);
    expect([await app.coins(), await app.owed()]).toEqual([{ ann: 1100, bob: 1100, cy: 1000 }, {}]);
  });

  test("a bet keeps the spelling of its id, but a new one must spell it as the table does", async () => {
    const { url } = await newDatabase();
    await sql(
      url,
      "create table users (id bigint primary key, coins int not null); insert into users values (7, 1000)",
    );
    const pool = DRIVERS[0].newPool(url);
    // The statements of the previous release took any spelling, as a text column does.
    await sql(url, "create view spelled as select lpad(id::text, 3, '0') as id, coins from users");
    const before = await open(pool, { ...WALLET, table: "spelled" }, { version: 8 });
    const match = await before.offerMatch({ home: "A", away: "B", odds: ODDS });
    const order = { customer: "007", match, pick: "home", stakeCents: 100, key: "k" };
    const { id } = await before.bet(order);
    const book = await open(pool, WALLET);
    expect((await book.bet(order)).id).toBe(id);
    await expect(book.bet({ ...order, key: "new" })).rejects.toThrow('table spells it: "7"');
    await book.settle({ match, score: [1, 0] });
    expect(await sql(url, "select coins from users")).toEqual([{ coins: 1100 }]);
  });

  test("a name stays text, and one that PostgreSQL cannot store fails alone", async () => {
    const app = await newApp({ setUp: String.raw`insert into users values ('o''x\ $1 😀', 10)` });
    const names = [String.raw`o'x\ $1 😀`, "a\0", "\ud800", "ann"];
    const codes = await Promise.all(names.map((name) => codeOf(app.bet(name, 5))));
    expect(codes).toEqual(["accepted", "RangeError", "RangeError", "accepted"]);
    await app.win();
    expect(await app.coins()).toMatchObject({ [names[0]!]: 15 });
  });

  test("a transaction keeps fewer than 64 savepoints", async () => {
    const app = await newApp();
    const mostInOneCommit = async () => {
      // The rows of each kept savepoint have a transaction id of their own.
      const [row] = await app.sql(
        "select max(count)::int from (select count(distinct xmin::text) from users where id like 'u%' group by at) as commits",
      );
      return row!["max"] as number;
    };
    await app.sql(`alter table users add at timestamptz;
      create function stamp() returns trigger language plpgsql as $$ begin new.at = now(); return new; end $$;
      create trigger stamp before update on users for each row execute function stamp()`);
    await addBettors(app, 1000);
    expect(await mostInOneCommit()).toBe(50);
    await app.sql("alter table users add check (id not like 'u%7' or coins = 0)");
    await app.win();
    await app.sql("delete from users where coins = 0");
    expect(await mostInOneCommit()).toBeLessThanOrEqual(10);
  });

  test("when add fails for all of 10 000 winners, the other instance keeps betting, and all are paid later", async () => {
    const app = await newApp();
    await app.offer("n");
    await addBettors(app, 10_000);
    const other: StoredBookmaker = await open(DRIVERS[0].newPool(app.url), WALLET);
    await app.sql("alter table users add constraint broken check (id not like 'u%' or coins = 0)");
    const bet = () => other.bet({ customer: "ann", match: "n", pick: "away", stakeCents: 2 });
    const settling = app.win();
    const hasLock = async () =>
      (await app.sql("select from pg_locks where locktype = 'advisory'")).length > 0;
    await waitFor("the settlement has the lock", hasLock);
    for (let count = 0; count < 20; count++) await bet();
    await settling;
    expect(await app.sql("select count(*)::int, sum(cents)::int from quorumbook.book_owed")).toEqual([
      { count: 10_000, sum: 200_000 },
    ]);
    await app.sql("alter table users drop constraint broken");
    expect(await payOwed(app.storage)).toEqual({ paid: 10_000, left: 0 });
    expect(
      await app.sql("select coins::int, count(*)::int from users where id like 'u%' group by 1"),
    ).toEqual([{ coins: 20, count: 10_000 }]);
  });

  test("a slow add fails no settlement, and payOwed pays all that did not get their turn", async () => {
    const app = await newApp();
    await addBettors(app, 500);
    const slow = (seconds: number) =>
      app.sql(`create or replace function slow() returns trigger language plpgsql
        as 'begin perform pg_sleep(${seconds}); return new; end';
        create or replace trigger slow before update on users for each row execute function slow()`);
    // Together, these statements outlast the longest silence that a connection survives.
    await slow(0.04);
    await app.sql("delete from users where id = 'u0'");
    await app.win();
    expect(Object.keys(await app.owed()).length).toBeLessThan(500);
    await slow(0.01);
    expect(await payOwed(app.storage)).toMatchObject({ left: 1 });
    expect(
      await app.sql("select coins::int, count(*)::int from users where id like 'u%' group by 1"),
    ).toEqual([{ coins: 20, count: 499 }]);
    expect([await app.owed(), app.reloads()]).toEqual([{ u0: 20 }, 0]);
  });

  test("slow stakes keep the connection, and those that do not get their turn are refused as busy", async () => {
    const app = await newApp({
      setUp: `create function slow() returns trigger language plpgsql as 'begin perform pg_sleep(0.35); return new; end';
        create trigger slow before update on users for each row execute function slow()`,
    });
    const backend = async () => (await app.pool.query("select pg_backend_pid()")).rows;
    const before = await backend();
    const burst = () => Promise.all(Array.from({ length: 50 }, () => codeOf(app.bet("ann", 10))));
    const codes = [...(await burst()), ...(await burst())];
    expect(new Set(codes)).toEqual(new Set(["accepted", "storage_busy"]));
    const left = 1000 - 10 * codes.filter((code) => code === "accepted").length;
    expect([await app.coins(), await backend()]).toEqual([{ ann: left, bob: 1000, cy: 1000 }, before]);
  });

  test("an owed amount is reported, backs off, and is paid once by a later write or by payOwed", async () => {
    const app = await newApp();
    for (const customer of ["ann", "bob", "cy"]) await app.bet(customer, 100);
    await app.sql("delete from users where id <> 'ann'");
    await app.win();
    expect(app.warnings).toEqual([
      expect.stringMatching(/2 of the customers.*quorumbook\.book_owed.*payOwed/),
    ]);
    expect(await payOwed(app.storage)).toEqual({ paid: 0, left: 2 });
    expect(
      await app.sql(
        "select reason, attempts, retry_at > since + '1 s' as later from quorumbook.book_owed limit 1",
      ),
    ).toEqual([{ reason: expect.stringContaining("the row is missing"), attempts: 2, later: true }]);
    await app.sql(`insert into users values ('bob', 0), ('cy', 0);
      update quorumbook.book_owed set retry_at = now() + case customer when 'bob' then interval '0' else '1 h' end`);
    await app.offer("n");
    expect(await app.owed()).toEqual({ cy: 200 });
    expect(await Promise.all([payOwed(app.storage), payOwed(app.storage)])).toContainEqual({
      paid: 1,
      left: 0,
    });
    expect(await app.coins()).toEqual({ ann: 1100, bob: 200, cy: 200 });
  });

  test("a debt stops new bets until the coins cover it, or a payout does", async () => {
    const app = await newApp();
    await Promise.all([app.offer("n"), app.bet("ann", 1000), app.bet("bob", 1000)]);
    await app.win();
    await app.sql("update users set coins = 300");
    await app.book.settle({ match: "m", score: [0, 1], reason: "wrong" });
    expect([await app.coins(), await app.owed()]).toEqual([
      { ann: 0, bob: 0, cy: 300 },
      { ann: -1700, bob: -1700 },
    ]);
    await expect(app.bet("ann", 100, { match: "n" })).rejects.toMatchObject({
      code: "insufficient_balance",
      message: expect.stringContaining("debt"),
    });
    await app.sql("update users set coins = 1800 where id = 'ann'");
    await app.bet("ann", 100, { match: "n" });
    expect(await app.owed()).toEqual({ bob: -1700 });
    await app.book.settle({ match: "m", score: [2, 0], reason: "right" });
    expect([await app.coins(), await app.owed()]).toEqual([{ ann: 2000, bob: 300, cy: 300 }, {}]);
  });

  test("the errors of take say whether a retry helps", async () => {
    const app = await newApp({
      setUp:
        "drop table users; create table users (id bigint primary key, coins int); insert into users values (7, 10)",
    });
    const refusal = await app.bet("7", 11).catch((error: unknown) => error);
    expect(refusal).toMatchObject({ message: expect.not.stringContaining("deposit") });
    expect(refusal).toHaveProperty("rejection", { code: "insufficient_balance" });
    expect(await Promise.all(["7", "x"].map((name) => codeOf(app.bet(name, 5))))).toEqual([
      "accepted",
      "RangeError",
    ]);
    await app.sql("alter table users rename coins to gold");
    await expect(app.bet("7", 5)).rejects.toThrow(WalletError);
    await app.sql("alter table users rename gold to coins");
    await app.bet("7", 5);
    expect([await app.coins(), app.reloads()]).toEqual([{ 7: 0 }, 0]);
  });

  test("no balance of the book is shown or moved", async () => {
    const { book, bet, win } = await newApp();
    const events: BookmakerEvent[] = [];
    book.subscribe((event) => events.push(event));
    const order = { customer: "ann", amountCents: 5 };
    const sale = { type: "cashOut", actor: "ann", betId: 1, price: 1, accept: "better" };
    await bet("ann", 100);
    const sold: object = await book.apply(sale as never);
    const { rejection } = (await bet("ann", 5000).catch((error: unknown) => error)) as Refusal;
    expect(JSON.stringify([sold, rejection])).not.toContain('"balance"');
    await bet("bob", 100);
    await win();
    for (const call of [
      () => book.deposit(order),
      () => book.withdraw(order),
      () => book.credit(order),
      () => book.claimAllowance({ customer: "ann" }),
      () => book.startSeason({ season: 2 }),
      () => book.account("ann"),
      () => book.history("ann"),
      () => book.save(),
      async () => (await book.house()).customersCents,
      async () => Reflect.get(sold, "balance"),
      async () => Reflect.get(rejection, "balance"),
      () => book.query((core) => core.totals()),
      () => book.apply({ type: "setRules", actor: "system", payments: "none", reason: "a test" } as never),
      () => book.apply({ type: "setLimits", actor: "ann", limits: { deposit: { day: 5 } } } as never),
    ])
      await expect(call()).rejects.toThrow(/does not work in a book with a wallet\. .* instead/);
    expect(Object.keys(await book.house())).toEqual(["freeCents", "tiedUpCents"]);
    expect(new Set(events.map(({ type }) => type))).toEqual(new Set(["odds", "bet", "result"]));
    const { items } = await book.changes();
    expect(items.filter((item) => "balanceCents" in item)).toEqual([]);
    expect(items.flatMap(({ type, amountCents }) => (amountCents ? [type] : []))).toEqual([
      "betPlaced",
      "betCashedOut",
      "betPlaced",
      "betSettled",
    ]);
  });

  test("a read-only database refuses a bet before its debit, and reloads nothing", async () => {
    const app = await newApp();
    await app.pool.query("set default_transaction_read_only = on");
    expect(await codeOf(payOwed(app.storage))).toBe("storage_busy");
    await app.pool.query("set default_transaction_read_only = on");
    await expect(app.bet("ann", 5)).rejects.toThrow("The write did not happen");
    await app.bet("ann", 5);
    expect([await app.coins(), app.reloads()]).toEqual([{ ann: 995, bob: 1000, cy: 1000 }, 0]);
  });

  test("neither a bet, its retry nor payOwed is acknowledged before the standby has it", async () => {
    const app = await newApp({ max: 2 });
    const setStandby = async (names: string) => {
      await app.sql(`alter system set synchronous_standby_names = '${names}'`);
      await app.sql("select pg_reload_conf()");
      await waitFor(
        async () =>
          (await app.sql("show synchronous_standby_names"))[0]!["synchronous_standby_names"] === names,
      );
    };
    const cancelled = async (call: Promise<unknown>) => {
      let code: string | undefined;
      void codeOf(call).then((outcome) => (code = outcome));
      const cancel = "select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'";
      return await waitFor(async () => (await app.sql(cancel)) && code);
    };
    await setStandby("absent");
    // The server's processes learn of the setting one after another.
    await waitFor(async () => (await cancelled(payOwed(app.storage))) === "write_failed");
    const bet = (book: StoredBookmaker) =>
      book.bet({ customer: "ann", match: "m", pick: "home", stakeCents: 100, key: "k" });
    expect(await cancelled(bet(app.book))).toBe("write_failed");
    expect(await cancelled(bet(await open(app.pool, WALLET)))).toBe("write_failed");
    await setStandby("");
    expect([(await bet(app.book)).id, await app.coins()]).toEqual([
      "single-1",
      { ann: 900, bob: 1000, cy: 1000 },
    ]);
  });
});
