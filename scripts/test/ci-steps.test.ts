// Runs the machinery of .ci/run on steps that only print.
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { projectRoot } from "@quorumbook/system/command";

/** `tests` stands for a test run. It prints $first and fails, and when it is given files it prints $second. */
const SCRIPT = `
  set -euo pipefail
  tests() { if (($# == 2)); then printf "$first"; return 1; fi; printf "$second"; [[ $second == *" 0 failed"* ]]; }
  alone=() computing=()
  mapfile -t systems <<<"$STEPS"
  source .ci/steps.sh
  choose_steps "$@"
  for lane in 1 2; do in_background take_steps "\${systems[@]}"; done
  wait_for_background
  for step in "\${systems[@]}"; do repeat_if_timed_out "$step"; done
  finish`;

function run(steps: readonly string[], names: readonly string[] = [], env = {}) {
  const { status, stdout, stderr } = spawnSync("bash", ["-c", SCRIPT, "run", ...names], {
    cwd: projectRoot,
    env: { PATH: process.env["PATH"], STEPS: steps.join("\n"), ...env },
    encoding: "utf8",
  });
  return { status, stdout, stderr, last: stdout.trimEnd().split("\n").at(-1) };
}

const STEPS = ["broken  exit 3", "a  echo 2 passed, 0 failed", "b  echo 5 passed, 0 failed"];

test("a failed step fails the run and hides no other, and each step runs once", () => {
  const { status, stdout, last } = run(STEPS);
  expect([status, last]).toEqual([1, "7 passed, 1 failed"]);
  expect(stdout).toMatch(/^broken +FAILED +\d+ +\d+ % +\d+ +\d+ %$/m);
});

test("only the named steps run, and an unknown name is refused", () => {
  expect(run(STEPS, ["b"])).toMatchObject({ status: 0, last: "5 passed, 0 failed" });
  expect(run(STEPS, ["c"])).toMatchObject({ status: 2, stderr: expect.stringContaining("broken a b") });
});

test("a skipped test fails the run, and is named at its end", () => {
  const steps = [String.raw`a  printf 'skipped: x\n1 passed, 0 failed\n'`];
  const stdout = expect.stringMatching(/The run took .*\nskipped: x/);
  expect(run(steps)).toMatchObject({ status: 1, stdout, last: "1 passed, 1 failed" });
});

test.each([
  ["a time-out that passes alone is forgiven", "only timed out: x.test.ts\n", 0, 0],
  ["a time-out that fails alone too counts", "only timed out: x.test.ts\n", 1, 2],
  ["a wrong answer gets no second run", "", 0, 2],
  ["an unhandled error gets no second run", "Unhandled Error\nonly timed out: x.test.ts\n", 0, 2],
])("%s", (_title, words, failedAlone, failed) => {
  const env = { first: `${words}8 passed, 2 failed\n`, second: `3 passed, ${failedAlone} failed\n` };
  const { status, stdout, last } = run(["a  tests --project browser"], [], env);
  expect([status, last]).toEqual([Math.sign(failed), `8 passed, ${failed} failed`]);
  expect(stdout.includes("UNSTEADY")).toBe(failed === 0);
});
