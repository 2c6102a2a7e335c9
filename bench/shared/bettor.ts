// One instance that places bets in each of the ways that `beside-sql.ts` compares.
import { openStoredBookmaker } from "@quorumbook/betting-core";
import { postgresStorage, type PostgresStorageOptions } from "@quorumbook/betting-core/postgres";
import { Pool } from "pg";
import { childOptions } from "../lib/child.ts";

export interface Slice {
  readonly way: keyof typeof WAYS;
  readonly url: string;
  readonly callers: number;
  readonly milliseconds: number;
}

export type Tally = Record<"bets" | "milliseconds" | "cpuUs", number>;

type Bet = (order: { customer: string; key: string; pick: string }) => Promise<unknown>;

const { users } = childOptions() as { users: number };
const STAKE = 100;
const TAKE = "update users set coins = coins - $2 where id = $1 and coins >= $2";
const WALLET = { table: "users", id: "id", coins: "coins" };
const ONE_STATEMENT = `
  with debit as (update users set coins = coins - ${STAKE} where id = $1 and coins >= ${STAKE} returning id),
  market as (
    update markets set yes = yes + ${STAKE} * ($3 = 'Yes')::int, no = no + ${STAKE} * ($3 = 'No')::int
    where id = 0 and is_open and exists (select from debit) returning *)
  insert into bets (customer, key, market, pick, stake, odds)
  select $1, $2, id, $3, ${STAKE}, (yes + no) / case $3 when 'Yes' then yes else no end from market`;

const WAYS = {
  sqlHot: (pool: Pool) => inTransaction(pool, 1),
  sql100: (pool: Pool) => inTransaction(pool, 100),
  sqlTunedHot:
    (pool: Pool): Bet =>
    ({ customer, key, pick }) =>
      pool.query({ name: "bet", text: ONE_STATEMENT, values: [customer, key, pick] }),
  book: (pool: Pool) => inBook(pool, {}, 1e9),
  wallet: (pool: Pool) => inBook(pool, { wallet: WALLET }, 0),
};

function inTransaction(pool: Pool, markets: number): Bet {
  return async ({ customer, key, pick }) => {
    const [client, market] = [await pool.connect(), Math.floor(Math.random() * markets)];
    await client.query("begin");
    const { rows } = await client.query<{ yes: number; no: number }>(
      "select yes, no from markets where id = $1 and is_open for update",
      [market],
    );
    const { yes, no } = rows[0]!;
    const stakes = pick === "Yes" ? [STAKE, 0] : [0, STAKE];
    await client.query("update markets set yes = yes + $2, no = no + $3 where id = $1", [market, ...stakes]);
    if ((await client.query(TAKE, [customer, STAKE])).rowCount !== 1) throw new Error("too few coins");
    await client.query(
      "insert into bets (customer, key, market, pick, stake, odds) values ($1, $2, $3, $4, $5, $6)",
      [customer, key, market, pick, STAKE, (yes + no) / (pick === "Yes" ? yes : no)],
    );
    await client.query("commit");
    client.release();
  };
}

async function inBook(pool: Pool, options: PostgresStorageOptions, welcomeCents: number): Promise<Bet> {
  const storage = await postgresStorage(pool, options);
  const book = await openStoredBookmaker({ storage, shared: true, bankrollCents: 1e14, welcomeCents });
  const { id } = await book.ask({
    key: "rain",
    text: "Will it rain?",
    answers: ["Yes", "No"],
    odds: "moving",
    depth: "crowd",
  });
  return (order) => book.bet({ ...order, question: id, stakeCents: STAKE });
}

const opened = new Map<string, Bet>();
let placed = 0;

async function serve({ way, url, callers, milliseconds }: Slice): Promise<void> {
  const bet = opened.get(way) ?? (await WAYS[way](new Pool({ connectionString: url, idleTimeoutMillis: 0 })));
  opened.set(way, bet);
  const [before, began, cpu] = [placed, performance.now(), process.cpuUsage()];
  const call = async (): Promise<void> => {
    do {
      const customer = `user ${Math.floor(Math.random() * users)}`;
      await bet({ customer, key: `${process.pid}-${++placed}`, pick: placed % 2 ? "Yes" : "No" });
    } while (performance.now() < began + milliseconds);
  };
  await Promise.all(Array.from({ length: callers }, call));
  const { user, system } = process.cpuUsage(cpu);
  const tally = { bets: placed - before, milliseconds: performance.now() - began, cpuUs: user + system };
  process.send?.(tally satisfies Tally);
}

process.on("message", (slice: Slice) => void serve(slice));
process.send?.("ready");
