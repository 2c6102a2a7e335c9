// @module-tag slow
// Three instances with a wallet and a shop share the same rows, while processes, connections and the database fail.
// The seed decides the orders and the faults, and the machine their timing. The oracle never reads the change feed.
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { openStoredBookmaker } from "@quorumbook/betting-core";
import { postgresStorage } from "@quorumbook/betting-core/postgres";
import { assertNo, newFolder, Program, waitFor } from "@quorumbook/test-support";
import { Pool } from "pg";
import { build } from "rolldown";
import { describe, expect, onTestFinished, test } from "vitest";
import { collectWarnings } from "../../packages/betting-core/test/bookmaker/logs.ts";
import { budget } from "../../packages/betting-core/test/support/budget.ts";
import { Random } from "../../packages/betting-core/test/support/random.ts";
import {
  connect,
  findPgBouncer,
  hasPostgres,
  newDatabase,
  newPgBouncer,
  sql,
  urlOf,
} from "./postgres/servers.ts";
import type { Response } from "./postgres/wallet-instance.ts";

const ORDERS = budget(1500, 20_000, 500);
const [CUSTOMERS, FIRST_COINS, BETTORS] = [20, 3000, 12];
/** In tenths, so that the oracle counts in whole numbers. */
const ODDS = { home: 21, draw: 34, away: 36 };
const SCORES = { home: [1, 0], draw: [1, 1], away: [0, 1] };
const SIDES = ["home", "draw", "away"] as const;

type Side = (typeof SIDES)[number];

interface Accepted {
  readonly id: string;
  readonly customer: string;
  readonly key: string | undefined;
  readonly stakeCents: number;
  readonly lines: readonly (readonly { readonly match: string; readonly pick: Side }[])[];
  end?: "sold" | "void";
}

interface Market {
  readonly question: string;
  readonly creator: string;
  readonly subsidyCents: number;
  /** A bet that is sold has the payout 0. */
  readonly bets: (Omit<Accepted, "lines"> & { readonly pick: string; payout: number })[];
  readonly sales: { readonly customer: string; readonly priceCents: number }[];
  result: "shares" | "off" | undefined;
}

/** Starts three instances and replaces each that ends, or one that survives. */
async function startInstances(url: string, poolSize: number, seed: number, survives: boolean) {
  const file = join(newFolder(), "instance.mjs");
  await build({
    input: join(import.meta.dirname, "postgres/wallet-instance.ts"),
    platform: "node",
    resolve: { conditionNames: ["@quorumbook/source"] },
    external: ["pg-native"],
    output: { file },
  });
  const [ready, all, cache] = [
    new Map<Program, Map<number, (response: Response) => void>>(),
    new Set<Program>(),
    newFolder(),
  ];
  let [starts, calls, isStopped] = [0, 0, false];
  const start = (): void => {
    const env = {
      DATABASE_URL: url,
      POOL_SIZE: `${poolSize}`,
      SEED: `${seed + 1000 * ++starts}`,
      SURVIVES: `${survives}`,
      NODE_COMPILE_CACHE: cache,
    };
    const program = new Program([process.execPath, file], { env, hasChannel: true });
    const waiting = new Map<number, (response: Response) => void>();
    all.add(program);
    program.child.on("message", ({ id, ...response }: Response & { id?: number }) =>
      id === undefined ? ready.set(program, waiting) : waiting.get(id)!(response),
    );
    program.child.on("close", (_code, signal) => {
      if (ready.delete(program) && signal === "SIGKILL") instances.kills++;
      all.delete(program);
      for (const resolve of waiting.values()) resolve({ name: "BookStorageError" });
      if (!isStopped) start();
    });
  };
  const instances = {
    kills: 0,
    /** Retries on the next instance until the book has decided. */
    async call(method: string, argument: object): Promise<Response> {
      for (;;) {
        if (ready.size === 0) await waitFor("an instance runs", () => ready.size > 0);
        const id = ++calls;
        const [program, waiting] = [...ready][id % ready.size] ?? [];
        if (program === undefined) continue;
        const response = await new Promise<Response>((resolve) => {
          waiting!.set(id, resolve);
          program.child.send({ id, method, argument }, () => undefined);
        });
        if (response.name === undefined || response.name === "Refusal") return response;
        expect(response).toMatchObject({ name: "BookStorageError" });
        await sleep(20);
      }
    },
    killOne: () => [...ready.keys()][0]?.child.kill("SIGKILL"),
    async stop() {
      isStopped = true;
      await Promise.all([...all].map((program) => program.stop("SIGKILL")));
    },
  };
  onTestFinished(() => instances.stop());
  for (let count = 0; count < (survives ? 1 : 3); count++) start();
  return instances;
}

