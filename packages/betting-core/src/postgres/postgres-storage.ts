// Keeps a book in one table of PostgreSQL, which several instances can share.

import { AsyncLocalStorage } from "node:async_hooks";
import { type BookStorage, BookStorageError } from "../bookmaker/storage/book-storage.ts";
import { wrong } from "../kernel/base/arguments.ts";
import { type BookTable, openTable } from "./book-table.ts";
import { type Connection, withConnection } from "./connection.ts";
import { lockedTransaction, SET_TIMEOUTS } from "./locked-transaction.ts";
import { checkPool, handleLostConnections, type PostgresPool, type QueryResult } from "./postgres-pool.ts";

import * as read from "../bookmaker/readers.ts";

/** The second argument of `postgresStorage`. */
export interface PostgresStorageOptions {
  /** The book's table, such as `"league_book"` or `"betting.book"`. Each table has its own lock. The default is `"book"`. */
  readonly table?: string | undefined;
}

/** `pg` reads bytes as one string of hex digits, and releases before 0.7.0 wrote records that are too long for a string. */
const SLICE_BYTES = 64 << 20;

/** One call of `lock`. */
interface Hold {
  readonly table: BookTable;
  readonly connection: Connection;
  isWorking: boolean;
  /** What was read right after the lock was granted. It can serve only the first call of the work. */
  prefetched: { readonly after: number | undefined; readonly result: QueryResult } | undefined;
}

/**
 * The locks in whose work the caller runs. A call from elsewhere must not join such a transaction: it would read what is not
 * committed, or have its write rolled back after it has returned.
 */
const holds = new AsyncLocalStorage<readonly Hold[]>();

/**
 * Makes a storage for `openStoredBookmaker` on your app's pool, and creates its table if that is missing. It borrows one
 * connection for each read or transaction, and never repeats a write. It listens for the pool's errors, so that a lost
 * connection does not end the process. Close the book before you end the pool.
 *
 * @param pool a `Pool` of the library `pg`, of any size, which your app may use too
 * @throws TypeError for a `Client` or a wrong option; BookStorageError `storage_unreadable` if the table cannot be opened
 */
export async function postgresStorage(
  pool: PostgresPool,
  options: PostgresStorageOptions = {},
): Promise<Required<BookStorage>> {
  checkPool(pool);
  const { table } = read.object({ table: readTable })(options, "postgresStorage: options");
  handleLostConnections(pool);
  try {
    return storageIn(pool, await openTable(pool, table));
  } catch (cause) {
    throw new BookStorageError("storage_unreadable", `The book's table "${table}" cannot be opened`, cause);
  }
}

function storageIn(pool: PostgresPool, table: BookTable): Required<BookStorage> {
  const { name, key } = table;
  /** The number of the last record that was read or appended. */
  let newest: number | undefined;
  /** The lock whose work makes this call. If its connection was lost, the call fails, and takes no other. */
  const held = (): Hold | undefined =>
    holds.getStore()?.find((hold) => hold.table === table && hold.isWorking);
  const select = (
    after: number,
  ): string => `select number, substring(bytes from start for ${SLICE_BYTES}) as slice
    from ${name}, generate_series(1, length(bytes), ${SLICE_BYTES}) as start
    where number > ${BigInt(after)} order by number, start`;
  /** Outside `lock`, a write is a transaction of its own. */
  const write = (text: string, values: unknown[]): Promise<QueryResult> => {
    const hold = held();
    if (hold === undefined)
      return lockedTransaction(pool, key, (connection) => connection.query(text, values));
    hold.prefetched = undefined;
    return hold.connection.query(text, values);
  };
  const query = (after: number): QueryResult | Promise<QueryResult> => {
    const hold = held();
    if (hold === undefined)
      return withConnection(pool, (connection) => connection.query(`${SET_TIMEOUTS}; ${select(after)}`));
    const { connection, prefetched } = hold;
    hold.prefetched = undefined;
    connection.check();
    return prefetched?.after === after ? prefetched.result : connection.query(select(after));
  };

  return {
    async lock(work) {
      if (held() !== undefined)
        throw new Error("lock was called inside its own work, and would wait for itself");
      // A book begins its work by reading from its newest record on. Sending that with the lock saves one of four round trips.
      const after = newest === undefined ? undefined : newest - 1;
      newest = undefined;
      const run = async (connection: Connection, result: QueryResult): Promise<void> => {
        const hold: Hold = { table, connection, isWorking: true, prefetched: { after, result } };
        const outer = holds.getStore()?.filter(({ isWorking }) => isWorking) ?? [];
        try {
          await holds.run([...outer, hold], work);
        } finally {
          // The timers that a listener has started during the work still see this hold.
          hold.isWorking = false;
          hold.prefetched = undefined;
        }
      };
      await lockedTransaction(pool, key, run, after === undefined ? "" : select(after));
    },

    async read(after = 0) {
      const { rows } = await query(after);
      const records: { number: number; bytes: Uint8Array }[] = [];
      for (const row of rows as readonly { number: string; slice: Uint8Array }[]) {
        const [number, last] = [Number(row.number), records.at(-1)];
        if (last?.number === number) last.bytes = Buffer.concat([last.bytes, row.slice]);
        else records.push({ number, bytes: row.slice });
      }
      newest = records.at(-1)?.number ?? newest;
      return records;
    },

    async append(number, bytes) {
      // The example of 0.9.0 writes without the lock unless its book is shared. Locking the record before this one keeps
      // its snapshot from deleting a rival with this number while the statement runs.
      const { rowCount } = await write(
        `insert into ${name} (number, bytes) select $1::bigint, $2
         where $1 = (select coalesce(max(number), 0) + 1 from ${name})
           and ($1 = 1 or exists (select from ${name} where number = $1 - 1 for key share))
         on conflict do nothing`,
        [number, bytes],
      );
      if (rowCount === 1) newest = number;
      return rowCount === 1;
    },

    async replace(number, bytes) {
      // Without its own record there is no snapshot, so the lower records must stay.
      await write(
        `with own as (update ${name} set bytes = $2 where number = $1 returning number)
         delete from ${name} where number < (select number from own)`,
        [number, bytes],
      );
    },
  };
}

/** PostgreSQL cuts a name after 63 bytes, and folds capitals unless they are quoted. Either could make two names one table. */
function readTable(value: unknown = "book", name: string): string {
  if (typeof value === "string" && /^(?:[a-z_][a-z\d_]{0,62}\.)?[a-z_][a-z\d_]{0,62}$/.test(value))
    return value;
  throw wrong(
    name,
    'a name of up to 63 lower-case letters, digits and underscores, such as "league_book" or "betting.book"',
    value,
  );
}
