import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { budgetedFiles } from "../run-tests/budgeted-files.ts";
import { countResults } from "../run-tests/count-results.ts";
import { isInstalled } from "../run-tests/test-groups.ts";

function report(...files: { status: string; tests: string[] }[]): string {
  return JSON.stringify({
    testResults: files.map(({ status, tests }, at) => ({
      name: `file-${at}`,
      status,
      assertionResults: tests.map((test, number) => ({ status: test, fullName: `test ${number}` })),
    })),
  });
}

describe("the count of a test run", () => {
  it("tells passed, failed and skipped tests apart", () => {
    const json = report(
      { status: "failed", tests: ["passed", "failed", "pending"] },
      { status: "passed", tests: ["passed"] },
    );
    expect(countResults(json, 1)).toEqual({
      passed: 2,
      failed: 1,
      skipped: ["file-0: test 2"],
      timedOut: [],
    });
  });

  it("counts a file that cannot be loaded as a failure", () => {
    expect(countResults(report({ status: "failed", tests: [] }), 1)).toMatchObject({ passed: 0, failed: 1 });
  });

  it("never reports 0 failures for a failed run", () => {
    expect(countResults(report({ status: "passed", tests: ["passed"] }), 1)).toMatchObject({ failed: 1 });
    expect(countResults(undefined, 137)).toMatchObject({ passed: 0, failed: 1 });
  });
});

describe("a second run", () => {
  const timedOut = (...files: string[][]) => {
    const testResults = files.map((failureMessages, at) => ({
      name: `file-${at}`,
      status: "failed",
      assertionResults: [{ status: "failed", fullName: "a test", failureMessages }],
    }));
    return countResults(JSON.stringify({ testResults }), 1).timedOut;
  };
  const slow = "Error: Test timed out in 120000ms.";

  it("is allowed for files that only ran out of time", () => {
    expect(timedOut([slow], ["TimeoutError: locator.click: Timeout 20000ms exceeded."])).toEqual([
      "file-0",
      "file-1",
    ]);
  });

  it.each([
    "AssertionError: expected 9900 to be 10000",
    "AssertionError: expected 'timed out' to be 'accepted'",
    "Error: the digests differ\n    at timed out",
  ])("is allowed for no file after a wrong answer: %j", (wrong) => {
    expect(timedOut([slow], [wrong])).toEqual([]);
    expect(timedOut([slow, wrong])).toEqual([]);
  });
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
