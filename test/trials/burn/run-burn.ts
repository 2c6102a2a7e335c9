// The course of the trial: what happens before the fire, and what must hold after the restore.
import { setTimeout as sleep } from "node:timers/promises";
import { verifyReceipt } from "@quorumbook/betting-core";
import { until } from "@quorumbook/system/command";
import { noteViolation } from "@quorumbook/test-support";
import { type Acknowledged, BetStream } from "./bet-stream.ts";
import { type Answer, Entry } from "./entry.ts";
import { KEY_FILE, PASSWORD, type Site } from "./site.ts";

const BETTORS = ["ann", "ben", "cem", "dora"];
const LOST_MS_MAX = 2_000;
/** The backup has no fixed phase, so the fire comes at a random moment within one of its rounds. */
const ROUND_MS = 1_000;
const RATE_MS = 5_000;
const PATIENCE_MS = 60_000;
/** So many of the last bets that the backup has are read again. */
const BETS_READ = 20;

interface Options {
  readonly rate: number;
  readonly seconds: number;
}

/** What the trial knows of the system that burnt. */
interface Past {
  readonly burntAt: number;
  /** By log index. */
  readonly bets: readonly Acknowledged[];
  readonly receipts: readonly unknown[];
  readonly token: string | undefined;
  readonly lateDeposit: Answer;
}

/** @returns whether all held */
export async function runBurn(site: Site, options: Options, say: (line: string) => void): Promise<boolean> {
  say(`starting a system on port ${site.port}, with its backup in ${site.address}`);
  await site.start();
  const entry = new Entry(site.port);
  try {
    const past = await betAndBurn(site, entry, options);
    const rate = (past.bets.filter(({ at }) => at > past.burntAt - RATE_MS).length * 1_000) / RATE_MS;
    say(
      `burnt after ${past.bets.length} bets; its last ${RATE_MS} ms had ${rate} a second of ${options.rate}`,
    );
    const output = await site.serve("restore", site.address, "--key", KEY_FILE);
    say(`restored and ready ${Date.now() - past.burntAt} ms after the fire`);
    const faults: string[] = [];
    for await (const [holds, claim] of claims(entry, past, output)) {
      say(`${holds ? "ok" : "FAULT"}: ${claim}`);
      if (!holds) faults.push(claim);
    }
    if (faults.length > 0) say(`these checks have failed: ${faults.join("; ")}`);
    return faults.length === 0;
  } finally {
    entry.close();
  }
}

async function betAndBurn(site: Site, entry: Entry, { rate, seconds }: Options): Promise<Past> {
  const admin = await entry.signIn("login", "admin", PASSWORD);
  const tokens = await Promise.all(BETTORS.map((name) => entry.signIn("register", name, PASSWORD)));
  for (const token of tokens) await entry.accepted("/api/deposits", { token, body: { amount: 1e9 } });
  const pricing = { virtualStake: 1_000_000, margin: 500_000_000 };
  const game = await entry.accepted("/api/games", {
    token: admin,
    body: { question: "Who wins?", category: "real", outcomes: ["Home", "Away"], pricing },
  });

  const stream = new BetStream(entry, tokens, game.body["id"], rate);
  const receipts: unknown[] = [];
  for (let second = 0; second < seconds; second++) {
    await sleep(1_000);
    const bet = stream.acknowledged.at(-1);
    if (bet !== undefined) receipts.push(await entry.read(`/api/bets/${bet.id}/receipt`, tokens[bet.bettor]));
  }

  // The new leader continues the backup, and has its first whole copy of the accounts before the last changes come.
  const nodeId = (await entry.read("/api/cluster"))["leader"] === "node1" ? "node2" : "node1";
  const handedOverAt = Date.now();
  await handOver(entry, admin, nodeId);
  const copy = site.copyOf(game.bookId);
  await need(
    "the new leader copies the accounts",
    async () => ((await copy.accounts()).at(-1)?.at ?? 0) > handedOverAt,
  );
  const late = await entry.signIn("register", "late", PASSWORD);
  const paid = await entry.accepted("/api/deposits", { token: late, body: { amount: 4_200 } });
  await sleep(LOST_MS_MAX + Math.random() * ROUND_MS);

  const burntAt = await site.burn();
  stream.stop();
  return {
    burntAt,
    bets: stream.acknowledged.toSorted((a, b) => a.index - b.index),
    receipts,
    token: tokens[0],
    lateDeposit: paid,
  };
}

