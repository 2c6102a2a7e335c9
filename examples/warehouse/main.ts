// Keeps a PostgreSQL database in step with a book, and says on which customers the house has won most.
//   QUORUMBOOK_KEY=qbk_… WAREHOUSE_URL=postgres://localhost/book node examples/warehouse/main.ts [--once]
// It may be killed at any moment. Its place is the last row that it has stored, so no item is lost or stored twice.
// It needs a direct connection to PostgreSQL: its session lock does not work behind PgBouncer in transaction mode.
import { readFileSync } from "node:fs";
import { Client } from "pg";
import { ChangesRefused, followChanges, QuorumbookClient } from "quorumbook/client";

const { QUORUMBOOK_URL: url = "http://127.0.0.1:8080", QUORUMBOOK_KEY: key, WAREHOUSE_URL } = process.env;
if (key === undefined || WAREHOUSE_URL === undefined) {
  console.error("Set QUORUMBOOK_KEY to an admin's key with the scope read, and WAREHOUSE_URL to a database.");
  process.exit(2);
}

const book = new QuorumbookClient({ url, key });
const database = new Client(WAREHOUSE_URL);
await database.connect();
// A second copy of this program waits here, and takes over when the first one ends.
await database.query("SELECT pg_advisory_lock(hashtext('changes'))");
await database.query(readFileSync(new URL("schema.sql", import.meta.url), "utf8"));

const last = await database.query<{ cursor: string }>(
  "SELECT item->>'cursor' AS cursor FROM changes ORDER BY number DESC LIMIT 1",
);
await copyFrom(last.rows[0]?.cursor);
await database.end();

async function copyFrom(cursor: string | undefined): Promise<void> {
  const once = process.argv.includes("--once");
  let hasAnswered = false;
  try {
    const onTrouble = ({ detail }: { detail: string }): void => console.error(`${detail} (trying again)`);
    for await (const { items, hasMore } of followChanges(book.http, { cursor, once, onTrouble })) {
      // One statement stores the page as a whole, and in its order.
      await database.query(
        `INSERT INTO changes (id, item)
         SELECT item->>'id', item FROM jsonb_array_elements($1) WITH ORDINALITY AS page (item, place) ORDER BY place`,
        [JSON.stringify(items)],
      );
      if (hasMore || hasAnswered) continue;
      await printBestCustomers();
      hasAnswered = true;
    }
  } catch (error) {
    if (!(error instanceof ChangesRefused) || error.problem.code !== "cursor_outdated") throw error;
    // The book was restored, and lacks what came after its backup.
    const { fromIndex, cursor: next } = error.problem.facts;
    const dropped = await database.query("DELETE FROM changes WHERE log_index >= $1", [fromIndex]);
    console.error(`The book was restored, so ${dropped.rowCount} items were dropped.`);
    await copyFrom(String(next));
  }
}

async function printBestCustomers(): Promise<void> {
  const { rows } = await database.query(`
    SELECT user_id AS customer, round(sum(won) / 100, 2) AS "the house has won", round(balance / 100.0, 2) AS balance
    FROM house_results JOIN balances USING (user_id)
    WHERE at > now() - interval '30 days'
    GROUP BY user_id, balance ORDER BY sum(won) DESC LIMIT 5`);
  console.table(rows);
}
