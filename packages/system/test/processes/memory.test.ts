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
