// Starts three processes of node.ts, kills the leader while customers bet, and checks every node's book and WebSocket.
import { type ChildProcess, fork } from "node:child_process";
import { on, once } from "node:events";
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import type { BookmakerEvent, Ticket } from "quorumbook/betting-core";

const USAGE = `node examples/replicated-book/main.ts [FOLDER] [--kills 1] [--port 7400] [--level]
  FOLDER   keeps the book for a later run; the default is a new temporary folder
  --kills  how often to kill the leader
  --port   the first of six ports
  --level  keeps the Raft log in level (npm install level)`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    kills: { type: "string", default: "1" },
    port: { type: "string", default: "7400" },
    level: { type: "boolean" },
    help: { type: "boolean" },
  },
});
if (values.help || !/^\d+ \d+$/.test(`${values.kills} ${values.port}`)) {
  console.log(USAGE);
  process.exit(values.help ? 0 : 2);
}
const folder = positionals[0] ?? mkdtempSync(join(tmpdir(), "replicated-book-"));
const ids = ["a", "b", "c"];
const nodes = new Map<string, ChildProcess>();

await Promise.all(ids.map(start));
const acknowledged = await request<Ticket[]>(ids, "/bets");
console.log(`Three nodes run in ${folder}, with ${acknowledged.length} earlier bets.`);

const done = new AbortController();
const customers = ["ann", "bob", "cy", "dee", "eve", "flo"].map(async (customer, at) => {
  for (let count = at; !done.signal.aborted; count++) {
    const order = {
      customer,
      pick: ["home", "draw", "away"][count % 3],
      stakeCents: 10,
      key: crypto.randomUUID(),
    };
    acknowledged.push(await request<Ticket>([...ids.slice(at % 3), ...ids], "/bets", order));
    await sleep(20);
  }
});
for (let kills = 0; kills < Number(values.kills);) {
  await sleep(300);
  const { leader } = await request<{ leader: string | null }>(ids, "/status");
  if (leader === null) continue;
  await kill(leader);
  console.log(`Kill ${++kills}: the leader ${leader}, after ${acknowledged.length} acknowledged bets.`);
  await start(leader);
}
done.abort();
await Promise.all(customers);

// One more bet goes to node a alone, and a client of each node waits for it.
const sockets = ids.map((id) => new WebSocket(`ws://${addressOf(id)}`));
await Promise.all(sockets.map((socket) => once(socket, "open")));
const streams = sockets.map((socket) => on(socket, "message", { signal: AbortSignal.timeout(60_000) }));
const lastOrder = { customer: "gus", pick: "home", stakeCents: 10, key: crypto.randomUUID() };
const last = await request<Ticket>(["a"], "/bets", lastOrder);
acknowledged.push(last);
for (const [at, stream] of streams.entries()) {
  for await (const [{ data }] of stream) {
    const event = JSON.parse(data as string) as BookmakerEvent;
    if (event.type === "bet" && event.bet.id === last.id) break;
  }
  console.log(`Node ${ids[at]} has sent the last bet to its WebSocket.`);
}

const nameOf = ({ id, customer, placedAt }: Ticket): string => JSON.stringify([id, customer, placedAt]);
for (const id of ids) {
  const stored = new Set((await request<Ticket[]>([id], "/bets")).map(nameOf));
  const count = stored.size;
  const lost = acknowledged.filter((bet) => !stored.delete(nameOf(bet))).length;
  console.log(`Node ${id} has ${count} bets: ${lost} lost, ${stored.size} doubled.`);
  if (lost + stored.size > 0) process.exitCode = 1;
}
await Promise.all(ids.map(kill));

async function start(id: string): Promise<void> {
  const node = fork(new URL("node.ts", import.meta.url), [
    id,
    folder,
    values.port,
    ...(values.level ? ["--level"] : []),
  ]);
  // A node that exits by itself has printed why.
  nodes.set(
    id,
    node.on("exit", () => node.killed || process.exit(1)),
  );
  await once(node, "message");
}

async function kill(id: string): Promise<void> {
  const node = nodes.get(id)!;
  node.kill("SIGKILL");
  await once(node, "exit");
}

function addressOf(id: string): string {
  return `127.0.0.1:${Number(values.port) + ids.length + ids.indexOf(id)}`;
}

/** Retries on the next node until one responds. A bet keeps its idempotency key, so it is placed once. */
async function request<Body>(targets: readonly string[], path: string, order?: object): Promise<Body> {
  for (let attempt = 0; ; attempt++) {
    const { status, body } = await fetch(
      `http://${addressOf(targets[attempt % targets.length]!)}${path}`,
      order && { method: "POST", body: JSON.stringify(order) },
    )
      .then(async (response) => ({ status: response.status, body: await response.json() }))
      .catch(() => ({ status: 503, body: undefined }));
    if (status === 200) return body as Body;
    if (status !== 503) throw new Error(JSON.stringify(body));
    await sleep(20);
  }
}
