// Set-up before the first run: installs the locked dependencies (the pinned Node among them) and builds the
// web app, each only when its input changed. Plain JavaScript that any Node >= 20 runs, with no dependency,
// because it must work before there is a node_modules.
//
//   --runtime     installs only what a book needs, without the tools for tests, types and lint
//   --no-web      does not build the web app
//   --if-missing  does nothing if there is any install
//   --check       only exits with 1 if the install does not match the lockfile, for callers that are using it
import { spawnSync } from "node:child_process";
import { existsSync, linkSync, lstatSync, readFileSync, rmSync, unlinkSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { pinnedNode } from "../packages/raft-store/src/platform/pinned-node.mjs";
import { installWords, provideExec, runScript } from "../packages/raft-store/src/platform/scripts.mjs";
import { startTimeOf } from "../packages/raft-store/src/platform/start-time.mjs";
import { PROCESSOR, SYSTEM } from "../packages/raft-store/src/platform/system.mjs";
import { hashFiles } from "./set-up/hash-files.mjs";
import { installedByNpm, toolFolders } from "./set-up/installed-by-npm.mjs";
import { restorePrepareAfterFailedPack } from "./set-up/packed-manifest.mjs";

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const modules = join(root, "node_modules");
const installStamp = join(modules, ".quorumbook-install");
const webStamp = join(modules, ".quorumbook-web");
/** Says that the last install could not get the pinned Node, so that not every start tries again. */
const ownNodeStamp = join(modules, ".quorumbook-own-node");
const pinned = pinnedNode();
const pinnedProgram = pinned && join(modules, pinned.name, pinned.file);
const lock = join(root, ".bootstrap-lock");
const platform = `${SYSTEM}-${PROCESSOR}`;

const major = Number(process.versions.node.split(".")[0]);
if (major < 20)
  fail(`Node ${process.versions.node} is too old: Quorumbook needs Node 20 or newer to set itself up.`);

const wanted = process.argv.includes("--runtime") ? "runtime" : "tools";

if (process.argv.includes("--check")) process.exit(installIsCurrent() ? 0 : 1);
restorePrepareAfterFailedPack(root);
if (process.argv.includes("--if-missing") && existsSync(join(modules, ".bin"))) {
  if (needsLink()) await withLock(linkPinnedNode);
  process.exit(0);
}

// The page bundles the book, so a tool that serves no page would wait for its build after each change of a rule.
const needsWeb = () => !process.argv.includes("--no-web") && !webIsCurrent();

if (!installIsCurrent() || needsLink() || needsWeb()) {
  await withLock(() => {
    linkPinnedNode();
    if (!installIsCurrent()) adoptInstall();
    if (!installIsCurrent()) install();
    if (needsWeb()) buildWeb();
  });
}
requirePinnedNode();

function installIsCurrent() {
  return [wanted, "tools"].includes(stamped());
}

/** What the last complete install has, unless the lockfile or the system has changed since. */
function stamped() {
  // `npm install --omit=optional` removes the pinned Node, and leaves the stamp.
  if (lacksPinnedNode() && !existsSync(ownNodeStamp)) return undefined;
  const level = ["tools", "runtime"].find((one) => readOr(installStamp) === `${lockfileHash()} ${one}`);
  // `npm prune --omit=dev` removes the tools, and leaves the stamp.
  return level === "tools" && !existsSync(join(modules, "typescript")) ? "runtime" : level;
}

function stamp(level) {
  provideExec(modules);
  writeFileSync(installStamp, `${lockfileHash()} ${level}`);
}

/** Takes what `npm install` or `npm ci` has installed, if that is complete. */
function adoptInstall() {
  const level = installedByNpm(root);
  if (level !== undefined && !lacksPinnedNode() && isNewEnough(pinnedVersion())) stamp(level);
}

function webIsCurrent() {
  return existsSync(join(root, "packages/web/dist/index.html")) && readOr(webStamp) === webHash();
}

function install() {
  // `npm ci` would empty node_modules under a book that runs from it.
  const isInPlace = readOr(installStamp)?.split(" ")[1] === platform;
  if (stamped() === "runtime") {
    say("installing the tools for development …");
    // npm would take the half of a package, which a killed install has left, for a whole one.
    for (const folder of toolFolders(root)) rmSync(folder, { recursive: true, force: true });
    stamp("runtime");
  } else if (isInPlace) {
    say("updating dependencies, because they differ from the lockfile …");
    // If this is interrupted, the next set-up begins again with `npm ci`.
    rmSync(installStamp);
  } else {
    if (existsSync(installStamp)) say("node_modules is from another system or an older lockfile");
    say("installing dependencies (npm ci) …");
    rmSync(installStamp, { force: true });
  }
  runNpm([
    ...(isInPlace ? ["install", "--no-save"] : installWords(modules)),
    // NODE_ENV=production or the user's npm settings would omit these.
    wanted === "tools" ? "--include=dev" : "--omit=dev",
    "--include=optional",
    "--ignore-scripts",
    "--no-audit",
    "--no-fund",
    "--loglevel=error",
  ]);
  linkPinnedNode();
  requireUsable();
  rmSync(ownNodeStamp, { force: true });
  if (lacksPinnedNode()) {
    say(
      `npm could not install ${pinned.name}, so this checkout uses your Node. To try again, delete node_modules.`,
    );
    writeFileSync(ownNodeStamp, "");
  }
  stamp(wanted);
}

function lacksPinnedNode() {
  return pinned !== undefined && !existsSync(pinnedProgram);
}

/** The pinned Node does not run everywhere, for example not on Alpine. A link would then hide the user's own. */
function needsLink() {
  if (pinned === undefined || existsSync(join(modules, ".bin", "node"))) return false;
  return spawnSync(pinnedProgram, ["--version"]).status === 0;
}

/**
 * Each system has its own package for the command `node`. At every install, npm 10 deletes the links of the packages
 * that it skips, and with them the link of this system's package (npm/cli#4362).
 */
function linkPinnedNode() {
  if (needsLink()) runNpm(["rebuild", pinned.name, "--ignore-scripts", "--bin-links"], "ignore");
}

/** npm reports success even if optional packages are missing, and the pinned Node is optional. */
function requireUsable() {
  if (!existsSync(join(root, "node_modules/vite"))) {
    fail("npm ci has left out vite, which builds the web app; look for `omit` in the settings of npm.");
  }
  const version = pinnedVersion();
  if (isNewEnough(version)) return;
  fail(
    `Quorumbook runs on Node 26 or newer, which npm ci could not install here (node is ${version}): ` +
      "try again, or install it yourself.",
  );
}

/** yarn puts its own Node before the pinned one. Only the package's build runs on any Node. */
function requirePinnedNode() {
  const [manager = "npm"] = process.env.npm_config_user_agent?.split("/") ?? [];
  const script = process.env.npm_lifecycle_event;
  if (manager === "npm" || [undefined, "prepare", "prepack"].includes(script)) return;
  const version = nodeVersion(process.env.PATH);
  if (!isNewEnough(version))
    fail(
      `${manager} runs Node ${version} instead of the one that is installed here. Use npm: npm run ${script}`,
    );
}

/** The version of the Node on the PATH that npm run uses. */
function pinnedVersion() {
  return nodeVersion([join(modules, ".bin"), process.env.PATH].join(delimiter));
}

function nodeVersion(PATH) {
  return String(runScript("node", ["--version"], { cwd: root, env: { ...process.env, PATH } }).stdout).trim();
}

function isNewEnough(version) {
  return Number.parseInt(version.slice(1), 10) >= 26;
}

function buildWeb() {
  say("building the web app …");
  // A file that changes during the build may not be in it.
  const inputs = webHash();
  // Through npm run, so that the pinned Node of node_modules/.bin does it.
  runNpm(["run", "-s", "build", "-w", "@quorumbook/web"]);
  writeFileSync(webStamp, inputs);
}

/** Runs npm as this npm does, without the settings that an outer `npm run` leaves in the environment. */
function runNpm(args, stdout = 2) {
  const env = {};
  const kept =
    /^npm_config_(registry|.*proxy|cafile|ca|cache|userconfig|globalconfig|strict_ssl|_auth.*|\/\/.*)$/i;
  for (const [name, value] of Object.entries(process.env)) {
    if (!/^npm_/i.test(name) || kept.test(name)) env[name] = value;
  }
  const cli = process.env.npm_execpath;
  // Standard output belongs to the command that asked for the set-up (it may print JSON), so npm gets stderr.
  const options = { cwd: root, env, stdio: ["ignore", stdout, 2] };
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
  try {
    writeFileSync(draft, lockOf(process.pid));
  } catch (error) {
    fail(
      `the set-up cannot write in ${root} (${error.code}). It needs a user who may write there, and free space.`,
    );
  }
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
  return `${hashFiles(root, ["package-lock.json"])} ${platform}`;
}

function webHash() {
  const own = ["src", "public", "index.html", "package.json"];
  const build = ["vite.config.ts", "laboratory.config.ts", "oldest-browsers.ts"];
  // The page and its laboratory also bundle these packages.
  const bundled = ["betting-core", "client", "raft-store", "server-kit", "sources"];
  return hashFiles(root, [
    "package-lock.json",
    ...[...own, ...build].map((name) => `packages/web/${name}`),
    ...bundled.map((name) => `packages/${name}/src`),
  ]);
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
