// A small prediction market whose players keep their coins in your own PostgreSQL. docs/guides/prediction-market.md explains it.
//
//   DATABASE_URL=postgres://localhost/market node examples/prediction-market/main.ts
//
// It plays one question from its opening to a call-off. Each function is what a route of your app would call.
import { randomUUID } from "node:crypto";
import { Pool } from "pg";
import { openStoredBookmaker, type Position, type QuestionResult, Refusal } from "quorumbook/betting-core";
import { postgresStorage } from "quorumbook/betting-core/postgres";

const pool = new Pool({ connectionString: process.env["DATABASE_URL"], connectionTimeoutMillis: 10_000 });
await pool.query(`
  create table if not exists traders (
    id text primary key, coins bigint not null check (coins >= 0), is_moderator boolean not null default false);
  insert into traders values ('ann', 1000, false), ('ben', 1000, false), ('cem', 1000, false), ('mod', 0, true)
  on conflict do nothing`);
const wallet = { table: "traders", id: "id", coins: "coins" };
const book = await openStoredBookmaker({ storage: await postgresStorage(pool, { table: "market", wallet }) });

// In an app, each key comes with the user's request, so that its retry does nothing twice.
function create(creator: string, text: string, subsidyCents: number, key: string) {
  return book.ask({ text, answers: ["Yes", "No"], odds: "moving", creator, subsidyCents, key });
}

async function buy(customer: string, question: string, pick: string, stakeCents: number, key: string) {
  const quote = await book.quote({ question, pick, stakeCents });
  return book.bet({ customer, question, pick, stakeCents, quote, tolerance: 0.05, key });
}

/** Sells all that the customer holds on the row's question. With its `pick` and its own price, it would sell that row alone. */
function sell(customer: string, { question, total }: Position, key: string) {
  if (total.salePriceCents === null) throw new Error("Betting has closed.");
  return book.sell({ customer, question, priceCents: total.salePriceCents, key });
}

/** Has one row for each question, because the prices of a question's positions do not add up. */
async function portfolio(customer: string): Promise<Position[]> {
  const rows = await book.positions(customer);
  return [...new Map(rows.map((row) => [row.question, row])).values()];
}

/** A creator gives the first result. Without a reason, the book refuses another. */
async function resolve(user: string, question: string, answer: QuestionResult["answer"]) {
  if ((await book.findQuestion(question))?.creator !== user) await requireModerator(user);
  return book.settle({ question, answer });
}

/** A correction and a call-off can leave debts, so they belong to moderators. */
async function correct(user: string, question: string, answer: QuestionResult["answer"], reason: string) {
  await requireModerator(user);
  return book.settle({ question, answer, reason });
}

async function callOff(user: string, question: string, reason: string) {
  await requireModerator(user);
  return book.callOff({ question, reason });
}

async function requireModerator(user: string): Promise<void> {
  const { rowCount } = await pool.query("select from traders where id = $1 and is_moderator", [user]);
  if (rowCount === 0) throw new Error(`${user} is not a moderator.`);
}

async function showCoins(title: string): Promise<void> {
  const { rows } = await pool.query<{ id: string; coins: string }>(
    "select id, coins from traders where not is_moderator order by id",
  );
  console.log(`${title}: ${rows.map(({ id, coins }) => `${id} ${coins}`).join(", ")}`);
}

try {
  const { id } = await create("ann", "Will it rain on Sunday?", 200, randomUUID());
  await buy("ben", id, "Yes", 60, randomUUID());
  await buy("ben", id, "Yes", 40, randomUUID());
  await buy("cem", id, "Yes", 150, randomUUID());
  await showCoins("After the bets");

  for (const position of await portfolio("ben")) {
    const { stakeLeftCents, salePriceCents, profitCents } = position.total;
    console.log(
      `ben's holding has cost ${stakeLeftCents}, and sells for ${salePriceCents}: a profit of ${profitCents}`,
    );
    await sell("ben", position, randomUUID());
  }
  for (const { at, chances } of await book.chanceHistory(id))
    console.log(at.toLocaleTimeString(), "#".repeat(Math.round(40 * chances[0]!)), chances[0]);

  await resolve("ann", id, "No");
  await showCoins("Resolved to No");
  await correct("mod", id, { Yes: 0.7, No: 0.3 }, "It rained in most of the town");
  await showCoins("Corrected to 70 % Yes");
  await callOff("mod", id, "The question did not say where");
  await showCoins("Called off");
} catch (error) {
  if (!(error instanceof Refusal)) throw error;
  console.error(`The book has refused a call (${error.code}): ${error.message}`);
  process.exitCode = 1;
} finally {
  await book.close();
  await pool.end();
}
