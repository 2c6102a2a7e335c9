#!/usr/bin/env node
// The command of the installed package, in JavaScript for Node 20. It finds a newer Node for the rest, and exits when
// the shell that npm started it through exits.
import { spawn } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

const PARENT_CHECK_MS = 200;

const main = fileURLToPath(new URL("../dist/main.js", import.meta.url));

if (!existsSync(main)) {
  fail(
    "this installation is not complete: its programs are built by an install script, and install scripts were " +
      "switched off (ignore-scripts). Install it again with --ignore-scripts=false, or install the packed tarball. " +
      "In a checkout, use npm start.",
  );
}
const { isParentGone, passSignalsOn, pinnedNode, raise, renameFileSync, runScript, survivesHangUp } =
  await import(new URL("../dist/platform.js", import.meta.url).href);
const pinned = pinnedNode();
endWithParent();
if (isNewEnough(process.versions.node)) await import(pathToFileURL(main).href);
else if (pinned === undefined) fail("Quorumbook needs Node 26 or newer: install it.");
else runOn(cachedNode() ?? fetchNode());

/** npm run and npx start this through a shell that exits on SIGTERM without passing it on. */
function endWithParent() {
  if (process.env.npm_command === undefined) return;
  const parent = process.ppid;
  const watch = setInterval(() => {
    if (!isParentGone(parent)) return;
    clearInterval(watch);
    raise("SIGTERM");
  }, PARENT_CHECK_MS);
  watch.unref();
  // Under nohup, a hang-up ends npm and its shell, but must not end this command.
  if (survivesHangUp()) process.on("SIGHUP", () => clearInterval(watch));
}

function isNewEnough(version) {
  return Number.parseInt(version, 10) >= 26;
}

function cachedNode() {
  const node = join(nodeFolder(), "node_modules", pinned.name, pinned.file);
  return existsSync(node) ? node : undefined;
}

/** Installs Node from npm's registry into the user's cache folder, once and atomically. */
function fetchNode() {
  say(`this is Node ${process.versions.node}; fetching Node ${pinned.version} once, from npm's registry …`);
  const folder = nodeFolder();
  mkdirSync(join(folder, ".."), { recursive: true });
  const fetched = mkdtempSync(`${folder}-`);
  const options = [
    "--prefix",
    ".",
    "--no-save",
    "--ignore-scripts",
    "--no-audit",
    "--no-fund",
    "--loglevel=error",
  ];
  const { status } = runScript("npm", ["install", ...options, `${pinned.name}@${pinned.version}`], {
    cwd: fetched,
    env: withoutOuterNpm(process.env),
    stdio: ["ignore", 2, 2],
  });
  if (status === 0 && cachedNode() === undefined) {
    rmSync(folder, { recursive: true, force: true });
    renameFileSync(fetched, folder);
  }
  rmSync(fetched, { recursive: true, force: true });
  return (
    cachedNode() ??
    fail("Quorumbook needs Node 26 or newer, and npm could not fetch it here: install it yourself.")
  );
}

function nodeFolder() {
  const cache = process.env.XDG_CACHE_HOME || join(homedir(), ".cache");
  return join(cache, "quorumbook", `node-${pinned.version}`);
}

/** An outer npx or npm run leaves its own settings in the environment; only those that reach the registry may stay. */
function withoutOuterNpm(env) {
  const kept =
    /^npm_config_(registry|.*proxy|cafile|ca|cache|userconfig|globalconfig|strict_ssl|_auth.*|\/\/.*)$/i;
  return Object.fromEntries(Object.entries(env).filter(([name]) => !/^npm_/i.test(name) || kept.test(name)));
}

function runOn(node) {
  const child = spawn(node, [main, ...process.argv.slice(2)], { stdio: "inherit" });
  passSignalsOn(child);
  child.on("error", (error) => fail(`cannot run ${node}: ${error.message}`));
  child.on("exit", (code) => process.exit(code ?? 1));
}

function say(text) {
  process.stderr.write(`quorumbook: ${text}\n`);
}

function fail(text) {
  say(text);
  return process.exit(1);
}
