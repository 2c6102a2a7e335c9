// @module-tag feature
// The trial `stranger` packs a whole fresh clone. This checks only how that begins.
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";
import { newFolder, runToEnd } from "@quorumbook/test-support";
import { expect, test } from "vitest";

test("npm pack begins by setting a fresh clone up", async () => {
  const cwd = newFolder();
  const scripts = ["bootstrap.mjs", "run.mjs", "build-package.mjs", "set-up"].map(
    (name) => `scripts/${name}`,
  );
  for (const path of [...scripts, "packages/raft-store/src/platform"])
    cpSync(join(projectRoot, path), join(cwd, path), { recursive: true });
  const { prepare } = JSON.parse(readFileSync(join(projectRoot, "package.json"), "utf8")).scripts;
  // Without dependencies, the real npm needs no registry.
  const manifest = { name: "quorumbook", version: "1.0.0" };
  writeFileSync(join(cwd, "package.json"), JSON.stringify({ ...manifest, scripts: { prepare } }));
  writeFileSync(
    join(cwd, "package-lock.json"),
    JSON.stringify({ lockfileVersion: 3, packages: { "": manifest } }),
  );
  const { err } = await runToEnd(["npm", "pack", "--offline"], { cwd, env: { HOME: cwd } });
  expect(err).toMatch(/^quorumbook: installing dependencies.*^quorumbook: npm ci has left out vite/ms);
});
