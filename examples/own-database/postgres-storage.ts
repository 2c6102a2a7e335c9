// Keeps a book in one table of PostgreSQL.
import type pg from "pg";
import type { BookStorage } from "quorumbook/betting-core";

export async function postgresStorage(database: pg.Client): Promise<BookStorage> {
  await database.query("create table if not exists book (number bigint primary key, bytes bytea not null)");
  return {
    async read() {
      const { rows } = await database.query<{ number: string; bytes: Buffer }>(
        "select number, bytes from book order by number",
      );
      return rows.map(({ number, bytes }) => ({ number: Number(number), bytes }));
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
