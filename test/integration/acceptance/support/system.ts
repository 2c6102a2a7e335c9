// The system of the acceptance tests. CI runs them three times: as they are, with a tiny archive, and on NATS.
import { mkdirSync, readdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { type NodeStatus } from "@quorumbook/system";
import { assertNo, type Environment, waitFor } from "@quorumbook/test-support";
import { startSystem, type System } from "@quorumbook/test-support/system";
import { expect } from "vitest";

/** Runs the suites on NATS, without those that are about Raft's members. */
export const ON_NATS = process.env["QUORUMBOOK_ACCEPTANCE_NATS"] === "1";

export const ADMIN = { username: "root.admin", password: "acceptance-of-the-whole-9" } as const;

/** The setting that makes `ADMIN`. */
export const WITH_ADMIN = { QUORUMBOOK_ADMIN: `${ADMIN.username}:${ADMIN.password}` } as const;

export async function startVariant(settings: Environment): Promise<System> {
  const system = await startSystem(settings, ...(ON_NATS ? ["--nats"] : []));
  // With tiny segments, one may be due while a test has killed or paused the leader.
  const duringOutage = /cannot write the next segment, and will try again: .*leader/;
  const expected = [/crashed \(signal SIGKILL\)/, /lifted the hold on payouts/, duringOutage];
  if (process.env["QUORUMBOOK_ARCHIVE_TEST_ROWS"]) {
    shareOneArchive(system.dataDir);
    // A node that starts removes the unfinished files in its folder, which here are the other nodes' too.
    expected.push(/and will try again: ENOENT: .*\.unfinished/);
  }
  if (!ON_NATS) system.forbidWarnings(...expected);
  return system;
}

/** Limits read rows of the last month as a command is applied. With those in files, no node may lack a file. */
function shareOneArchive(dataDir: string): void {
  const nodes = readdirSync(dataDir).filter((name) => /^node\d+$/.test(name));
  // A single node has every file, and may have written its first one already.
  if (nodes.length === 1) return;
  const shared = join(dataDir, "archive");
  mkdirSync(shared);
  for (const node of nodes) symlinkSync(shared, join(dataDir, node, "archive"));
}

/** Waits until all nodes report a digest at the same index, and then compares the digests. */
export async function expectOneDigest(system: System): Promise<readonly NodeStatus[]> {
  const nodes = await waitFor("all nodes report a digest at one index", async () => {
    const all = await system.status();
    const index = all[0]?.digest?.index ?? 0;
    return index > 0 && all.every(({ digest }) => digest?.index === index) && all;
  });
  const values = new Set(nodes.map(({ digest }) => digest!.value));
  assertNo("differing digests", () => expect([...values]).toEqual([expect.stringMatching(/^\w+$/)]));
  return nodes;
}
