// @module-tag linux
// @module-tag feature
import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";

/** Runs the timer's work by hand, in a process that counts as quiet and has no descriptor left. */
const PROGRAM = `
  import { closeSync, openSync } from "node:fs";
  import { giveMemoryBack } from ${JSON.stringify(import.meta.resolve("../../src/processes/memory.ts"))};
  let look;
  globalThis.setInterval = (work) => ((look = work), { unref() {} });
  performance.eventLoopUtilization = () => ({ utilization: 0 });
  giveMemoryBack();
  const held = [];
  try {
    for (;;) held.push(openSync("/dev/null", "r"));
  } catch {}
  look();
  for (const descriptor of held) closeSync(descriptor);
  console.log("alive");
`;

it("a process that has used up its file descriptors survives a look at its memory", () => {
  const node = [process.execPath, "--input-type=module", "--eval", PROGRAM];
  const limited = ["-c", 'ulimit -n 64 && exec "$0" "$@"', ...node];
  expect(spawnSync("/bin/sh", limited, { encoding: "utf8" })).toMatchObject({ status: 0, stdout: "alive\n" });
});

/** Leaves 64 MiB of dead buffers between a few live ones, and exits once half of that has gone back to the system. */
const WITH_GAPS = `
  import { setTimeout as sleep } from "node:timers/promises";
  import { giveMemoryBack } from ${JSON.stringify(import.meta.resolve("../../src/processes/memory.ts"))};
  let look;
  globalThis.setInterval = (work) => ((look = work), { unref() {} });
  performance.eventLoopUtilization = () => ({ utilization: 0 });
  giveMemoryBack();
  globalThis.kept = Array.from({ length: 2048 }, () => Buffer.alloc(32 << 10, 1));
  const full = process.memoryUsage.rss();
  kept = kept.filter((_, at) => at % 64 === 63);
  await sleep(0);
  look();
  while (process.memoryUsage.rss() > full - (32 << 20)) await sleep(50);
`;

const hasGlibc = /glibcVersionRuntime/.test(JSON.stringify(process.report.getReport()));

it.runIf(hasGlibc)("the free pages between live buffers go back to the system, without a warning", () => {
  const options = { encoding: "utf8", timeout: 60_000 } as const;
  expect(spawnSync(process.execPath, ["--input-type=module", "--eval", WITH_GAPS], options)).toMatchObject({
    status: 0,
    stderr: "",
  });
});
