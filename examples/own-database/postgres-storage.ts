// Keeps a book in one table of PostgreSQL.
import type pg from "pg";
import type { BookStorage } from "quorumbook/betting-core";

export async function postgresStorage(database: pg.Client): Promise<BookStorage> {
  await database.query("create table if not exists book (number bigint primary key, bytes bytea not null)");
  return {
    async read() {
      // pg reads bytes as one string of hex digits, and older releases wrote records that are too long for a string.
      const { rows } = await database.query<{ number: string; slice: Buffer }>(
        `select number, substring(bytes from start for $1::int) as slice
         from book, generate_series(1, length(bytes), $1::int) as start order by number, start`,
        [64 << 20],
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
      const { rowCount } = await database.query(
        `insert into book select $1::bigint, $2 where $1 = (select coalesce(max(number), 0) + 1 from book)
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
