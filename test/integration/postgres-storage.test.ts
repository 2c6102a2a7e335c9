// @module-tag slow
// The rules of `postgresStorage`, one at a time, on a real PostgreSQL.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { type BookStorage, checkBookStorage, openStoredBookmaker } from "@quorumbook/betting-core";
import {
  type PostgresPool,
  postgresStorage as storageWith,
  type PostgresStorageOptions,
} from "@quorumbook/betting-core/postgres";
import { waitFor } from "@quorumbook/test-support";
import { Client, type PoolConfig } from "pg";
import { describe, expect, test } from "vitest";
import { collectWarnings } from "../../packages/betting-core/test/bookmaker/logs.ts";
import { DRIVERS } from "./postgres/drivers.ts";
import { newRelay } from "./postgres/relay.ts";
import {
  connect,
  findPgBouncer,
  hasPostgres,
  newDatabase,
  newPgBouncer,
  sql,
  urlOf,
} from "./postgres/servers.ts";
import { postgresStorage as oldStorage } from "./postgres/storage-of-0.9.0.ts";

const BYTES = new Uint8Array(100);
const HOLDER = "select pid from pg_locks where locktype = 'advisory' and granted";

/** In `public`, the tests' SQL and the names of the locks need no schema. */
const postgresStorage = (pool: PostgresPool, options: PostgresStorageOptions = {}) =>
  storageWith(pool, options.table?.includes(".") ? options : { schema: "public", ...options });
const openBook = async (storage: BookStorage | Promise<BookStorage>) =>
  openStoredBookmaker({ storage: await storage, shared: true });
const numbersIn = async (storage: BookStorage) => (await storage.read()).map(({ number }) => number);
/** A few hundred of these make a snapshot due. */
const deposit = (at: number) => ({
  customer: "ann".padEnd(120, "n"),
  amountCents: 1,
  key: `${at}`.padEnd(60, "k"),
});

