// @module-tag feature
// The trial `stranger` packs a whole fresh clone. This checks only how that begins and ends.
import { cpSync, mkdirSync, readFileSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";
import { newFolder, outputOf, runToEnd } from "@quorumbook/test-support";
import { expect, test } from "vitest";

function newCheckout() {
  const cwd = newFolder();
  const files = ["bootstrap.mjs", "run.mjs", "build-package.mjs", "pack-hook.mjs", "set-up"].map(
    (name) => `scripts/${name}`,
  );
  for (const path of [...files, "packages/raft-store/src/platform"])
    cpSync(join(projectRoot, path), join(cwd, path), { recursive: true });
  const { prepare, prepack, postpack } = JSON.parse(
    readFileSync(join(projectRoot, "package.json"), "utf8"),
  ).scripts;
  // Without dependencies, the real npm needs no registry.
  const manifest = { name: "quorumbook", version: "1.0.0" };
  const text = JSON.stringify({ ...manifest, scripts: { prepare, prepack, postpack } });
  writeFileSync(join(cwd, "package.json"), text);
  writeFileSync(
    join(cwd, "package-lock.json"),
    JSON.stringify({ lockfileVersion: 3, packages: { "": manifest } }),
  );
  const isUnchanged = () => readFileSync(join(cwd, "package.json"), "utf8") === text;
  const pack = (...words: string[]) =>
    runToEnd(["npm", "pack", "--offline", ...words], { cwd, env: { HOME: cwd } });
  return { cwd, isUnchanged, pack };
}

function newBuiltCheckout() {
  const checkout = newCheckout();
  writeFileSync(join(checkout.cwd, "scripts/run.mjs"), "");
  return checkout;
}

test("npm pack begins by setting a fresh clone up", async () => {
  const { err } = await newCheckout().pack();
  expect(err).toMatch(/^quorumbook: installing dependencies.*^quorumbook: npm ci has left out vite/ms);
});

test("the tarball has no script that npm takes for an install script, and the checkout keeps its own", async () => {
  const { cwd, isUnchanged, pack } = newBuiltCheckout();
  await pack();
  const packed = await outputOf(["tar", "-xzOf", "quorumbook-1.0.0.tgz", "package/package.json"], { cwd });
  expect(JSON.parse(packed).scripts).not.toHaveProperty("prepare");
  expect(isUnchanged()).toBe(true);
});

test("after a pack that has failed, a later set-up gives the checkout its script back", async () => {
  const { cwd, isUnchanged, pack } = newBuiltCheckout();
  mkdirSync(join(cwd, "node_modules/.bin"), { recursive: true });
  const setUp = () => outputOf([process.execPath, "scripts/bootstrap.mjs", "--if-missing"], { cwd });
  await pack("--pack-destination", "no/such/folder");
  // It cannot tell yet that npm has ended.
  await setUp();
  expect(isUnchanged()).toBe(false);
  utimesSync(join(cwd, "package.json"), 0, 0);
  await setUp();
  expect(isUnchanged()).toBe(true);
});
