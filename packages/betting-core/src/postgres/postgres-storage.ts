// Keeps a book in one table of PostgreSQL, which several instances can share.

import { type BookStorage, BookStorageError } from "../bookmaker/storage/book-storage.ts";
import { hasCompleteRecord, type Stored } from "../bookmaker/storage/records.ts";
import { extended } from "../bookmaker/storage/storage-extension.ts";
import { WalletError } from "../bookmaker/wallet/wallet.ts";
import { warn } from "../bookmaker/warn.ts";
import { type BookTable, createTable, findTable, NO_NEW_BOOK } from "./book-table.ts";
import { withConnection } from "./connection.ts";
import { IS_WRITABLE } from "./locked-transaction.ts";
import { examine, renewTrace } from "./lost-book.ts";
import { checkPool, handleLostConnections, type PostgresPool, type QueryResult } from "./postgres-pool.ts";
import { type PostgresStorageOptions, readOptions, type TableOptions } from "./storage-options.ts";
import { type Hold, TableAccess } from "./table-access.ts";
import { leaveTrace } from "./trace.ts";
import { type CoinStatements, coinStatementsOf } from "./wallet/coin-statements.ts";
import { PostgresWallet } from "./wallet/postgres-wallet.ts";
import { PASS_GUARD } from "./wallet/wallet-tables.ts";

/** Bytes arrive as one string of hex digits, and releases before 0.7.0 wrote records that are too long for a string. */
const SLICE_BYTES = 64 << 20;

/**
 * Makes a storage for `openStoredBookmaker` on your app's pool, and creates its table if that is missing. It borrows one
 * connection for each read or transaction, and never repeats a write. It listens for the pool's errors, so that a lost
 * connection does not end the process. Close the book before you end the pool.
 *
 * @param pool a `Pool` of the library `pg` 8.13 or later, of any size, which your app may use too
 * @throws TypeError for a `Client` or a wrong option; BookStorageError `storage_unreadable` if the table cannot be opened;
 * WalletError if the table of the `wallet` does not fit
 */
export async function postgresStorage(
  pool: PostgresPool,
  options: PostgresStorageOptions = {},
): Promise<Required<BookStorage>> {
  checkPool(pool);
  const given = readOptions(options);
  handleLostConnections(pool);
  try {
    const { wallet } = given;
    const statements =
      wallet && (await withConnection(pool, (connection) => coinStatementsOf(connection, wallet)));
    const table = await withConnection(pool, (connection) => findTable(connection, given));
    if (!table.exists && given.mustExist) throw new Error(`it does not exist, ${NO_NEW_BOOK}`);
    // An empty table would be in the way of the lost book's restore.
    const isLost = !table.exists && (await examine(pool, table, wallet !== undefined)).loss !== undefined;
    if (!table.exists && !isLost) await createTable(pool, table, given);
    if (table.isGuarded && wallet === undefined)
      warn(
        `The book in ${table.name} has a wallet. Without the option "wallet", this instance cannot write, and its balances mean nothing.`,
      );
    return storageIn(pool, { ...table, exists: !isLost }, given, statements);
  } catch (cause) {
    if (cause instanceof WalletError) throw cause;
    const message = `The book's table "${given.path}" cannot be opened`;
    throw new BookStorageError("storage_unreadable", message, cause);
  }
}

