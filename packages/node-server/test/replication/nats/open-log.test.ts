import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { BettingStateMachine } from "../../../src/replication/book/betting-state-machine.ts";
import { type LogOptions, openLog } from "../../../src/replication/log/open-log.ts";

it.each([
  ["raft-store", "identity.json", {}],
  ["NATS", "stream.json", undefined],
])(
  "the folder of a book on %s does not become an empty book on the other engine",
  async (engine, file, nats) => {
    const dataDir = await mkdtemp(join(tmpdir(), "quorumbook-engine-"));
    onTestFinished(() => rm(dataDir, { recursive: true }));
    await writeFile(join(dataDir, file), "{}");
    await expect(openLog({ dataDir, nats } as LogOptions, new BettingStateMachine())).rejects.toThrow(
      `holds a book on ${engine}`,
    );
  },
);
