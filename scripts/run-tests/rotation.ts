// The gate runs one slice of the test files that its other steps leave out, so that they cannot rot unnoticed.
import { execFileSync } from "node:child_process";
import type { Tag, TestFile } from "./tags.ts";

/** A slice then has about seven files, which fits the gate's 30 minutes. */
export const SLICES = 40;

const NOT_ROTATED: readonly Tag[] = ["compatibility", "journey", "retry", "acceptance", "slow"];

/** @param slice from 0 to `SLICES - 1` */
export function filesOfSlice(files: readonly TestFile[], slice: number): string[] {
  return files
    .filter(({ path, tags }) => tags.includes("long") || /\/(?:integration|browser)\//.test(path))
    .filter(({ tags }) => !NOT_ROTATED.some((tag) => tags.includes(tag)))
    .filter((_, at) => at % SLICES === slice)
    .map(({ path }) => path);
}

/** The same commit always gets the same slice, also in a shallow clone. */
export function sliceOfCommit(root: string): number {
  const commit = execFileSync("git", ["rev-parse", "HEAD"], { cwd: root, encoding: "utf8" });
  return Number.parseInt(commit.slice(0, 8), 16) % SLICES;
}