/** Buys and transfers in transactions that hold two rows, sometimes for longer than the book waits. */
async function shopOnce(url: string, random: Random): Promise<void> {
  const client = await connect(url);
  const move = (cents: number) =>
    client.query(
      `with moved as (update users set coins = coins + $2 where id = $1 and coins + $2 >= 0 returning id)
       insert into shop select id, $2 from moved`,
      [`u${random.below(CUSTOMERS)}`, cents],
    );
  try {
    for (let count = 0; count < 10; count++) {
      await client.query("begin");
      await move(-random.below(1500));
      await sleep(random.below(40) === 0 ? 300 : 3);
      await move(random.below(1500));
      await client.query("commit");
      await sleep(15);
    }
  } finally {
    await client.end();
  }
}

async function play(seed: number, poolSize: number, hasBouncer: boolean, hasKeys = true): Promise<void> {
  const database = await newDatabase();
  const { url } = database;
  await sql(
    url,
    `create table users (id text primary key, coins bigint not null check (coins >= 0));
     create table debits (id text, cents bigint); create table shop (id text, cents bigint);
     create function note() returns trigger language plpgsql as
       $$ begin insert into debits values (new.id, old.coins - new.coins); return null; end $$;
     create trigger note after update on users for each row
       when (new.coins < old.coins and position('own."coins" - $2' in current_query()) > 0) execute function note();
     insert into users select 'u' || n, ${FIRST_COINS} from generate_series(0, ${CUSTOMERS - 1}) as n`,
  );
  const instances = await startInstances(
    hasBouncer ? urlOf(await newPgBouncer(database.port)) : url,
    poolSize,
    seed,
    !hasKeys,
  );
  const [open, results, accepted] = [[] as string[], new Map<string, Side | "void">(), [] as Accepted[]];
  const [seen, corrections] = [new Set<string>(), new Map<string, number>()];
  const markets: Market[] = [];
  let [orders, offers, marketCalls] = [0, 0, 0];

  const offer = async (): Promise<void> => {
    const id = `m${++offers}`;
    const odds = { home: ODDS.home / 10, draw: ODDS.draw / 10, away: ODDS.away / 10 };
    expect(
      (await instances.call("offerMatch", { id, home: `H${id}`, away: `A${id}`, odds })).name,
    ).toBeUndefined();
    open.push(id);
  };
  const decide = async (random: Random, match: string, reason?: string): Promise<void> => {
    const result = random.pick([...SIDES, "void" as const].filter((each) => each !== results.get(match)));
    const undoCorrection = corrections.get(match);
    const { value } = await (result === "void"
      ? instances.call("callOff", { match, reason, undoCorrection })
      : instances.call("settle", { match, score: SCORES[result], reason, undoCorrection }));
    if (value === undefined) return;
    if (results.has(match)) corrections.set(match, Math.min(8, (undoCorrection ?? 0) + 1));
    results.set(match, result);
    if (reason !== undefined) seen.add("correction");
  };
  const bet = async (random: Random): Promise<void> => {
    orders++;
    const terms = {
      customer: `u${random.below(CUSTOMERS)}`,
      key: hasKeys ? `k${orders}` : undefined,
      stakeCents: 10 + random.below(400),
    };
    const from = random.below(2);
    const picks = open.slice(from, from + random.pick([1, 1, 1, 2, 3])).map((match) => ({
      match,
      pick: random.pick(SIDES),
      ...(random.below(12) === 0 && { odds: 9 }),
    }));
    const isSystem = picks.length === 3;
    const send = async () => {
      const { value, code } = await (picks.length === 1
        ? instances.call("bet", { ...terms, ...picks[0] })
        : instances.call("combine", { ...terms, picks, ...(isSystem && { folds: [2] }) }));
      return value?.id ?? code!;
    };
    const outcomes = new Set(
      await Promise.all(Array.from({ length: hasKeys ? random.pick([1, 1, 2, 3]) : 1 }, send)),
    );
    assertNo("lost or doubled write", () => expect(outcomes.size).toBe(1));
    const [id] = outcomes as unknown as [string];
    seen.add(id.replace(/-\d+$/, ""));
    if (!id.includes("-")) return;
    const lines = isSystem ? picks.map((left) => picks.filter((pick) => pick !== left)) : [picks];
    const order: Accepted = { ...terms, id, lines };
    accepted.push(order);
    const { customer, key } = terms;
    if (random.below(8) === 0) {
      const part = random.below(2) === 0 && { stakeCents: 3 };
      if ((await instances.call("sell", { customer, bet: id, key: key && `s${key}`, ...part })).value)
        order.end = "sold";
    } else if (picks.length === 1 && random.below(10) === 0) {
      const command = { type: "voidBet", actor: "admin", key, betId: Number(id.slice(7)), reason: "a test" };
      if ((await instances.call("apply", command)).value) order.end = "void";
    }
    if (order.end) seen.add(order.end);
  };
  /** Funds a question, trades on it, and calls it off, at once or after a result. */
  const runMarket = async (random: Random): Promise<void> => {
    const keyed = (name: string) => (hasKeys ? `${name}${++marketCalls}` : undefined);
    const somebody = () => `u${random.below(CUSTOMERS)}`;
    const [creator, subsidyCents] = [somebody(), 50 + random.below(300)];
    const offer = { text: "Rain?", answers: ["Yes", "No"], odds: "moving", creator, subsidyCents };
    const question = (await instances.call("ask", { ...offer, key: keyed("q") })).value?.id;
    if (question === undefined) return;
    const market: Market = { question, creator, subsidyCents, bets: [], sales: [], result: undefined };
    markets.push(market);
    for (let count = 0; count < 4; count++) {
      const on = { customer: somebody(), question, pick: random.pick(offer.answers) };
      const [stakeCents, key] = [10 + random.below(90), keyed("b")];
      const ticket = (await instances.call("bet", { ...on, stakeCents, key })).value;
      if (ticket === undefined) continue;
      market.bets.push({ ...on, id: ticket.id, key, stakeCents, payout: ticket.potentialPayoutCents });
      if (random.below(2) === 0) continue;
      const { priceCents } = (await instances.call("sell", { ...on, priceCents: 0, key: keyed("p") }))
        .value as unknown as { priceCents: number };
      market.sales.push({ customer: on.customer, priceCents });
      for (const bet of market.bets) if (bet.customer === on.customer && bet.pick === on.pick) bet.payout = 0;
      seen.add("position");
    }
    for (const result of random.pick([["shares"], ["off"], ["shares", "off"], ["off", "shares"]] as const)) {
      const { name } = await (result === "off"
        ? instances.call("callOff", { question, reason: "a test" })
        : instances.call("settle", { question, answer: { Yes: 0.7, No: 0.3 }, reason: "a test" }));
      expect(name).toBeUndefined();
      market.result = result;
      seen.add(result);
    }
  };
  const untilOver = async (stream: number, step: (random: Random) => Promise<unknown>): Promise<void> => {
    const random = new Random(seed * 100 + stream);
    for (let isOver = false; !isOver; isOver = orders >= ORDERS) await step(random);
  };
  const afterOrders = (count: number) => {
    const goal = Math.min(ORDERS, orders + count);
    return waitFor("more orders are decided", () => orders >= goal);
  };
  const cutHolder = () =>
    sql(url, "select pg_terminate_backend(pid) from pg_locks where locktype = 'advisory' and granted").then(
      (rows) => rows.length > 0 && seen.add("cut"),
      () => undefined,
    );

  for (let count = 0; count < 4; count++) await offer();
  let hasCrashed = false;
  await Promise.all([
    ...Array.from({ length: BETTORS }, (_, stream) => untilOver(stream, bet)),
    ...[53, 54].map((stream) => untilOver(stream, runMarket)),
    untilOver(50, (random) => shopOnce(url, random).catch(() => sleep(50))),
    untilOver(51, async (random) => {
      await afterOrders(20);
      await offer();
      await decide(random, open[0]!);
      open.shift();
      if (random.below(3) > 0) await decide(random, random.pick([...results.keys()]), "a wrong result");
    }),
    untilOver(52, async (random) => {
      await afterOrders(40);
      if (hasKeys && random.below(3) === 0) instances.killOne();
      await cutHolder();
      if (hasCrashed || orders < ORDERS / 2) return;
      hasCrashed = true;
      await database.kill();
      await database.start();
    }),
  ]);
  for (const match of open) await decide(new Random(seed), match);
  const { kills } = instances;
  await instances.stop();

  collectWarnings();
  const pool = new Pool({ connectionString: url });
  onTestFinished(() => pool.end());
  const book = await openStoredBookmaker({
    storage: await postgresStorage(pool, { schema: "quorumbook" }),
    shared: true,
  });
  const coins = new Map(Array.from({ length: CUSTOMERS }, (_, at) => [`u${at}`, FIRST_COINS]));
  const add = (id: string, cents: number) => coins.set(id, coins.get(id)! + cents);
  const bets = new Map<string, unknown>();
  for (const order of accepted) {
    const { id, customer, key, stakeCents, lines } = order;
    const ticket = (await book.findBet(id))!;
    // Only the book can price a cash-out.
    const payout = order.end === "sold" ? ticket.payoutCents! : payoutOf(order, results);
    add(customer, payout - stakeCents * lines.length);
    bets.set(id, { id, key: key ?? expect.any(String), status: ticket.status, payout });
  }
  for (const { creator, bets: placed, sales, result } of markets) {
    const moves = [
      ...placed.map(({ customer, stakeCents, pick, payout }) => ({
        customer,
        priceCents: Math.floor((payout * (pick === "Yes" ? 7 : 3)) / 10) - stakeCents,
      })),
      ...sales,
    ];
    for (const { customer, priceCents } of result === "off" ? [] : moves) {
      add(customer, priceCents);
      add(creator, -priceCents);
    }
    for (const { id, key } of placed) {
      const { status, payoutCents } = (await book.findBet(id))!;
      bets.set(id, { id, key: key ?? expect.any(String), status, payout: payoutCents });
    }
  }
  const staked = [
    ...accepted.map(({ customer, stakeCents, lines }) => `${customer} ${stakeCents * lines.length}`),
    ...markets.map(({ creator, subsidyCents }) => `${creator} ${subsidyCents}`),
    ...markets.flatMap((market) =>
      market.bets.map(({ customer, stakeCents }) => `${customer} ${stakeCents}`),
    ),
  ];
  const questions = await book.questions();
  for (const { id, cents } of await sql(url, "select * from shop")) add(id as string, Number(cents));
  const debits = await sql(url, "select id || ' ' || cents as debit from debits");
  const rows = await sql(
    url,
    "select id, key, status, payout_cents::int as payout from quorumbook.book_bets",
  );
  const held = await sql(
    url,
    "select id, (coins + coalesce(cents, 0))::int as coins from users left join quorumbook.book_owed on customer = id",
  );
  const stored = (await Promise.all([...coins.keys()].map((customer) => book.bets(customer)))).flat();
  // Left to the kit, the restarted server would wait for PgBouncer's connections.
  await database.stop();
  assertNo("lost or doubled write", () => {
    expect(debits.map(({ debit }) => debit as string).toSorted(), "debits").toEqual(staked.toSorted());
    expect(new Map(held.map((row) => [row["id"], row["coins"]])), "coins").toEqual(coins);
    expect(new Map(rows.map((row) => [row["id"], row])), "the table of bets").toEqual(bets);
    expect(stored).toHaveLength(bets.size);
    expect(questions).toHaveLength(markets.length);
  });
  expect(kills > 0).toBe(hasKeys);
  expect([...seen]).toEqual(
    expect.arrayContaining([
      "single",
      "multiple",
      "insufficient_balance",
      "odds_changed",
      "sold",
      "void",
      "correction",
      "cut",
      "position",
      "shares",
      "off",
    ]),
  );
}

function payoutOf({ stakeCents, lines, end }: Accepted, results: ReadonlyMap<string, Side | "void">): number {
  let sum = 0;
  for (const line of lines) {
    let product = stakeCents;
    for (const { match, pick } of line) {
      const result = end === "void" ? "void" : results.get(match);
      product *= result === "void" ? 10 : result === pick ? ODDS[pick] : 0;
    }
    sum += product;
  }
  return Math.floor(sum / 10 ** lines[0]!.length);
}

describe.skipIf(!hasPostgres)("every coin is where the oracle expects it", { timeout: 1_500_000 }, () => {
  test("with pools of four", () => play(1, 4, false));
  test("with pools of one", () => play(2, 1, false));
  test("without any key, in one process whose connections are cut", () => play(4, 4, false, false));
  test.skipIf(findPgBouncer() === undefined)("behind PgBouncer", () => play(3, 2, true));
});
