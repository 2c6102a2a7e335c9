// @module-tag long
// What a user copies from the libraries' pages, and what an import says on a Node that is too old.
import { spawnSync } from "node:child_process";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { newFolder } from "@quorumbook/test-support";
import { expect, test } from "vitest";

const root = join(import.meta.dirname, "../..");
const samples = globSync(["README.md", "packages/*/README.md", "docs/guides/*.md", "examples/*/*.ts"], {
  cwd: root,
});
const samplesWith = (isWrong: (text: string) => boolean) =>
  samples.filter((path) => isWrong(readFileSync(join(root, path), "utf8")));

test('every sample that starts a cluster has begin: "all"', () => {
  expect(samplesWith((text) => text.includes("RaftStore.open(")).length).toBeGreaterThan(4);
  expect(samplesWith((text) => text.includes("RaftStore.open(") && !/[^`]begin: "all"/.test(text))).toEqual(
    [],
  );
});

test("samples import from the package quorumbook, which pack:libraries renames for its own packages", () => {
  expect(samplesWith((text) => text.includes('from "@quorumbook/'))).toEqual([]);
});

test.each([
  ["raft-store", "raft-store.js"],
  ["betting-core", "betting-core-file.js"],
])("%s names the Node that it needs if node:sqlite is missing", async (name, entry) => {
  const folder = newFolder();
  const { bundleLibrary } = (await import(new URL("../bundle-libraries.mjs", import.meta.url).href)) as {
    bundleLibrary: (name: string, file: string) => Promise<void>;
  };
  await bundleLibrary(name, join(folder, `${name}.js`));
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  const run = (...flags: string[]) =>
    spawnSync(process.execPath, [...flags, join(folder, entry)], { encoding: "utf8" });
  expect(run().status).toBe(0);
  expect(run("--no-experimental-sqlite").stderr).toContain(
    `needs Node 22.18 or later, but this is Node ${process.versions.node}`,
  );
});