/** A leader gives its successor only one election time-out to catch up, and then asks for a repeat. */
function handOver(entry: Entry, admin: string, nodeId: string): Promise<void> {
  return need(`${nodeId} takes over`, async () => {
    const { status, body } = await entry.decided("/api/cluster/leader", { token: admin, body: { nodeId } });
    if (body["code"] === "transfer_failed" || body["code"] === "change_in_progress") return false;
    if (status >= 300) throw new Error(`the hand-over was refused: ${JSON.stringify(body)}`);
    return true;
  });
}

/** A stall before the fire makes the backup late. So a loss is a violation only up to the entry that the restore names. */
async function* claims(entry: Entry, past: Past, output: string): AsyncGenerator<[boolean, string]> {
  const [, index, time = ""] = /up to entry (\d+) of (\S+Z), digest/.exec(output) ?? [];
  const ageMs = past.burntAt - Date.parse(time);
  yield [
    ageMs >= 0 && ageMs <= LOST_MS_MAX,
    `restore names its last entry: ${time}, ${ageMs} ms before the fire`,
  ];

  const kept = past.bets.filter((bet) => bet.index <= Number(index));
  const lost = past.bets.slice(kept.length);
  const lostMs = past.burntAt - lost.reduce((first, { at }) => Math.min(first, at), past.burntAt);
  yield [lostMs <= LOST_MS_MAX, `${lost.length} acknowledged bets of the last ${lostMs} ms are lost`];

  const tokens = await Promise.all(BETTORS.map((name) => entry.signIn("login", name, PASSWORD)));
  const { status } = await entry.decided("/api/balance", { token: past.token });
  if (status < 300) noteViolation("wrongly granted access", "a login from before the fire still works");
  yield [status === 401, "customers log in with their passwords, and their old logins have ended"];

  const last = kept.slice(-BETS_READ);
  const found = await Promise.all(
    last.map(async ({ id, bettor, key, body }) => {
      const token = tokens[bettor];
      const read = await entry.decided(`/api/bets/${id}?consistency=linearizable`, { token });
      if (read.status === 404) noteViolation("lost or doubled write", `the restored book lacks bet ${id}`);
      const repeated = await entry.accepted("/api/bets", { token, body, key });
      const isSame = (repeated.body["bet"] as { id: number }).id === id;
      if (!isSame) noteViolation("lost or doubled write", `a repeat of bet ${id} has made another bet`);
      return read.status === 200 && isSame;
    }),
  );
  yield [
    found.length === BETS_READ && found.every(Boolean),
    `the last ${found.length} bets before that are there, and a repeat does not double them`,
  ];

  const [key] = Object.values((await entry.accepted("/api/receipt-key")).body);
  const verdicts = await Promise.all(
    past.receipts.map((receipt) => verifyReceipt(receipt as never, key as string)),
  );
  const valid = verdicts.filter((verdict) => verdict.valid).length;
  yield [
    valid > 0 && valid === verdicts.length,
    `${valid} of ${verdicts.length} old receipts verify with the published key`,
  ];

  const { balance } = await entry.read("/api/balance", await entry.signIn("login", "late", PASSWORD));
  const hasBalance = balance === past.lateDeposit.body["balance"];
  if (!hasBalance && past.lateDeposit.index <= Number(index))
    noteViolation(
      "lost or doubled write",
      `the last deposit is in the backup, but the balance is ${String(balance)}`,
    );
  yield [hasBalance, `the customer who registered last has their balance of ${String(balance)}`];
}

async function need(what: string, holds: () => Promise<boolean>): Promise<void> {
  if ((await until(holds, PATIENCE_MS)) !== true) throw new Error(`not within ${PATIENCE_MS} ms: ${what}`);
}
