// Gives CI real tests and trials that fail only in their first run, and checks which of them it forgives.
import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";
import { fromSource, newFolder } from "@quorumbook/test-support";
import { expect, test } from "vitest";
import { runSteps } from "../../scripts/test/run-steps.ts";

const PROJECT = {
  name: "integration",
  setupFiles: [join(projectRoot, "packages/test-support/src/kit/in-vitest.ts")],
  execArgv: ["--conditions=@quorumbook/source"],
  experimental: { viteModuleRunner: false, nodeLoader: false },
  isolate: false,
  maxWorkers: 1,
  testTimeout: 0,
  hookTimeout: 0,
};
const PRELUDE = `
  import { appendFileSync, existsSync } from "node:fs";
  import * as kit from "@quorumbook/test-support";
  const isFirst = !existsSync(import.meta.filename + ".runs");
  appendFileSync(import.meta.filename + ".runs", "x");
  const stall = () => kit.waitFor("a node leads", () => !isFirst, 1);
  const loseBet = () => isFirst && kit.noteViolation("lost or doubled write", "bet 7 is gone");`;

function newProject(): string {
  const folder = newFolder();
  symlinkSync(join(projectRoot, "node_modules"), join(folder, "node_modules"));
  return folder;
}

/** Runs a step with these test files. `runs` says how often each of them ran. */
function stepOfTests(files: Record<string, string>) {
  const folder = newProject();
  const config = { test: { projects: [{ test: PROJECT }] } };
  writeFileSync(join(folder, "vitest.config.mjs"), `export default ${JSON.stringify(config)}`);
  const imports = 'import { afterAll, beforeAll, describe, expect, test } from "vitest";';
  for (const [name, code] of Object.entries(files))
    writeFileSync(join(folder, `${name}.test.mjs`), imports + PRELUDE + code);
  const command = fromSource("scripts/run-tests.ts", "--project=integration", `--root=${folder}`);
  const ended = runSteps({ systems: [`step ${command.join(" ")}`] });
  const runs = Object.keys(files).map((name) => readFileSync(join(folder, `${name}.test.mjs.runs`)).length);
  return { ...ended, runs };
}

function stepOfTrial(code: string) {
  const file = join(newProject(), "trial.mjs");
  const imports = 'import { runTrial } from "@quorumbook/test-support/trial";';
  writeFileSync(file, `${imports}${PRELUDE} await runTrial("trial", async () => { ${code}; return 0; });`);
  return runSteps({ systems: [`step ${fromSource(file).join(" ")}`] });
}

test("after a stall only the failed files run again, and the step shows their first errors", () => {
  const { status, runs, summary } = stepOfTests({
    steady: 'test("passes", () => {})',
    late: 'test("elects", stall)',
    hook: 'describe("a cluster", () => { beforeAll(async () => void (await stall())); test("bets", () => {}); })',
  });
  expect([status, runs, summary[0]]).toEqual([0, [1, 2, 2], "UNSTEADY: step"]);
  expect(summary.at(-1)).toBe("3 passed, 0 failed");
  expect(summary).toContain(
    "  first error: late.test.mjs > elects: TimeoutError: waited 1 ms without success until a node leads",
  );
});

test("a safety violation gets no second try, wherever it happens and whatever follows it", () => {
  const files = {
    thrown: 'test("t", () => kit.assertNo("differing digests", () => expect(isFirst).toBe(false)))',
    polled:
      'let status = 200; test("t", () => expect.poll(() => kit.assertDenied([status, (status = 403)][0], 403)).toBe(undefined))',
    "before-a-stall": 'test("t", () => (loseBet(), stall()))',
    "in-a-first-hook": 'beforeAll(() => (loseBet(), stall())); test("t", () => {})',
    "in-a-last-hook": 'afterAll(() => (loseBet(), stall())); test("t", () => {})',
    crash: 'test("t", () => kit.runToEnd(["sh", "-c", "exit 70"]))',
  };
  const { status, begun, summary } = stepOfTests(files);
  expect([status, begun]).toEqual([1, ["step"]]);
  const named = summary.flatMap((line) => /no second try: ([\w-]+).*SafetyViolation/.exec(line)?.[1] ?? []);
  expect(named.toSorted()).toEqual(Object.keys(files).toSorted());
});

test("a trial is repeated after a stall, unless it had lost a bet before", () => {
  const stall = "  first error: TimeoutError: waited 1 ms without success until a node leads";
  expect(stepOfTrial("await stall()")).toMatchObject({
    status: 0,
    summary: ["UNSTEADY: step", stall, "0 passed, 0 failed"],
  });
  expect(stepOfTrial("loseBet(); await stall()")).toMatchObject({
    status: 1,
    summary: [
      "FAILED: step",
      stall,
      "  no second try: lost or doubled write: bet 7 is gone",
      "0 passed, 1 failed",
    ],
  });
});