test("a client, an address or a wrong option is refused with the remedy", async () => {
  const [{ newPool }] = DRIVERS;
  const url = "postgres://ann:secret@127.0.0.1/bets";
  // @ts-expect-error The types refuse a client too.
  await expect(postgresStorage(new Client(url))).rejects.toThrow(/new Pool\(.*not a Client.*max: 1/);
  await expect(postgresStorage(url as never)).rejects.toThrow(/^(?!.*secret).*new Pool\(/);
  await expect(postgresStorage(undefined as never)).rejects.toThrow(/is missing.*new Pool\(/);
  for (const table of ["", "Book", 'a"; drop table b', "a.b.c", "a".repeat(64)])
    await expect(postgresStorage(newPool(url), { table })).rejects.toThrow("options.table must be a name");
  await expect(postgresStorage(newPool(url), { tabel: "a" } as never)).rejects.toThrow('no field "tabel"');
});

test("a database that is down is named, also if its host has several addresses", async () => {
  const refused = new AggregateError([new Error("connect ECONNREFUSED ::1:5432")]);
  await expect(
    postgresStorage({ connect: () => Promise.reject(refused), on: () => undefined }),
  ).rejects.toMatchObject({
    code: "storage_unreadable",
    message: expect.stringContaining("ECONNREFUSED"),
  });
});

const onPostgres = describe.skipIf(!hasPostgres || findPgBouncer() === undefined);

onPostgres.each(DRIVERS)("with the $pg pg", { timeout: 300_000 }, ({ newPool }) => {
  test("it passes checkBookStorage on a pool of one, and behind PgBouncer", async () => {
    const { url, port } = await newDatabase();
    const one = newPool(url, { max: 1 });
    await checkBookStorage(() => postgresStorage(one), { shared: true });
    const bouncer = urlOf(await newPgBouncer(port));
    await checkBookStorage(() => postgresStorage(newPool(bouncer), { table: "order" }), { shared: true });
  });

  test("it shares a table and its lock with the example of 0.9.0", async () => {
    const { url } = await newDatabase();
    const warnings = collectWarnings();
    const old = await oldStorage(await connect(url));
    const storage = await postgresStorage(newPool(url));
    let count = 0;
    const fill = async (...storages: BookStorage[]) => {
      const first = (await numbersIn(old))[0] ?? 1;
      const books = await Promise.all(storages.map(openBook));
      for (const book of books) expect((await book.house()).customersCents).toBe(count);
      while ((await numbersIn(old))[0] === first)
        await Promise.all(
          Array.from({ length: 50 }, (_, at) => books[at % books.length]!.deposit(deposit(count++))),
        );
      await Promise.all(books.map((book) => book.close()));
    };
    await fill(old);
    await fill(storage);
    await fill(old, storage);
    expect((await (await openBook(old)).house()).customersCents).toBe(count);
    expect(warnings).toEqual([]);
    await storage.lock(async () =>
      expect(await sql(url, "select pg_try_advisory_xact_lock(hashtext('book')) as got")).toEqual([
        { got: false },
      ]),
    );
  });

  test("a start needs no lock, another table has its own, and the app's table is left alone", async () => {
    const { url } = await newDatabase();
    const pool = newPool(url);
    await Promise.all([1, 2, 3].map(() => openBook(postgresStorage(pool))));
    await sql(url, "create schema league; create table shelf (title text)");
    await (await connect(url)).query("select pg_advisory_lock(hashtext('book'))");
    const first = await openBook(postgresStorage(pool));
    for (const table of ["second", "league.book"]) {
      const other = await openBook(postgresStorage(pool, { table }));
      expect((await other.deposit(deposit(1))).balanceCents).toBe(1);
    }
    expect(await first.customers()).toEqual([]);
    await expect(postgresStorage(pool, { table: "shelf" })).rejects.toMatchObject({
      code: "storage_unreadable",
      message: expect.stringContaining('the option "table"'),
    });
  });

  test("once the lock's transaction has failed, no call of its work succeeds, and nothing is deleted", async () => {
    const { url } = await newDatabase();
    const storage = await postgresStorage(newPool(url));
    for (const number of [1, 2]) await storage.append(number, BYTES);
    await storage.replace(3, BYTES);
    const outcomes: string[] = [];
    const cut = storage.lock(async () => {
      await storage.append(3, BYTES);
      await sql(url, `select pg_terminate_backend(pid, 60000) from (${HOLDER}) as holder`);
      const calls = [storage.append(3, BYTES), storage.replace(2, BYTES), storage.read()];
      for (const { status } of await Promise.allSettled(calls as Promise<unknown>[])) outcomes.push(status);
    });
    await expect(cut).rejects.toThrow(/terminat/);
    expect(outcomes).toEqual(["rejected", "rejected", "rejected"]);

    const other = await connect(url);
    await other.query("begin; select from book where number = 1 for update");
    const swallowing = storage.lock(async () => {
      await storage.append(3, BYTES);
      await expect(storage.replace(3, BYTES)).rejects.toThrow("lock timeout");
    });
    await expect(swallowing).rejects.toThrow("responded to the commit with ROLLBACK");
    expect(await numbersIn(storage)).toEqual([1, 2]);
  });

  test("the read that travels with the lock sees the previous holder's write, and hides none of its own", async () => {
    const { url } = await newDatabase();
    const [storage, other] = [await postgresStorage(newPool(url)), await postgresStorage(newPool(url))];
    const numbersAfter = async (after: number) => (await storage.read(after)).map(({ number }) => number);
    await storage.append(1, BYTES);
    let waiting: Promise<unknown> | undefined;
    await other.lock(async () => {
      waiting = storage.lock(async () => expect(await numbersAfter(0)).toEqual([1, 2]));
      await waitFor(async () => (await sql(url, "select from pg_locks where not granted")).length > 0);
      await other.append(2, BYTES);
    });
    await waiting;
    await storage.lock(async () => {
      await storage.append(3, BYTES);
      expect(await numbersAfter(1)).toEqual([2, 3]);
    });
  });

  test("a call from outside the lock's work never joins its transaction", async () => {
    const { url } = await newDatabase();
    const storage = await postgresStorage(newPool(url));
    const [appended, fails, ended] = [1, 2, 3].map(() => Promise.withResolvers<void>());
    let late: Promise<boolean> | boolean = false;
    const locked = storage.lock(async () => {
      await storage.append(1, BYTES);
      await expect(storage.lock(async () => undefined)).rejects.toThrow("inside its own work");
      late = ended!.promise.then(() => storage.append(2, BYTES));
      appended!.resolve();
      await fails!.promise;
    });
    await appended!.promise;
    expect(await numbersIn(storage)).toEqual([]);
    const outside = storage.append(1, BYTES);
    fails!.reject(new Error("rolled back"));
    await expect(locked).rejects.toThrow("rolled back");
    expect(await outside).toBe(true);
    ended!.resolve();
    expect(await Promise.resolve(late)).toBe(true);
    expect(await numbersIn(storage)).toEqual([1, 2]);
  });

  test("the app's settings and open transactions do not reach the book, nor the book's settings the app", async () => {
    const { url } = await newDatabase();
    const warnings = collectWarnings();
    const options = "-c synchronous_commit=off -c default_transaction_isolation=serializable";
    const pool = newPool(url, { max: 1, options });
    const book = await openBook(postgresStorage(pool));
    await sql(
      url,
      `create table seen (setting text);
       create function slow() returns trigger language plpgsql as $$ begin
         insert into public.seen values (current_setting('synchronous_commit')); perform pg_sleep(2.5); return new;
       end $$;
       create trigger slow before insert on book for each row execute function slow()`,
    );
    const hasty = await openBook(
      postgresStorage(newPool(url, { statement_timeout: 2000, query_timeout: 2000 })),
    );
    await pool.query("set search_path = nowhere");
    const settings = async () =>
      (await pool.query("select name, setting from pg_settings where name !~ '^plpgsql'")).rows;
    const before = await settings();
    await Promise.all([hasty.deposit(deposit(1)), book.deposit(deposit(2))]);
    expect(await sql(url, "delete from seen returning setting")).toEqual([
      { setting: "on" },
      { setting: "on" },
    ]);
    expect(await settings()).toEqual(before);
    await sql(url, "drop trigger slow on book");

    await pool.query("begin; insert into public.seen values ('half')");
    await expect(book.deposit(deposit(3))).rejects.toMatchObject({ code: "storage_busy" });
    expect((await book.deposit(deposit(3))).balanceCents).toBe(3);
    expect(await sql(url, "select from seen")).toEqual([]);
    expect(warnings).toEqual([expect.stringContaining("without commit or rollback")]);
  });

  // Each case waits out a timeout, so they run side by side, on tables of their own.
  test("every wait ends, and only a lost holder of the lock loses its connection", async () => {
    const { url, port } = await newDatabase();
    const bouncer = await newPgBouncer(port);
    const warnings = collectWarnings();
    await sql(url, "create database other");
    const storageAt = (at: number, table: string, config?: PoolConfig) =>
      postgresStorage(newPool(urlOf(at), config), { table });

    const lostHolder = async (at: number, table: string) => {
      const relay = await newRelay(at);
      const [book, lost] = [
        await openBook(storageAt(at, table, { max: 1 })),
        await storageAt(relay.port, table),
      ];
      // One has the same key in another database, and the other is an open transaction of the app.
      const bystanders = [await connect(urlOf(port, "other")), await connect(urlOf(at))];
      await bystanders[0]!.query(`begin; select pg_advisory_xact_lock(hashtext('${table}'))`);
      await bystanders[1]!.query(`begin; select pg_advisory_xact_lock(1, hashtext('${table}'))`);
      const stalled = relay.at(/update/, "silence within");
      const snapshot = lost.lock(async () => void (await lost.replace(1, new Uint8Array(8 << 20))));
      const failed = expect(snapshot).rejects.toThrow("has not responded for 15 s");
      await stalled;
      expect((await book.deposit(deposit(1))).balanceCents).toBe(1);
      await failed;
      for (const bystander of bystanders) expect((await bystander.query("commit")).command).toBe("COMMIT");
    };
    const workingHolder = async () => {
      const [book, holder] = [await openBook(storageAt(port, "working")), await storageAt(port, "working")];
      let refusal: unknown;
      await Promise.all([
        holder.lock(async () => {
          await waitFor("the other gives up", async () => (await holder.read(1)) && refusal !== undefined);
        }),
        waitFor("the lock is held", async () => {
          const [{ got } = {}] = await sql(
            url,
            "select pg_try_advisory_xact_lock(hashtext('working')) as got",
          );
          return got === false;
        }).then(() => book.deposit(deposit(1)).catch((error: unknown) => (refusal = error))),
      ]);
      expect(refusal).toMatchObject({ code: "storage_busy" });
      expect(await book.customers()).toEqual([]);
    };
    const exhaustedPool = async () => {
      const pool = newPool(url, { max: 1 });
      const book = await openBook(postgresStorage(pool, { table: "exhausted" }));
      const client = await pool.connect();
      await expect(book.deposit(deposit(1))).rejects.toMatchObject({ code: "storage_busy" });
      client.release();
      expect((await book.deposit(deposit(2))).balanceCents).toBe(1);
    };
    // In a process of its own, because nothing else may keep it running.
    const endedPool = async () => {
      const program = `
        import { postgresStorage } from "@quorumbook/betting-core/postgres";
        import { Pool } from "pg";
        const pool = new Pool({ connectionString: "${url}", max: 1 });
        const storage = await postgresStorage(pool, { table: "ended" });
        const client = await pool.connect();
        const reading = storage.read();
        void pool.end();
        client.release();
        console.log(await reading.catch((error) => error.message));`;
      const words = ["--conditions=@quorumbook/source", "--input-type=module", "--eval", program];
      const { stdout } = await promisify(execFile)(process.execPath, words);
      expect(stdout).toBe("the pool has had no connection to give for 15 s\n");
    };
    const lostResponse = async () => {
      const relay = await newRelay(port);
      const book = await openBook(storageAt(relay.port, "silent", { max: 1 }));
      void relay.at(/commit\0/, "silence after");
      await expect(book.deposit(deposit(1))).rejects.toMatchObject({ code: "write_failed" });
      expect((await book.house()).customersCents).toBe(1);
      expect((await book.deposit(deposit(1))).balanceCents).toBe(1);
    };
    const slowLoad = async () => {
      const relay = await newRelay(port);
      const storage = await storageAt(relay.port, "large");
      await storage.append(1, new Uint8Array(8 << 20));
      relay.pauseMs = 1000;
      const reading = numbersIn(storage);
      // That case begins later and waits out the whole timeout, so this load lasts longer than the timeout.
      await lostResponse();
      relay.pauseMs = 0;
      expect(await reading).toEqual([1]);
    };
    // pg_locks shows a negative key differently.
    const [{ negative, positive } = {}] = await sql(
      url,
      `select min(name) filter (where hashtext(name) < 0) as negative, min(name) filter (where hashtext(name) > 0) as positive
       from generate_series(1, 20) as number, concat('book_', number) as name`,
    );
    await Promise.all([
      lostHolder(port, negative as string),
      lostHolder(bouncer, positive as string),
      workingHolder(),
      exhaustedPool(),
      endedPool(),
      slowLoad(),
    ]);
    expect(warnings).toEqual([1, 2].map(() => expect.stringContaining("its connection was terminated")));
  });
});
