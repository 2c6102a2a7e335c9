// One instance of an app that has tables of its own next to the book, and one pool for both. The test calls it over IPC.
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { type BookStorage, openStoredBookmaker } from "@quorumbook/betting-core";
import { postgresStorage } from "@quorumbook/betting-core/postgres";
import { Pool } from "pg";
import { useSmallRecords } from "../../../packages/betting-core/test/bookmaker/small-records.ts";
import { postgresStorage as oldStorage } from "./storage-of-0.9.0.ts";

export type Request =
  | { readonly type: "bet"; readonly customer: string; readonly stakeCents: number }
  | { readonly type: "read"; readonly customer: string }
  | { readonly type: "haltBeforeReplace"; readonly halts: boolean };

/** `stake` is that of the customer's newest bet. */
export interface Response {
  readonly stake?: number;
  readonly code?: string;
}

useSmallRecords();

const { DATABASE_URL, POOL_SIZE, POSTGRES_STORAGE } = process.env;
const max = Number(POOL_SIZE);
const pool = new Pool({ connectionString: DATABASE_URL, max });
const postgres = POSTGRES_STORAGE === "0.9.0" ? await oldStorage(pool as never) : await postgresStorage(pool);
let halts = false;
const storage: BookStorage = {
  ...postgres,
  async replace(number, bytes) {
    if (halts) {
      console.log("halted before replace");
      await once(process, "SIGUSR2");
    }
    await postgres.replace(number, bytes);
  },
};
const book = await openStoredBookmaker({ storage, shared: true, welcomeCents: 1e8, bankrollCents: 1e12 });
const [question = await book.ask({ key: "rain", text: "Will it rain?", answers: ["Yes", "No"] })] =
  await book.questions();

/** Half of the names are taken. Some sign-ups are transactions, whose client has no listener for errors. */
async function signUp(at: number): Promise<void> {
  const insert = `insert into users values ('${at % 2 === 0 ? "ann" : crypto.randomUUID()}')`;
  if (at > 1) return void (await pool.query(insert));
  const client = await pool.connect();
  try {
    await client.query("begin");
    await client.query(insert);
  } finally {
    await client.query("commit").finally(() => client.release());
  }
}

async function serve(request: Request): Promise<Response> {
  if (request.type === "haltBeforeReplace") {
    ({ halts } = request);
    return {};
  }
  const { customer } = request;
  if (request.type === "read")
    return { stake: (await book.bets(customer, { limit: 1 }))[0]?.stakeCents ?? 0 };
  const { stakeCents } = request;
  const pick = stakeCents % 2 === 0 ? "Yes" : "No";
  // Long keys make the next snapshot due sooner.
  await book.bet({ customer, question, pick, stakeCents, key: `${stakeCents}`.padEnd(64, "k") });
  return {};
}

process.on("message", ({ id, request }: { id: number; request: Request }) => {
  void serve(request)
    .catch((error: Error & { code?: string }) => ({ code: error.code ?? error.message }))
    .then((response) => process.send?.({ id, response }));
});
console.log("Taking bets");
// Each burst has more queries than the pool has connections.
for (; ; await sleep(150)) await Promise.allSettled(Array.from({ length: max + 2 }, (_, at) => signUp(at)));
