// Set-up before the first run: installs the locked dependencies (the pinned Node among them) and builds the
// web app, each only when its input changed. Plain JavaScript that any Node >= 20 runs, with no dependency,
// because it must work before there is a node_modules.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  existsSync,
  linkSync,
  lstatSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  unlinkSync,
  writeFileSync,
} from "node:fs";
import { delimiter, dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { installWords, provideExec, runScript } from "../packages/raft-store/src/platform/scripts.mjs";
import { startTimeOf } from "../packages/raft-store/src/platform/start-time.mjs";
import { PROCESSOR, SYSTEM } from "../packages/raft-store/src/platform/system.mjs";

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const modules = join(root, "node_modules");
const installStamp = join(modules, ".quorumbook-install");
const webStamp = join(modules, ".quorumbook-web");
const lock = join(root, ".bootstrap-lock");

const major = Number(process.versions.node.split(".")[0]);
if (major < 20)
  fail(`Node ${process.versions.node} is too old: Quorumbook needs Node 20 or newer to set itself up.`);

// Only checks whether the dependencies match the lockfile, for callers that are using them.
if (process.argv.includes("--check")) process.exit(installIsCurrent() ? 0 : 1);

// The page bundles the book, so a tool that serves no page would wait for its build after each change of a rule.
const needsWeb = () => !process.argv.includes("--no-web") && !webIsCurrent();

if (!installIsCurrent() || needsWeb()) {
  await withLock(() => {
    if (!installIsCurrent()) install();
    if (needsWeb()) buildWeb();
  });
}

function installIsCurrent() {
  return readOr(installStamp) === lockfileHash();
}

function webIsCurrent() {
  return existsSync(join(root, "packages/web/dist/index.html")) && readOr(webStamp) === webHash();
}

function install() {
  if (existsSync(installStamp)) say("node_modules is from another system or an older lockfile");
  say("installing dependencies (npm ci) …");
  rmSync(installStamp, { force: true });
  // NODE_ENV=production or the user's npm settings would omit these.
  const everything = ["--include=dev", "--include=optional"];
  runNpm([
    ...installWords(modules),
    ...everything,
    "--ignore-scripts",
    "--no-audit",
    "--no-fund",
    "--loglevel=error",
  ]);
  requireUsable();
  provideExec(modules);
  writeFileSync(installStamp, lockfileHash());
}

/** npm reports success even if optional packages are missing, and the pinned Node is optional. */
function requireUsable() {
  if (!existsSync(join(root, "node_modules/vite"))) {
    fail("npm ci has left out vite, which builds the web app; look for `omit` in the settings of npm.");
  }
  const version = String(runPinnedNode(["--version"]).stdout);
  const [major, minor] = version.slice(1).split(".").map(Number);
  if (major > 22 || (major === 22 && minor >= 18)) return;
  fail(
    `Quorumbook runs on Node 22.18 or newer, which npm ci could not install here (node is ${version.trim()}): ` +
      "try again, or install it yourself.",
  );
}

function runPinnedNode(args) {
  // The PATH that npm run uses.
  const PATH = [join(modules, ".bin"), process.env.PATH].join(delimiter);
  return runScript("node", args, { cwd: root, env: { ...process.env, PATH } });
}

function buildWeb() {
  say("building the web app …");
  // Through npm run, so that the pinned Node of node_modules/.bin does it.
  runNpm(["run", "-s", "build", "-w", "@quorumbook/web"]);
  writeFileSync(webStamp, webHash());
}

/** Runs npm as this npm does, without the settings that an outer `npm run` leaves in the environment. */
function runNpm(args) {
  const env = {};
  const kept =
    /^npm_config_(registry|.*proxy|cafile|ca|cache|userconfig|globalconfig|strict_ssl|_auth.*|\/\/.*)$/i;
  for (const [name, value] of Object.entries(process.env)) {
    if (!/^npm_/i.test(name) || kept.test(name)) env[name] = value;
  }
  const cli = process.env.npm_execpath;
  // Standard output belongs to the command that asked for the set-up (it may print JSON), so npm gets stderr.
  const options = { cwd: root, env, stdio: ["ignore", 2, 2] };
  const isNpm = cli && /npm-cli\.[cm]?js$/.test(cli);
  const result = isNpm
    ? spawnSync(process.execPath, [cli, ...args], options)
    : runScript("npm", args, options);
  if (result.error) fail(`cannot run npm: ${result.error.message}`);
  if (result.signal) process.kill(process.pid, result.signal);
  if (result.status !== 0) fail(`npm ${args.join(" ")} failed; see its messages above.`);
}

/** Runs `work` in one process at a time. */
async function withLock(work) {
  for (let told = false; !takeLock(); await new Promise((resolve) => setTimeout(resolve, 250))) {
    const holder = readLock();
    if (holder === undefined) continue;
    const pid = Number.parseInt(holder, 10);
    if (holder !== lockOf(pid)) removeLock();
    else if (!told) say(`waiting for process ${pid}, which is doing the set-up …`);
    told ||= holder === lockOf(pid);
  }
  process.on("exit", removeLock);
  work();
}

/** Identifies the lock's holder. A restarted container reuses process ids, so the start time is included. */
function lockOf(pid) {
  return `${pid} ${startTimeOf(pid)}`;
}

/** In some versions of Node, rmSync silently skips a dangling symlink. */
function removeLock() {
  try {
    unlinkSync(lock);
  } catch (error) {
    if (error.code !== "ENOENT") rmSync(lock, { recursive: true, force: true });
  }
}

/** A hard link appears atomically with its text, and needs no privilege on Windows. */
function takeLock() {
  const draft = `${lock}.${process.pid}`;
  writeFileSync(draft, lockOf(process.pid));
  try {
    linkSync(draft, lock);
    return true;
  } catch (error) {
    if (error.code === "EEXIST") return false;
    throw error;
  } finally {
    rmSync(draft);
  }
}

/** Returns undefined if the lock was just released. Earlier versions left a folder or a symlink, which names nobody. */
function readLock() {
  return lstatSync(lock, { throwIfNoEntry: false })?.isFile() === false ? "" : readOr(lock);
}

function lockfileHash() {
  const hash = createHash("sha256").update(readFileSync(join(root, "package-lock.json")));
  return hash.update(`${SYSTEM}-${PROCESSOR}`).digest("hex");
}

function webHash() {
  const hash = createHash("sha256").update(lockfileHash());
  const add = (path) => {
    if (!existsSync(path)) return;
    if (statSync(path).isDirectory()) {
      for (const name of readdirSync(path).sort()) add(join(path, name));
    } else {
      hash.update(relative(root, path)).update(readFileSync(path));
    }
  };
  for (const name of [
    "src",
    "public",
    "index.html",
    "vite.config.ts",
    "laboratory.config.ts",
    "package.json",
  ]) {
    add(join(root, "packages/web", name));
  }
  // The page and its laboratory also bundle these packages.
  for (const name of ["betting-core", "client", "raft-store", "server-kit", "sources"])
    add(join(root, "packages", name, "src"));
  return hash.digest("hex");
}

function readOr(path) {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return undefined;
  }
}

function say(text) {
  process.stderr.write(`quorumbook: ${text}\n`);
}

function fail(text) {
  say(text);
  process.exit(1);
}