function storageIn(
  pool: PostgresPool,
  table: BookTable,
  options: TableOptions,
  statements: CoinStatements | undefined,
): Required<BookStorage> {
  const { name } = table;
  let isCreated = table.exists;
  /** The empty table came with a copy of a schema, and no book has begun in it yet. */
  let isCopy = false;
  const access = new TableAccess(pool, table);
  const wallet = statements && new PostgresWallet(access, name, statements);
  /** The number of the last record that was read or appended. */
  let newest: number | undefined;
  /** The transaction that has left the trace, or found it. */
  let traced: Hold | undefined;
  /** What was read right after the lock was granted. It can serve only the first call of that lock's work. */
  let prefetched:
    | { readonly hold: Hold; readonly after: number | undefined; readonly result: QueryResult }
    | undefined;

  // The bytes come as text, because the app may have given `pg` its own parser for `bytea`.
  const select = (after: number, condition = "true"): string => `
    select number, encode(substring(bytes from start for ${SLICE_BYTES}), 'hex') as slice
    from ${name}, generate_series(1, length(bytes), ${SLICE_BYTES}) as start
    where number > ${BigInt(after)} and ${condition} order by number, start`;
  const query = (after: number): QueryResult | Promise<QueryResult> => {
    const hold = access.held();
    if (hold === undefined) return access.read(select(after));
    const early = prefetched;
    prefetched = undefined;
    hold.connection.check();
    return early?.hold === hold && early.after === after
      ? early.result
      : hold.connection.query(select(after));
  };
  /** The guard would refuse the write too, but as a failure whose outcome is unknown, which invites retries and costs a reload. */
  const checkGuard = (): void => {
    if (table.isGuarded && wallet === undefined)
      throw new WalletError(
        `The book in ${name} has a wallet, so nothing was written. Give postgresStorage the option "wallet", as the other instances do.`,
      );
  };
  /** Outside `lock`, a write is a transaction of its own. @returns whether it has changed a row */
  const write = (number: number, text: string, bytes: Uint8Array): Promise<boolean> => {
    checkGuard();
    const run = async (hold: Hold): Promise<boolean> => {
      prefetched = undefined;
      // A wallet's guard is otherwise added after the first record, but a copied table has it already.
      if (isCopy && number === 1) await hold.connection.query(PASS_GUARD);
      const { rowCount } = await (wallet?.write(hold, text, number, bytes) ??
        hold.connection.query(text, [number, bytes]));
      const hasChanged = rowCount !== 0;
      if (hasChanged) hold.firstWritten ??= number;
      if (hasChanged && (traced === undefined || traced.hasFailed))
        await leaveTrace((traced = hold).connection, table);
      return hasChanged;
    };
    const hold = access.held();
    return hold === undefined ? access.lock(run) : run(hold);
  };

  const storage: Required<BookStorage> = {
    async lock(work) {
      checkGuard();
      // A book begins its work by reading from its newest record on. Sending that with the lock saves one of four round trips.
      const after = newest === undefined ? undefined : newest - 1;
      newest = undefined;
      const run = async (hold: Hold, results: readonly QueryResult[]): Promise<void> => {
        prefetched = { hold, after, result: results.at(-1)! };
        await work().finally(() => (prefetched = undefined));
      };
      await (wallet ?? access).lock(run, after === undefined ? "" : select(after, IS_WRITABLE));
    },

    async read(after = 0) {
      const records = recordsOf(await query(after));
      if (options.mustExist && after === 0 && !hasCompleteRecord(records))
        throw new Error(`the table ${name} holds no book, ${NO_NEW_BOOK}`);
      // The guard is committed with the first record. It would refuse a new book, but as a write whose outcome is unknown.
      if (table.isGuarded && after === 0 && records.length === 0 && !isCopy)
        throw new Error(
          `the table ${name} had a book with a wallet, and is empty. Restore the whole database from one backup`,
        );
      isCopy &&= records.length === 0;
      newest = records.at(-1)?.number ?? newest;
      return records;
    },

    async append(number, bytes) {
      // The example of 0.9.0 writes without the lock unless its book is shared. Locking the record before this one keeps
      // its snapshot from deleting a rival with this number while the statement runs.
      const isStored = await write(
        number,
        `insert into ${name} (number, bytes) select $1::bigint, $2
         where $1 = (select coalesce(max(number), 0) + 1 from ${name})
           and ($1 = 1 or exists (select from ${name} where number = $1 - 1 for key share))
         on conflict do nothing`,
        bytes,
      );
      if (isStored) newest = number;
      return isStored;
    },

    async replace(number, bytes) {
      // Without its own record there is no snapshot, so the lower records must stay.
      await write(
        number,
        `with own as (update ${name} set bytes = $2 where number = $1 returning number)
         delete from ${name} where number < (select number from own)`,
        bytes,
      );
    },
  };
  const prepare = async (hasBackup: boolean): Promise<void> => {
    const found = await examine(pool, table, wallet !== undefined);
    if (found.loss !== undefined && !options.mustExist && !hasBackup) throw new Error(found.loss);
    if (found.needsTrace) await renewTrace(pool, table);
    isCopy = found.isCopy === true;
    traced = undefined;
    if (!isCreated) await createTable(pool, table, options);
    isCreated = true;
  };
  return extended(storage, {
    prepare,
    time: () => access.held()?.time(),
    confirm: () => access.confirm(),
    wallet,
  });
}

function recordsOf({ rows }: QueryResult): Stored {
  const records: { number: number; bytes: Uint8Array }[] = [];
  for (const row of rows as readonly { number: string; slice: string }[]) {
    const [number, bytes, last] = [Number(row.number), Buffer.from(row.slice, "hex"), records.at(-1)];
    if (last?.number === number) last.bytes = Buffer.concat([last.bytes, bytes]);
    else records.push({ number, bytes });
  }
  return records;
}
