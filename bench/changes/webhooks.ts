// `quorumbook changes --post` delivers the change feed in batches to a receiver that is slow to respond.
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { sized } from "../lib/brief.ts";
import { type Row, rowOf } from "../lib/report.ts";

const RESPONSE_MS = 50;
const BATCH = 100;
const BATCHES = sized(200, 10);

/** The limit is what the receiver alone allows: one full batch for each response. */
export async function webhookRow(main: string, url: string, token: string): Promise<Row> {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-bench-webhooks-"));
  const batches: { at: number; items: number }[] = [];
  const receiver = createServer((request, response) => {
    void json(request).then((body) => {
      batches.push({ at: performance.now(), items: (body as { data: unknown[] }).data.length });
      return batches.length === BATCHES ? sender.kill() : setTimeout(() => response.end(), RESPONSE_MS);
    });
  });
  await once(receiver.listen(0, "127.0.0.1"), "listening");
  const target = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`;
  const options = ["--post", target, "--batch", String(BATCH), "--cursor-file", join(folder, "cursor")];
  const sender = spawn(process.execPath, [main, "changes", "--once", "--url", url, ...options], {
    env: {
      QUORUMBOOK_TOKEN: token,
      QUORUMBOOK_WEBHOOK_SECRET: `whsec_${randomBytes(32).toString("base64")}`,
    },
    stdio: ["ignore", "ignore", "inherit"],
  });
  await once(sender, "close");
  receiver.close();
  await rm(folder, { recursive: true });
  if (batches.length < 2) throw new Error("the receiver got fewer than two batches");
  const items = batches.slice(0, -1).reduce((sum, batch) => sum + batch.items, 0);
  const seconds = (batches.at(-1)!.at - batches[0]!.at) / 1_000;
  return rowOf("changes.webhooks_per_s", "items/s", [items / seconds], [(BATCH * 1_000) / RESPONSE_MS]);
}
