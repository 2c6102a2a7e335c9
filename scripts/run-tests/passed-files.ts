// CI repeats a step by running the same command again. In between, the file that PASSED_FILES names keeps the test files
// that have passed, so that only the others run twice.
import { appendFileSync, existsSync, readFileSync } from "node:fs";

const list = process.env["PASSED_FILES"];

export function passedEarlier(project: string): string[] {
  if (list === undefined || !existsSync(list)) return [];
  const lines = readFileSync(list, "utf8").split("\n");
  return lines.filter((line) => line.startsWith(`${project} `)).map((line) => line.slice(project.length + 1));
}

/** vitest ignores `--exclude` in a project with its own list, so passed files leave the filters too. No filter would mean all files. */
export function withoutPassed(filters: readonly string[], passed: readonly string[]): string[] {
  const left = filters.filter((filter) => !passed.includes(filter));
  return [...passed.map((file) => `--exclude=${file}`), ...(left.length > 0 ? left : filters)];
}

export function notePassed(project: string, files: readonly string[]): void {
  if (list !== undefined) appendFileSync(list, files.map((file) => `${project} ${file}\n`).join(""));
}
