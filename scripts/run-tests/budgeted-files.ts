import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { importsOf } from "../tidy/imports-of.ts";
import { projectFile } from "../tidy/project-file.ts";

const BUDGET = "@quorumbook/test-support/budget";
const TEST_FOLDERS = ["packages/*/test", "scripts/test", "test"];

/** The test files that try more when they are given time: they import the budget, themselves or through a helper. */
export function budgetedFiles(root: string): string[] {
  const patterns = TEST_FOLDERS.map((folder) => `${folder}/**/*.ts`);
  const files = globSync(patterns, { cwd: root }).map((path) => ({
    path,
    imports: importsOf(projectFile(path, readFileSync(join(root, path), "utf8"))),
  }));
  const budgeted = new Set([BUDGET]);
  // The loop also visits what it adds.
  for (const module of budgeted) {
    for (const { path, imports } of files)
      if (imports.some(({ target, specifier }) => (target ?? specifier) === module)) budgeted.add(path);
  }
  return [...budgeted].filter((path) => path.endsWith(".test.ts")).toSorted();
}
