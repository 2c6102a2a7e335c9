// A test file says when it runs, with vitest's `@module-tag` comment. Files are selected here, by their text, because
// vitest's own filter would load every file and report the unselected tests as skipped.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const TAGS = {
  long: "A unit file that takes a second or more with its smallest budget. `npm test` leaves it out.",
  feature: "The details of a feature, which would double the time of `npm test`. The gate runs them.",
  linux: "Needs a shell, /proc, systemd, file modes or a second loopback address.",
  compatibility: "Compares this checkout with the stored releases. The gate runs it with its full budget.",
  journey: "A main journey in the browser. The gate runs it.",
  retry: "The gateway's retries, or a socket that resumes. The gate runs it.",
  acceptance: "The whole interface on three nodes. The gate runs it.",
  slow: "Takes minutes or needs the machine to itself, so the gate's rotation leaves it out.",
} as const;

export type Tag = keyof typeof TAGS;

export interface TestFile {
  /** From the root of the checkout, with forward slashes. */
  readonly path: string;
  readonly tags: readonly string[];
}

export const isLinux = process.platform === "linux";

export function isTag(name: string): name is Tag {
  return Object.hasOwn(TAGS, name);
}

/** All test files, sorted by path. */
export function testFiles(root: string): TestFile[] {
  return globSync("{packages/*/test,scripts/test,test}/**/*.test.ts", { cwd: root })
    .map((path) => path.replaceAll("\\", "/"))
    .toSorted()
    .map((path) => ({
      path,
      tags: readFileSync(join(root, path), "utf8").match(/(?<=^\/\/ @module-tag )\S+/gm) ?? [],
    }));
}

/** The paths of the files that have any of these tags. */
export function taggedFiles(root: string, ...wanted: readonly Tag[]): string[] {
  return testFiles(root)
    .filter(({ tags }) => wanted.some((tag) => tags.includes(tag)))
    .map(({ path }) => path);
}
