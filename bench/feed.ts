// `feed`: what the idempotency keys of a busy price feed cost one node in an hour, on a simulated clock.
import { randomUUID } from "node:crypto";
import { memory } from "./core/measure.ts";
import { sized } from "./lib/brief.ts";
import { startKeyServer } from "./lib/key-server.ts";
import { type OneNode, startOneNode } from "./lib/one-node.ts";
import { type Row, rowOf } from "./lib/report.ts";

const MARKETS = 400;
const PER_REQUEST = 100;
const SECONDS = sized(3_600, 5);
const WARM_UP_SECONDS = sized(60, 1);
const MIB = 2 ** 20;

interface Way {
  readonly hasKey: boolean;
  readonly hasVersion: boolean;
}

const PLAIN: Way = { hasKey: false, hasVersion: false };
const WAYS: Readonly<Record<string, Way>> = {
  with_key: { hasKey: true, hasVersion: false },
  with_key_and_version: { hasKey: true, hasVersion: true },
};

/** Earlier nodes stay in memory, or their collection would lower the growth of a later one. */
const nodes: OneNode[] = [];

export async function benchFeed(): Promise<Row[]> {
  await runFeed({ hasKey: true, hasVersion: false }, WARM_UP_SECONDS);
  const plain = await runFeed(PLAIN, SECONDS);
  const rows: Row[] = [];
  for (const [name, way] of Object.entries(WAYS)) {
    const { cpuSeconds, mib } = await runFeed(way, SECONDS);
    rows.push(
      rowOf(`feed.cpu_s.${name}`, "s", [cpuSeconds], [plain.cpuSeconds]),
      rowOf(`feed.mib.${name}`, "MiB", [mib], [plain.mib]),
    );
  }
  return rows;
}

/** Moves every market once a second. The CPU time includes the sender's. */
async function runFeed({ hasKey, hasVersion }: Way, seconds: number) {
  let time = Date.now();
  const now = (): number => time;
  const keys = await startKeyServer(now);
  const node = await startOneNode({ sockets: "ws", jwksUrl: keys.jwksUrl, bankroll: 1e12, now });
  nodes.push(node);
  let token = await keys.issuer.token("feed", "admin");
  const send = async (method: string, path: string, body: object): Promise<string> => {
    const response = await fetch(`http://127.0.0.1:${node.port}/api${path}`, {
      method,
      headers: {
        authorization: `Bearer ${token}`,
        "content-type": "application/json",
        ...(hasKey && { "idempotency-key": randomUUID() }),
      },
      body: JSON.stringify(body),
    });
    const text = await response.text();
    if (!response.ok || /"(?:refused|same)"/.test(text)) throw new Error(`${path} has failed: ${text}`);
    return text;
  };
  try {
    let firstVersion = 0;
    for (let market = 0; market < MARKETS; market++) {
      const game = { question: `Match ${market}`, outcomes: ["1", "X", "2"], odds: [2, 3, 3] };
      firstVersion = (JSON.parse(await send("POST", "/games", game)) as { priceVersion: number })
        .priceVersion;
    }
    const [before, began] = [await memory(), process.cpuUsage()];
    for (let second = 0; second < seconds; second++, time += 1_000) {
      if (second % 60 === 0) token = await keys.issuer.token("feed", "admin");
      const price = { odds: [(201 + (second % 50)) / 100, 3, 3], validMs: 60_000 };
      for (let first = 1; first <= MARKETS; first += PER_REQUEST) {
        const prices = Array.from({ length: PER_REQUEST }, (_, at) => ({
          gameId: first + at,
          ...price,
          ...(hasVersion && { ifPriceVersion: firstVersion + second }),
        }));
        await send("PUT", "/prices", { prices });
      }
    }
    const { user, system } = process.cpuUsage(began);
    return { cpuSeconds: (user + system) / 1e6, mib: ((await memory()) - before) / MIB };
  } finally {
    await node.close();
    keys.close();
  }
}
