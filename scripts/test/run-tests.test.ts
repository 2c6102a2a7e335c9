// @module-tag feature
// @module-tag linux
import { execFileSync } from "node:child_process";
import { globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";
import { describe, expect, it, onTestFinished } from "vitest";
import { budgetedFiles } from "../run-tests/budgeted-files.ts";
import { type Failure, type FileReport, judgeRun } from "../run-tests/judge-run.ts";
import { withoutPassed } from "../run-tests/passed-files.ts";
import { filesOfSlice, SLICES } from "../run-tests/rotation.ts";
import { TAGS, testFiles } from "../run-tests/tags.ts";
import { isInstalled } from "../run-tests/test-groups.ts";

const failure = (name: string, message = "no"): Failure => ({ where: "a test", name, message });

function file(path: string, more: Partial<FileReport> = {}): FileReport {
  return { path, passed: 1, failed: 0, skipped: [], failures: [], ...more };
}

describe("the count of a test run", () => {
  const judge = (...files: FileReport[]) => judgeRun({ files, unhandled: [] }, 1, true);

  it("tells passed, failed and skipped tests apart", () => {
    const failures = [failure("Error", "first\nin two lines"), failure("Error", "second")];
    expect(judge(file("a", { failed: 2, failures }), file("b", { skipped: ["later"] }))).toEqual({
      passed: 2,
      failed: 2,
      skipped: ["b: later"],
      passedFiles: ["b"],
      firstErrors: ["a test: Error: first"],
      fatal: [],
    });
  });

  it("counts a failed hook as one failure, and not the tests behind it as skipped", () => {
    const verdict = judge(file("a", { passed: 0, skipped: ["x", "y"], failures: [failure("Error")] }));
    expect(verdict).toMatchObject({ failed: 1, skipped: [], passedFiles: [] });
  });

  it("never reports 0 failures for a failed run", () => {
    expect(judge(file("a"))).toMatchObject({ failed: 1, fatal: [expect.any(String)] });
    expect(judgeRun(undefined, 137, true)).toMatchObject({
      failed: 1,
      fatal: [expect.stringContaining("137")],
    });
  });
});

describe("a second try", () => {
  const isAllowed = (hasProcesses: boolean, ...failures: Failure[]) =>
    judgeRun({ files: [file("a", { failed: 1, failures })], unhandled: [] }, 1, hasProcesses).fatal.length ===
    0;
  const slow = failure("Error", "Test timed out in 120000ms.");

  it("of a test with processes depends on the types of its errors, and not on their words", () => {
    expect(isAllowed(true, slow, failure("AssertionError", "SafetyViolation: a lost bet"))).toBe(true);
    expect(isAllowed(true, slow, failure("SafetyViolation", "timed out"))).toBe(false);
  });

  it("of a unit test needs a time-out", () => {
    expect(isAllowed(false, slow, failure("TimeoutError"))).toBe(true);
    expect(isAllowed(false, slow, failure("AssertionError", slow.message))).toBe(false);
  });

  it("after an unhandled error runs all files, since an earlier one may have caused it", () => {
    const unhandled = [{ ...failure("TypeError"), file: "b", stack: "" }];
    expect(judgeRun({ files: [file("a"), file("b")], unhandled }, 1, true).passedFiles).toEqual([]);
  });

  it.each([
    ["is allowed after a test's own unhandled error", "a", "/packages/test-support/src/kit/http.ts", 0],
    ["is refused after an unhandled error of the product", "a", "/packages/raft-store/src/raft-node.ts", 1],
    ["is refused if the tests' process has died", undefined, "/node_modules/vitest/pool.js", 1],
  ])("%s", (_title, running, stack, fatal) => {
    const unhandled = [{ ...failure("TypeError"), file: running, stack }];
    const verdict = judgeRun({ files: [file("a")], unhandled }, 1, true);
    expect([verdict.failed, verdict.fatal.length]).toEqual([1, fatal]);
  });
});

it("each filter in a step of CI finds a test file, so that a renamed test cannot drop out", () => {
  const bash = (...words: string[]) =>
    execFileSync("bash", words, { cwd: projectRoot, encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] });
  const written = [...bash(".ci/run", "--list").matchAll(/(?:--project \w+ )+(.*)/g)].map(
    ([, words]) => words,
  );
  const filters = bash("-c", `echo ${written.join(" ")}`)
    .trim()
    .split(" ")
    .filter((word) => !word.startsWith("-"));
  const files = globSync("{packages/*/test,scripts/test,test}/**/*.test.ts", { cwd: projectRoot });
  expect(filters).toContain("galera.test.ts");
  expect(filters.filter((filter) => !files.some((path) => path.includes(filter)))).toEqual([]);
});

it("every tag is in use, and no file has an unknown one", () => {
  expect(new Set(testFiles(projectRoot).flatMap(({ tags }) => tags))).toEqual(new Set(Object.keys(TAGS)));
});

it("the slices of the rotation have each file once, except those that the gate runs and the slow ones", () => {
  const rotated = [
    ...Array.from({ length: 100 }, (_, at) => ({ path: `test/integration/${at}.test.ts`, tags: [] })),
    { path: "test/browser/page.test.ts", tags: [] },
    { path: "test/search.test.ts", tags: ["long"] },
  ];
  const others = [
    { path: "test/quick.test.ts", tags: [] },
    { path: "test/released.test.ts", tags: ["long", "compatibility"] },
    { path: "test/integration/install.test.ts", tags: ["slow"] },
  ];
  const slices = Array.from({ length: SLICES }, (_, slice) => filesOfSlice([...others, ...rotated], slice));
  expect(slices.flat().toSorted()).toEqual(rotated.map(({ path }) => path).toSorted());
  expect(Math.max(...slices.map(({ length }) => length))).toBe(Math.ceil(rotated.length / SLICES));
});

it("the files with a budget are those that import it, themselves or through helpers", () => {
  const root = mkdtempSync(join(tmpdir(), "quorumbook-budgets-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = join(root, "packages/book/test");
  mkdirSync(folder, { recursive: true });
  const imports = {
    "direct.test.ts": "@quorumbook/test-support/budget",
    "far.test.ts": "./helper.ts",
    "helper.ts": "./lives.ts",
    "lives.ts": "@quorumbook/test-support/budget",
    "plain.test.ts": "@quorumbook/test-support",
  };
  for (const [name, from] of Object.entries(imports))
    writeFileSync(join(folder, name), `import { x } from "${from}";\n`);
  expect(budgetedFiles(root)).toEqual([
    "packages/book/test/direct.test.ts",
    "packages/book/test/far.test.ts",
  ]);
});

describe("looking for a program", () => {
  it("finds it in any folder of the path, under any of its names", () => {
    const folder = mkdtempSync(join(tmpdir(), "quorumbook-path-"));
    try {
      mkdirSync(join(folder, "bin"));
      writeFileSync(join(folder, "bin/second-name"), "");
      const path = `${join(folder, "nowhere")}:${join(folder, "bin")}`;
      expect(isInstalled(["first-name", "second-name"], path)).toBe(true);
      expect(isInstalled(["first-name"], path)).toBe(false);
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });
});

it("a second try names only the files that have not passed, and never widens to all files", () => {
  const [one, other] = ["one.test.ts", "other.test.ts"];
  expect(withoutPassed([one, other], [one])).toEqual([`--exclude=${one}`, other]);
  expect(withoutPassed([one], [one])).toEqual([`--exclude=${one}`, one]);
});
