// Every method of a `Bookmaker`, in memory, in a file and in PostgreSQL. The CPU time is this process's alone.
import { chmod, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Bookmaker, loadBookmaker, openBookmaker, openStoredBookmaker } from "@quorumbook/betting-core";
import { openBookmaker as openInFile } from "@quorumbook/betting-core/file";
import { postgresStorage } from "@quorumbook/betting-core/postgres";
import { Pool } from "pg";
import { sized } from "../lib/brief.ts";
import type { Row } from "../lib/report.ts";
import { findPostgres, startPostgres } from "../postgres/postgres.ts";
import { Dice } from "../years/dice.ts";
import type { Json } from "./routes.ts";
import { LARGE, PASSES, type Phase, rowsOf, Samples } from "./samples.ts";

/** Opens the book of that name. A new one begins as `from`, and so does a book in memory. */
type Way = (name: string, from: Uint8Array, isNew: boolean) => Promise<{ close?: () => unknown }>;
/** Times a method. Its name may have a space and a note after it. */
type Call = (name: string, ...given: readonly unknown[]) => Promise<Json>;

/** A book with play money takes no deposits, so those have a book of their own. */
type Saved = Readonly<Record<"from" | "withDeposits", Uint8Array>>;

const [CUSTOMERS, OFFERS, BETS] = [sized(2_000, 50), sized(380, 20), sized(20_000, 200)];
const ODDS = { home: 2, draw: 3.5, away: 4 };
const YES_OR_NO = { text: "Will it rain?", answers: ["Yes", "No"] };
/** This customer has the same bets in a book of any size. */
const ANN = "ann";
/** This one has a hundredth of all bets, and as many tickets on one answer. */
const BOT = "bot";

export async function timeLibrary(): Promise<Row[]> {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-bench-library-"));
  await chmod(folder, 0o755);
  const programs = findPostgres();
  const postgres =
    programs === undefined ? undefined : await startPostgres(programs, join(folder, "postgres"), false);
  const pool =
    postgres && new Pool({ connectionString: `postgres://postgres@127.0.0.1:${postgres.port}/bench` });
  const ways: Readonly<Record<string, Way>> = {
    memory: async (_, from) => (await loadBookmaker(from)) as object,
    file: (name, from, isNew) => openInFile({ file: join(folder, name), ...(isNew && { from }) }),
    ...(pool && {
      postgres: async (table, from, isNew) =>
        openStoredBookmaker({ storage: await postgresStorage(pool, { table }), ...(isNew && { from }) }),
    }),
  };
  try {
    const [small, large] = [await savedBooks(1), await savedBooks(LARGE)];
    const rows: Row[] = [];
    for (const [name, way] of Object.entries(ways)) {
      process.stderr.write(`the library in ${name}\n`);
      // The first book only warms the code up.
      await timeWay(way, "first", small);
      rows.push(...rowsOf(name, await timeWay(way, "small", small), await timeWay(way, "large", large)));
    }
    return rows;
  } finally {
    await pool?.end();
    await postgres?.stop();
    await rm(folder, { recursive: true });
  }
}

async function savedBooks(scale: number): Promise<Saved> {
  const real = openBookmaker();
  for (let at = 0; at < BETS * scale; at++)
    real.deposit({ customer: `customer-${at % (CUSTOMERS * scale)}`, amountCents: 500 });
  return { from: await fill(scale).save(), withDeposits: await real.save() };
}

/** Nine tenths of the matches and questions are settled. The first of each stays open, and has a tenth of the bets. */
function fill(scale: number): Bookmaker {
  const book = openBookmaker({
    playMoney: true,
    welcomeCents: 1e8,
    allowanceCents: 100,
    bankrollCents: 1e14,
    marketRiskCents: 1e9,
  });
  const dice = new Dice(1);
  const offer = (at: number) => ({
    match: book.offerMatch({ id: `match-${at}`, home: `Home ${at}`, away: `Away ${at}`, odds: ODDS }),
    question: book.ask({ ...YES_OR_NO, ...(at % 2 === 0 && { odds: "moving", depth: "crowd" }) }),
  });
  const top = offer(0);
  const betsEach = Math.round(BETS / OFFERS);
  for (let at = 1; at < OFFERS * scale; at++) {
    const own = offer(at);
    for (let bet = 0; bet < betsEach; bet++) {
      const order = { customer: `customer-${dice.skewed(CUSTOMERS * scale)}`, stakeCents: 100 };
      const { match, question } = bet % 10 === 0 ? top : own;
      const picks = [own, top].map((one) => ({ match: one.match, pick: "home" }));
      if (bet % 4 === 1) book.combine({ ...order, picks });
      else if (dice.below(2) === 0) book.bet({ ...order, match, pick: "away" });
      else book.bet({ ...order, question, pick: YES_OR_NO.answers[dice.below(2)]! });
    }
    if (at % 2 === 0) book.bet({ customer: BOT, question: top.question, pick: "Yes", stakeCents: 30 });
    if (at < OFFERS && at % 10 === 0)
      book.bet({ customer: ANN, match: own.match, pick: "home", stakeCents: 100 });
    if (at % 10 === 0) continue;
    book.settle({ match: own.match, score: [dice.below(4), dice.below(3)] });
    book.settle({ question: own.question, answer: "Yes" });
  }
  return book;
}

