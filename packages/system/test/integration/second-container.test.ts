// @module-tag linux
// Two containers on one volume share neither process ids nor a network.
import { spawnSync } from "node:child_process";
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { newFolder, runToEnd, waitFor } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";
import { PREVIOUS_RELEASE, unpackRelease } from "@quorumbook/test-support/released";
import { newSystem, type System } from "@quorumbook/test-support/system";
import { describe, expect, it } from "vitest";
import { isLocked } from "../../src/data-folder/folder-lock.ts";

const OWN_PIDS = ["unshare", "--map-root-user", "--pid", "--fork", "--kill-child", "--mount-proc"];
const CONTAINER = [...OWN_PIDS, "--net"];
const hasNamespaces = spawnSync("unshare", [...CONTAINER.slice(1), "true"]).status === 0;

const present = () => [process.execPath, builtProgram("main")];
const released = () => [
  process.execPath,
  join(unpackRelease(PREVIOUS_RELEASE, newFolder("release")), "main.js"),
];

async function running(quorumbook: readonly string[]): Promise<System> {
  const system = await newSystem({ quorumbook, settings: { QUORUMBOOK_NODES: "1" } });
  await system.start();
  return system;
}

function runAt({ folder, env }: System, command: readonly string[], more = {}) {
  return runToEnd(command, { cwd: folder, env: { PATH: process.env["PATH"], ...env, ...more } });
}

/** The files that only a launcher writes. */
function launcherFiles({ dataDir }: System) {
  const names = readdirSync(dataDir).filter((name) => statSync(join(dataDir, name)).isFile());
  return [...names, "logs/last-start.json", "logs/launcher.log"].map((name) => {
    const { ino, size, mtimeMs } = statSync(join(dataDir, name));
    return { name, ino, size, mtimeMs };
  });
}

describe.runIf(hasNamespaces)("a second container on the same volume", () => {
  it.each([
    ["this release", present],
    ["the previous release", released],
  ])("is refused while %s runs, and changes none of its files", async (_, first) => {
    const system = await running(first());
    const before = launcherFiles(system);
    const database = { DATABASE_URL: "mysql://nobody@127.0.0.1/none" };
    for (const [words, code, reason, env] of [
      [["start", "--fresh"], 1, /another system .* runs on the data folder/],
      [["start"], 78, /QUORUMBOOK_NODES/, { QUORUMBOOK_NODES: "many" }],
      [["recover", "--accept-data-loss"], 1, /is running in another container/],
      [["init", "--cluster", "127.0.0.2", "--yes"], 1, /another system/],
      [["move-accounts"], 1, /another system/, database],
      [["cluster", "status"], 1, /runs in another container/],
    ] as const) {
      const ended = await runAt(system, [...CONTAINER, ...present(), ...words], env);
      expect(ended, words.join(" ")).toMatchObject({ code, err: expect.stringMatching(reason) });
    }
    expect(await runAt(system, [...CONTAINER, ...present(), "check"])).toMatchObject({
      code: 1,
      out: expect.stringContaining("The book runs in another container"),
    });
    expect(launcherFiles(system)).toEqual(before);
    expect(await system.status()).toHaveLength(1);
  });

  it("starts the book once the first is killed", async () => {
    const system = await running([...OWN_PIDS, ...present()]);
    expect(isLocked(system.dataDir)).toBe(true);
    await system.stop("SIGKILL");
    await waitFor("the kernel has released the lock", () => !isLocked(system.dataDir));
    await system.start();
    // Its control port is within reach here, although its process is not.
    expect(await system.status()).toHaveLength(1);
    await system.stop("SIGKILL");
  });
});

it("takes turns with the previous release, after a kill too", async () => {
  const [old, now] = [released(), present()];
  const system = await running(old);
  for (const next of [now, old]) {
    expect(await runAt(system, [...next, "start"])).toMatchObject({
      code: 1,
      err: expect.stringContaining(`another system (process ${system.program.pid})`),
    });
    await system.stop("SIGKILL");
    system.quorumbook = next;
    await system.start();
  }
});
