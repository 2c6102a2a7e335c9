// A web service with moving odds and live updates, whose book is in your own PostgreSQL.
//
//   DATABASE_URL=postgres://localhost/bets PORT=3000 node examples/own-database/main.ts
//   curl -N localhost:3000/events
//   curl localhost:3000/bets -d '{"customer":"ann","pick":"Yes","stakeCents":1000,"key":"first"}'
//
// It has no logins, so it listens on this machine only.
// It needs a direct connection to PostgreSQL: its session lock does not work behind PgBouncer in transaction mode.
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { Client } from "pg";
import { type AnswerOrder, BookStorageError, openStoredBookmaker, Refusal } from "quorumbook/betting-core";
import { postgresStorage } from "./postgres-storage.ts";

const database = new Client(process.env["DATABASE_URL"]);
database.on("error", stop);
await database.connect();
// A second process gets no further than this. After a crash, the lock also waits for the last write of the old one.
await database.query("set lock_timeout = '10s'; select pg_advisory_lock(hashtext('book'))");

const book = await openStoredBookmaker({ storage: await postgresStorage(database), welcomeCents: 100_000 });
const [
  question = await book.ask({ text: "Will it rain?", answers: ["Yes", "No"], odds: "moving", depth: "room" }),
] = await book.questions();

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
    if (request.method === "POST") return book.bet({ ...((await json(request)) as AnswerOrder), question });
    const customer = searchParams.get("customer");
    return customer === null ? book.findQuestion(question) : book.bets(customer);
  };
  answer().then(
    (body) => response.end(JSON.stringify(body)),
    (error: Error) => {
      // The book has closed. Whoever starts this program again opens it from what is stored.
      if (error instanceof BookStorageError && error.code !== "storage_busy") stop(error);
      const status = error instanceof Refusal ? 409 : error instanceof BookStorageError ? 503 : 400;
      response.writeHead(status).end(JSON.stringify({ error: error.message }));
    },
  );
});
server.listen(Number(process.env["PORT"] ?? 3000), "127.0.0.1", () =>
  console.log(`Taking bets on "${question.text}"`),
);

function stop(error: Error): never {
  console.error(error.message);
  process.exit(1);
}
