import { execFile, spawnSync } from "node:child_process";
import { cp, mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { afterEach, beforeEach, expect, test } from "vitest";
import { freeAddress } from "@quorumbook/test-support";
import { RaftStore } from "../../src/index.ts";
import { lockDirectory } from "../../src/storage/lock-directory.ts";
import { Ledger } from "./ledger.ts";

const PROGRAM = fileURLToPath(new URL("ledger-process.ts", import.meta.url));
/** A separate network namespace, like a container's. */
const ELSEWHERE = ["--map-root-user", "--net"];
const hasNamespaces = spawnSync("unshare", [...ELSEWHERE, "true"]).status === 0;

const hasFlock = spawnSync("flock", ["--version"]).status === 0;

let dataDir = "";
beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), "raft-store-"));
});
afterEach(() => rm(dataDir, { recursive: true, force: true }));

/** The output of a second process started on the same directory. */
async function second(options: object, ...before: readonly string[]): Promise<string> {
  const given = [
    ...before,
    process.execPath,
    "--conditions=@quorumbook/source",
    PROGRAM,
    JSON.stringify(options),
  ];
  const program = given.shift() as string;
  return await new Promise<string>((resolve) => {
    // Without a lock it may open the directory, and stay.
    const limits = { timeout: 20_000, killSignal: "SIGKILL" } as const;
    execFile(program, given, limits, (_, _stdout, stderr) => resolve(stderr));
  });
}

test.skipIf(!hasNamespaces)(
  "the lock excludes a process in another container (needs network namespaces)",
  async () => {
    const options = { clusterId: "test", nodeId: "a", dataDir, members: { a: await freeAddress() } };
    const store = await RaftStore.open({ ...options, machine: new Ledger() });
    try {
      await store.submit({ id: 1, pad: "" });
      const before = await readdir(dataDir, { recursive: true });
      expect(await second(options, "unshare", ...ELSEWHERE)).toContain("in use by another process");
      expect(await readdir(dataDir, { recursive: true })).toEqual(before);
    } finally {
      await store.close();
    }
  },
);

test.skipIf(!hasFlock)("a process keeps the lock after copying its own directory (needs flock)", async () => {
  const options = { clusterId: "test", nodeId: "a", dataDir, members: { a: await freeAddress() } };
  const store = await RaftStore.open({ ...options, machine: new Ledger() });
  const copy = `${dataDir}.copy`;
  try {
    await cp(dataDir, copy, { recursive: true });
    const elsewhere = { ...options, members: { a: await freeAddress() } };
    expect(await second(elsewhere)).toContain("in use by another process");
  } finally {
    await rm(copy, { recursive: true, force: true });
    await store.close();
  }
  await (await RaftStore.open({ ...options, machine: new Ledger() })).close();
});

test("garbage collection does not release a lock that its owner has dropped", async () => {
  const lock = new WeakRef(await lockDirectory(dataDir));
  // A weak reference holds its target until the end of the turn.
  await setImmediate();
  setFlagsFromString("--expose-gc");
  (runInNewContext("gc") as () => void)();
  expect(lock.deref()).toBeDefined();
  await lock.deref()?.release();
});
