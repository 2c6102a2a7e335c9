// What waiting corrections cost a book whose withdrawals wait too. One process is measured without them, and then with them.
import { setTimeout as sleep } from "node:timers/promises";
import { sized } from "../lib/brief.ts";
import { type Row, short } from "../lib/report.ts";
import { BACKLOG, type BuiltBook } from "./books.ts";
import type { Usage } from "./meter.ts";
import { Session } from "./routes.ts";
import { TURN_MAX_MS } from "./samples.ts";
import { type Caller, type ServedBook, usernameOf } from "./served-book.ts";

const PROPOSALS_OF_A_FEED = 200;
const [BETTORS, BETS] = [4, sized(300, 8)];
const IDLE_MS = sized(8_000, 500);
const RATIOS_MAX = { bet: 1.5, idle: 1.2 };

export async function timeBacklog(served: ServedBook, book: BuiltBook): Promise<Row[]> {
  const session = new Session(served);
  await served.restore(book);
  await served.start();
  await session.signIn();
  const bettors: Caller[] = [];
  for (let number = 0; number < BETTORS; number++) bettors.push(await session.logIn(usernameOf(number)));
  const send = async (method: string, path: string, as: Caller, body?: object) => {
    const answer = await served.request(method, path, as, body);
    if (answer.status >= 300) throw new Error(`${method} ${path} was answered with ${answer.text}`);
    return answer;
  };
  const measure = async () => {
    const slip = {
      gameId: book.coming[0]!.gameIds[0],
      outcome: "opt1",
      stake: 100,
      odds: 1.01,
      accept: "any",
    };
    const bets: Usage[] = [];
    for (let bet = 0; bet < BETS; bet++)
      bets.push(await send("POST", "/api/bets", bettors[bet % BETTORS]!, slip));
    const payments = await send("GET", "/api/admin/payments?state=requested&limit=200", session.admin);
    await served.calm();
    await sleep(IDLE_MS);
    const idle = await served.usage();
    return {
      bet: bets.map(({ cpuMs }) => cpuMs).toSorted((one, other) => one - other)[BETS >> 1]!,
      idle: (1_000 * idle.cpuMs) / IDLE_MS,
      turnMs: Math.max(...[...bets, payments, idle].map(({ turnMs }) => turnMs)),
    };
  };

  // The first pass lets the compiler finish.
  await measure();
  const before = await measure();
  const reports: Usage[] = [];
  const correction = { kind: "correction", reason: "Swapped", since: new Date().toISOString() };
  for (let first = 0; first < BACKLOG.corrections; first += PROPOSALS_OF_A_FEED) {
    const proposals = Array.from(
      { length: Math.min(PROPOSALS_OF_A_FEED, BACKLOG.corrections - first) },
      (_, place) => ({
        ...correction,
        fixtureId: first + place + 1,
        facts: { state: "final", score: [1, 2] },
      }),
    );
    reports.push(await send("PUT", `/api/feeds/scores:${first}`, session.admin, { proposals }));
  }
  const after = await measure();
  if (!(await send("GET", "/api/balance", bettors[0]!)).text.includes('"disputed"'))
    throw new Error("the corrections hold none of the bettor's money");

  const rowOf = (what: keyof typeof RATIOS_MAX, name: string, unit: string): Row => ({
    name: `calls.backlog.${name}`,
    value: after[what],
    unit,
    more: { "times that without the corrections": short(after[what] / before[what]), goal: RATIOS_MAX[what] },
  });
  const turnMs = Math.max(after.turnMs, ...reports.map((each) => each.turnMs));
  return [
    rowOf("bet", "a bet", "ms"),
    rowOf("idle", "an idle leader", "ms/s"),
    { name: "calls.backlog.the longest turn", value: turnMs, unit: "ms", more: { goal: TURN_MAX_MS } },
  ];
}