/** @throws Error if it has left out a method */
async function timeWay(way: Way, name: string, { from, withDeposits }: Saved): Promise<Samples> {
  const samples = new Samples();
  let phase: Phase = "after a start";
  const time = async (label: string, work: () => unknown): Promise<Json> => {
    const before = process.cpuUsage();
    const answer = await work();
    const { user, system } = process.cpuUsage(before);
    const bytes = answer instanceof Uint8Array ? answer.length : (JSON.stringify(answer)?.length ?? 0);
    samples.add(label, phase, { cpuMs: (user + system) / 1_000, turnMs: 0, bytes });
    return answer;
  };
  await (await way(name, from, true)).close?.();
  let book: Json;
  await time("opening", async () => ((book = await way(name, from, false)), from));
  const call: Call = (label, ...given) => time(label, () => book[label.split(" ")[0]!](...given));
  const top = (await book.positions(BOT))[0].question;
  await readAll(call, top);
  phase = "warm";
  for (let pass = 0; pass < PASSES; pass++) await readAll(call, top);
  for (let pass = 0; pass < PASSES; pass++) {
    phase = "write";
    await writeAll(call, top, pass);
    phase = "after a write";
    await readAll(call, top);
  }
  phase = "write";
  await call("sell of a position", { customer: BOT, question: top, pick: "Yes", priceCents: 0 });
  await call("settle of the top question", { question: top, answer: "Yes" });
  await call("settle again with shares", { question: top, answer: { Yes: 0.3, No: 0.7 }, reason: "Unclear" });
  await call("callOff of the top question", { question: top, reason: "Unclear" });
  for (const pass of ["first", "again"]) await call(`findQuestion called off, ${pass}`, top);
  await call("settle of the top match", { match: "match-0", score: [1, 0] });
  for (const match of await book.matches({ status: "open" })) await book.callOff({ match });
  for (const question of await book.questions({ status: "open" })) await book.callOff({ question });
  await call("startSeason", { season: 2 });
  await book.close?.();
  book = await way(`${name}_deposits`, withDeposits, true);
  for (let pass = 0; pass < PASSES; pass++)
    for (const method of ["deposit", "withdraw"]) await call(method, { customer: ANN, amountCents: 500 });
  await book.close?.();
  const timed = new Set([...samples.calls.keys()].map((label) => label.split(" ")[0]));
  const methods = Object.getOwnPropertyNames(Object.getPrototypeOf(openBookmaker()));
  const left = methods.filter((method) => !timed.has(method) && !["constructor", "core"].includes(method));
  if (left.length > 0) throw new Error(`bench/calls/library.ts does not call ${left.join(", ")}`);
  return samples;
}

async function readAll(call: Call, question: string): Promise<void> {
  for (const method of ["season", "house", "customers", "matches", "questions", "save"]) await call(method);
  for (const list of ["matches", "questions"])
    for (const status of ["open", "calledOff"]) await call(`${list} of 20 ${status}`, { status, limit: 20 });
  await call("leaderboard of 10", { limit: 10 });
  await call("leaderboard");
  await call("customers of 20", { limit: 20 });
  await call("changes", { limit: 100 });
  for (const method of ["account", "history", "bets", "positions"]) await call(method, ANN);
  const page = await call("bets of 20", BOT, { limit: 20 });
  await call("bets of 20 won", BOT, { status: "won", limit: 20 });
  await call("findBet", page[0]);
  await call("positions of many tickets", BOT);
  await call("salePrice of a position", { customer: BOT, question, pick: "Yes" });
  await call("salePrice of a question", { customer: BOT, question });
  await call("findMatch", "match-0");
  for (const method of ["findQuestion", "chanceHistory"]) await call(method, question);
  await call("quote", { question, pick: "Yes", stakeCents: 100 });
  await call("betsOn a match", { match: "match-0", limit: 20 });
  await call("betsOn a question", { question, limit: 20 });
}

async function writeAll(call: Call, top: string, pass: number): Promise<void> {
  const customer = `newcomer-${pass}`;
  await call("credit", { customer, amountCents: 500 });
  await call("claimAllowance", { customer });
  const match = await call("offerMatch", { home: `North ${pass}`, away: `South ${pass}`, odds: ODDS });
  const question = await call("ask", YES_OR_NO);
  const order = { customer, stakeCents: 100 };
  await call("bet on a question", { ...order, question: top, pick: "No" });
  const bet = await call("bet on a match", { ...order, match: "match-0", pick: "home" });
  await call("combine", { ...order, picks: [match, "match-0"].map((one) => ({ match: one, pick: "home" })) });
  await call("salePrice", { customer, bet });
  await call("sell", { customer, bet });
  await call("sell of all answers", { customer, question: top, priceCents: 0 });
  await call("bet on a match", { ...order, match, pick: "away" });
  await call("extendBetting", { question, closesAt: "2100-01-01T00:00Z" });
  await call("closeBetting", { match });
  await call("settle", { match, score: [0, 1] });
  await call("callOff", { question });
  await call("apply", { type: "openAccount", actor: `other-${pass}` });
  await call("upgrade");
  (await call("subscribe", () => undefined))();
}
