// Writes v12.json from the first random life that has everything of version 4.

import { writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { collect } from "../fixtures.ts";
import { Life } from "../properties/replicas/life.ts";
import { type Golden, GOLDEN_FILE, lackingIn, replay } from "./version-4-log.ts";

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");
const packed = (data: string | Buffer): string => gzipSync(data, { level: 9 }).toString("base64");

// These seeds begin at version 4, have corrections, and forget nothing.
for (let seed = 6; ; seed += 420) {
  const life = new Life(seed, new Set());
  await life.live(1_000);
  const { entries } = life.replicas;
  const { book, accepted } = replay(entries);
  const lacking = [...lackingIn(accepted), ...(book.archive.segments.length === 0 ? ["a segment"] : [])];
  process.stdout.write(`seed ${seed} lacks ${lacking.join(", ") || "nothing"}\n`);
  if (lacking.length > 0) continue;
  const golden: Golden = {
    log: packed(entries.map(({ at, bytes }) => `${at} ${hex(bytes)}`).join("\n")),
    parts: { ...book.digestParts() },
    historyRoot: hex(book.history.root()),
    snapshot: packed(Buffer.concat(await collect(book.snapshot().encode()))),
  };
  writeFileSync(GOLDEN_FILE, `${JSON.stringify(golden, null, 2)}\n`);
  break;
}
