// A prediction market with live updates, whose instances share one book in your own PostgreSQL.
//
//   export DATABASE_URL=postgres://localhost/bets
//   PORT=3000 node examples/own-database/main.ts &
//   PORT=3001 node examples/own-database/main.ts &
//   curl -N localhost:3001/events &
//   curl localhost:3000/bets -d '{"customer":"ann","pick":"Yes","stakeCents":1000,"key":"first"}'
//
// With --wallet, the stakes and payouts use the coins in the app's own table `players`, and `GET /players` shows them.
// That book is a second one, because a wallet begins with a new book.
//
// Once the book exists, set BOOK_MUST_EXIST=1, so that an empty database stops the start.
// It has no logins, so it listens on this machine only.
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { Pool } from "pg";
import { type AnswerOrder, BookStorageError, openStoredBookmaker, Refusal } from "quorumbook/betting-core";
import { postgresStorage } from "quorumbook/betting-core/postgres";

// Your own queries can use this pool too.
const pool = new Pool({ connectionString: process.env["DATABASE_URL"], connectionTimeoutMillis: 10_000 });
const hasWallet = process.argv.includes("--wallet");
if (hasWallet)
  // The lock lets several instances start at once.
  await pool.query(`
    select pg_advisory_xact_lock(hashtext('players'));
    create table if not exists players (name text primary key, coins bigint not null check (coins >= 0));
    insert into players values ('ann', 100000), ('ben', 100000) on conflict do nothing`);
const wallet = { table: "players", id: "name", coins: "coins" };
const PLAYERS = `
  select name, coins, count(id) as bets from players
  left join quorumbook.coin_book_bets on customer = name group by name order by name`;
const storage = await postgresStorage(pool, {
  mustExist: process.env["BOOK_MUST_EXIST"] === "1",
  ...(hasWallet && { table: "coin_book", wallet }),
});
const book = await openStoredBookmaker({ storage, welcomeCents: hasWallet ? 0 : 100_000 });
// Instances that start together all find no question, and the key gives them the same one.
const [
  question = await book.ask({
    key: "rain",
    text: "Will it rain?",
    answers: ["Yes", "No"],
    odds: "moving",
    depth: "room",
    chances: [0.6, 0.4],
  }),
] = await book.questions({ limit: 1 });
// Any call catches up, and gives the listeners what the other instances have written.
setInterval(() => void book.season().catch((error: Error) => console.error(error.message)), 500);

const server = createServer((request, response) => {
  const { pathname, searchParams } = new URL(request.url ?? "", "http://localhost");
  if (pathname === "/events") {
    response.writeHead(200, { "content-type": "text/event-stream" }).flushHeaders();
    response.on(
      "close",
      book.subscribe((event) => response.write(`data: ${JSON.stringify(event)}\n\n`)),
    );
    return;
  }
  const answer = async (): Promise<unknown> => {
    if (request.method === "POST") {
      const order = (await json(request)) as AnswerOrder;
      if (order.key === undefined)
        throw new TypeError("A bet needs a key, or its retry would be a second bet.");
      return book.bet({ ...order, question });
    }
    if (hasWallet && pathname === "/players") return (await pool.query(PLAYERS)).rows;
    const customer = searchParams.get("customer");
    return customer === null ? book.findQuestion(question) : book.bets(customer);
  };
  answer().then(
    (body) => response.end(JSON.stringify(body)),
    (error: Error) => {
      // After a 503, the client retries with the same key, on any instance.
      const status = error instanceof Refusal ? 409 : error instanceof BookStorageError ? 503 : 400;
      response.writeHead(status).end(JSON.stringify({ error: error.message }));
    },
  );
});
server.listen(Number(process.env["PORT"] ?? 3000), "127.0.0.1", () =>
  console.log(`Taking bets on "${question.text}"`),
);
