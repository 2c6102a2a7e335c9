// The storage that 0.9.0 gave its users to copy, unchanged. Their tables must open, and their instances run next to new ones.
import type pg from "pg";
import type { BookStorage } from "quorumbook/betting-core";

/** The time-outs keep an instance that hangs from holding up the others. */
const BEGIN_LOCKED = `begin isolation level read committed;
  set local lock_timeout = '20s';
  set local idle_in_transaction_session_timeout = '15s';
  select pg_advisory_xact_lock(hashtext('book'))`;

export async function postgresStorage(database: pg.Client): Promise<BookStorage> {
  async function lock(work: () => Promise<unknown>): Promise<void> {
    try {
      await database.query(BEGIN_LOCKED);
      await work();
    } catch (error) {
      await database.query("rollback");
      throw error;
    }
    await database.query("commit");
  }
  await lock(() =>
    database.query("create table if not exists book (number bigint primary key, bytes bytea not null)"),
  );
  return {
    lock,
    async read(after = 0) {
      // pg reads bytes as one string of hex digits, and older releases wrote records that are too long for a string.
      const { rows } = await database.query<{ number: string; slice: Buffer }>(
        `select number, substring(bytes from start for $1::int) as slice
         from book, generate_series(1, length(bytes), $1::int) as start
         where number > $2 order by number, start`,
        [64 << 20, after],
      );
      return Array.from(
        Map.groupBy(rows, ({ number }) => Number(number)),
        ([number, slices]) => ({
          number,
          bytes: Buffer.concat(slices.map(({ slice }) => slice)),
        }),
      );
    },
    async append(number, bytes) {
      // Locking the record before it keeps a snapshot from deleting a rival with this number while the statement runs.
      const { rowCount } = await database.query(
        `insert into book select $1::bigint, $2 where $1 = (select coalesce(max(number), 0) + 1 from book)
           and ($1 = 1 or exists (select from book where number = $1 - 1 for key share))
         on conflict do nothing`,
        [number, bytes],
      );
      return rowCount === 1;
    },
    replace: (number, bytes) =>
      database.query(
        "with older as (delete from book where number < $1) update book set bytes = $2 where number = $1",
        [number, bytes],
      ),
  };
}
