// @module-tag linux
// @module-tag feature
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";
import { newFolder } from "@quorumbook/test-support";
import { beforeEach, expect, it } from "vitest";

/** It prints its command, and leaves the files that npm would. */
const NPM = `#!/bin/sh
echo "called: $1 $2 $3" | sed 's/ --include=optional//'
[ -e offline ] && exit 1
mkdir -p node_modules packages/web/dist
case "$*" in
  run*) touch packages/web/dist/index.html ;;
  *--include=dev*) mkdir -p node_modules/typescript; touch node_modules/.package-lock.json ;;
  *) touch node_modules/.package-lock.json ;;
esac
`;
const BUILD = "run -s build";
let root: string;

function write(path: string, text = "") {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text, { mode: 0o755 });
}

function run(...words: string[]) {
  const env = { PATH: `${root}/bin:/usr/bin:/bin` };
  return spawnSync(process.execPath, words, { cwd: root, env, encoding: "utf8" });
}

function npmCalls(...options: string[]) {
  const { status, stdout, stderr } = run("scripts/set-up.mjs", ...options);
  expect({ status, stdout }).toEqual({ status: 0, stdout: "" });
  return stderr.match(/(?<=^called: ).*/gm) ?? [];
}

function changeLockFile() {
  utimesSync(join(root, "node_modules/.package-lock.json"), 1, 1);
  write("package-lock.json", "changed");
}

beforeEach(() => {
  root = newFolder();
  write("bin/npm", NPM);
  write("package-lock.json");
  mkdirSync(join(root, "scripts"));
  for (const file of ["scripts/set-up.mjs", "scripts/hash-files.mjs", "bin/quorumbook.mjs"])
    copyFileSync(join(projectRoot, file), join(root, file));
});

it("installs only what a start needs, and later adds the tools without emptying node_modules", () => {
  expect(npmCalls("--runtime")).toEqual(["ci --omit=dev", BUILD]);
  expect(npmCalls("--runtime")).toEqual([]);
  expect(npmCalls()).toEqual(["install --no-save --include=dev", BUILD]);
  expect(npmCalls("--runtime")).toEqual([]);
});

it("builds the page again after a change of its sources, unless it is told not to", () => {
  npmCalls();
  write("packages/web/test/a.test.ts");
  expect(npmCalls()).toEqual([]);
  write("packages/client/src/index.ts");
  expect(npmCalls("--no-web")).toEqual([]);
  expect(npmCalls()).toEqual([BUILD]);
});

it("sets up a fresh clone for a single command, but leaves an older install alone", () => {
  expect(npmCalls("--runtime", "--if-missing")).toEqual(["ci --omit=dev", BUILD]);
  changeLockFile();
  expect(npmCalls("--runtime", "--if-missing")).toEqual([]);
});

it("follows a failed update with a clean install", () => {
  npmCalls();
  changeLockFile();
  write("offline");
  const { status, stderr } = run("scripts/set-up.mjs");
  expect(status).toBe(1);
  expect(stderr).toMatch(/^quorumbook: Command failed: npm install .*\n$/m);
  rmSync(join(root, "offline"));
  expect(npmCalls()).toEqual(["ci --include=dev", BUILD]);
});

it.each(["scripts/set-up.mjs", "bin/quorumbook.mjs"])("%s gives an older Node one sentence", (file) => {
  write("old.mjs", 'Object.defineProperty(process.versions, "node", { value: "24.1.0" });');
  expect(run("--import=./old.mjs", file)).toMatchObject({
    status: 1,
    stderr: "quorumbook: this is Node 24.1.0, but Quorumbook needs Node 26 or newer.\n",
  });
});

it("the lock file has no address, no copy of Node, and nothing among its tools that a start needs", () => {
  const text = readFileSync(join(projectRoot, "package-lock.json"), "utf8");
  const { packages } = JSON.parse(text);
  expect(text).not.toMatch(/"resolved": "\w+:/);
  expect(Object.keys(packages).filter((name) => packages[name].bin?.node)).toEqual([]);
  for (const name of ["vite", "rolldown", "swagger-ui-dist"])
    expect(packages[`node_modules/${name}`].dev, name).toBeUndefined();
});
