import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { expectCrashes, newFolder, runToEnd, takeViolations } from "../../src/index.ts";
import { newSystem } from "../../src/kit/system.ts";

const kinds = () => takeViolations().map(({ kind }) => kind);

it("a test may crash a program on purpose, which excuses no later test", async () => {
  expectCrashes();
  await runToEnd(["sh", "-c", "exit 70"]);
  expect(kinds()).toEqual([]);
});

it.each([
  ["process.exit(70)", ["crash"]],
  ["throw new Error('a bug')", ["crash"]],
  ["process.kill(process.pid, 'SIGABRT')", ["crash"]],
  ["process.exit(1)", []],
  ["process.kill(process.pid, 'SIGKILL')", []],
])("a program of the product that ends by %s counts as %j", async (code, expected) => {
  const cwd = join(newFolder(), "dist");
  mkdirSync(cwd);
  writeFileSync(join(cwd, "gateway.js"), code);
  await runToEnd([process.execPath, join(cwd, "gateway.js")], { cwd });
  expect(kinds()).toEqual(expected);
});

it("a node's crash counts although its launcher restarts it, and a kill does not", async () => {
  const bug = join(newFolder(), "bug.mjs");
  writeFileSync(bug, "process.on('SIGUSR2', () => { throw new Error('a bug'); })");
  const system = await newSystem({ settings: { NODE_OPTIONS: `--import=${bug}` } });
  const launcher = await system.start();
  const [first, second] = await system.nodes();

  process.kill(first!.pid!, "SIGKILL");
  await launcher.says(/node1 crashed.*\n/);
  expect(kinds()).toEqual([]);

  process.kill(second!.pid!, "SIGUSR2");
  await launcher.says(/node2 crashed.*\n/);
  expect(takeViolations()).toMatchObject([
    { kind: "crash", message: expect.stringContaining("exit code 70") },
  ]);
});
