// Moves coins between the site's own database and the book, once each way, whatever crashes.
import { DatabaseSync } from "node:sqlite";
import { QuorumbookClient } from "quorumbook/client";

const {
  QUORUMBOOK_URL: url = "http://127.0.0.1:8080",
  QUORUMBOOK_KEY: key,
  SITE_DB = "site.db",
} = process.env;
if (!key)
  throw new Error("Set QUORUMBOOK_KEY to the API key that your site's book printed at its first start.");

/** The clocks of the site and of the book may differ by this much. */
const CLOCK_MARGIN_MS = 3_600_000;

export const bookUrl = url;
export const connect = (): QuorumbookClient => new QuorumbookClient({ url, key });

export const db = new DatabaseSync(SITE_DB);
db.exec(`
  create table if not exists users (id text primary key, name text, coins integer check (coins >= 0));
  create table if not exists transfers (
    reference text primary key, userId text, kind text, amount integer, state text default 'open', endedAt integer);
  insert or ignore into users values ('1', 'Ann', 1000), ('2', 'Bob', 1000);
`);

type Transfer = { reference: string; userId: string; kind: "deposit" | "withdrawal"; amount: number };

const addCoins = db.prepare("update users set coins = coins + ? where id = ?");
const select = (where: string, ...values: number[]) =>
  db
    .prepare(`select reference, userId, kind, amount from transfers where ${where}`)
    .all(...values) as Transfer[];

function transaction(work: () => void): void {
  db.exec("begin");
  try {
    work();
    db.exec("commit");
  } catch (error) {
    db.exec("rollback");
    throw error;
  }
}

/** Stores the transfer before it is sent. The coins of a deposit leave the site in the same transaction. */
export async function transfer(userId: string, kind: Transfer["kind"], amount: number): Promise<void> {
  const reference = crypto.randomUUID();
  transaction(() => {
    db.prepare("insert into transfers (reference, userId, kind, amount) values (?, ?, ?, ?)").run(
      reference,
      userId,
      kind,
      amount,
    );
    if (kind === "deposit") addCoins.run(-amount, userId);
  });
  await finish(connect(), { reference, userId, kind, amount });
}

/** Coins reach the site with an accepted withdrawal, or come back with a refused deposit. */
async function finish(book: QuorumbookClient, body: Transfer): Promise<void> {
  const { type } = await book.write("POST /api/admin/payments", { body }, { key: body.reference });
  if (type === "undecided") return;
  transaction(() => {
    const end = db.prepare(
      "update transfers set state = ?, endedAt = ? where reference = ? and state = 'open'",
    );
    const isFirst = end.run(type, Date.now(), body.reference).changes === 1;
    if (isFirst && (type === "accepted") === (body.kind === "withdrawal"))
      addCoins.run(body.amount, body.userId);
  });
}

/** Call it every few seconds. It makes up for a restore of the book, and finishes what a crash has left open. */
export async function catchUp(): Promise<void> {
  // A client carries no write over into a restored book, so each round has its own.
  const book = connect();
  const answer = await book.commands.call("GET /api/admin/restore", { query: {} });
  const restore = answer.ok ? answer.value.restore : null;
  if (restore?.comparedAt === null) {
    const since = Date.parse(restore.statementFrom) - CLOCK_MARGIN_MS;
    for (const sent of select("state = 'accepted' and endedAt >= ?", since)) {
      const decision = await book.write("POST /api/admin/payments/report", {
        body: { ...sent, status: "done" },
      });
      if (decision.type !== "accepted") throw new Error(decision.problem.detail);
    }
    await book.write("POST /api/site/end-hold", { body: { lacksUntil: restore.lacksUntil } });
  }
  for (const open of select("state = 'open'")) await finish(book, open);
}
