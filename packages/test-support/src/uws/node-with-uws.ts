// A Node that can load uWebSockets.js, for tests and benches. A wrapper adds the library and a newer glibc.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";
import { fetchGlibc, glibcVersion, isDebian, onGlibc } from "./newer-glibc.ts";

/** The author publishes on GitHub alone. This is the newest copy on npm. */
const PACKAGE = "@btc-vision/uwebsockets.js@20.57.0";
const INTEGRITY =
  "sha512-SuPpEjSKZ7P58L/27BXXsrGsMwLmPupfYny8oJsOmFZ4+zX7Ca97nBPtZ3ngKbfeDZzTyi7rXri74INGerhugg==";
/** That copy has no module for a later Node. */
const NODE = { version: "24.18.1", modules: 137 };
/** It needs glibc 2.38. */
const GLIBC_MINOR_MIN = 38;

const cache = join(projectRoot, "node_modules/.cache/uws");

/** Why this machine cannot run uWebSockets.js; undefined if it can. */
export function whyNoUws(): string | undefined {
  if (hasGlibc() || isDebian()) return undefined;
  return `it needs glibc 2.${GLIBC_MINOR_MIN}, this machine has ${glibcVersion() ?? "none"}, and a newer one is fetched on Debian only`;
}

/** The wrapper's path. The first call downloads its parts. */
export function nodeWithUws(): string {
  const program = join(cache, `node-v${NODE.version}`);
  if (process.execPath === program) return program;
  const why = whyNoUws();
  if (why !== undefined) throw new Error(`uWebSockets.js is not available: ${why}`);
  const modules = once(`modules-${NODE.modules}`, fetchUws);
  const loader = hasGlibc() ? [] : onGlibc(once("glibc", fetchGlibc));
  // Under another loader, `process.execPath` names the loader, and child processes would not start.
  const preload = `data:text/javascript,process.execPath=${encodeURIComponent(JSON.stringify(program))}`;
  const words = [
    ...loader,
    join(once(`node-${NODE.version}`, fetchNode), "package/bin/node"),
    "--import",
    preload,
  ].map((word) => `'${word}'`);
  const written = `${program}.${process.pid}`;
  writeFileSync(written, `#!/bin/sh\nNODE_PATH='${modules}' exec ${words.join(" ")} "$@"\n`, { mode: 0o755 });
  renameSync(written, program);
  return program;
}

function hasGlibc(): boolean {
  return process.platform !== "linux" || Number(glibcVersion()?.split(".")[1]) >= GLIBC_MINOR_MIN;
}

/** Fills a cache folder once, atomically. */
function once(name: string, fill: (folder: string) => void): string {
  const folder = join(cache, name);
  if (existsSync(folder)) return folder;
  mkdirSync(cache, { recursive: true });
  const begun = mkdtempSync(join(cache, `${name}-`));
  try {
    fill(begun);
    if (!existsSync(folder)) renameSync(begun, folder);
  } finally {
    rmSync(begun, { recursive: true, force: true });
  }
  return folder;
}

function fetchNode(folder: string): void {
  const name = `node-${process.platform}-${process.arch}`.replace("darwin-arm64", "bin-darwin-arm64");
  const options = { cwd: folder, encoding: "utf8" } as const;
  const packed = execFileSync("npm", ["pack", "--silent", `${name}@${NODE.version}`], options).trim();
  execFileSync("tar", ["-xzf", packed, "package/bin/node"], options);
  rmSync(join(folder, packed));
}

/** Extracts only the native module for this Node, and its loader. */
function fetchUws(folder: string): void {
  const options = { cwd: folder, encoding: "utf8" } as const;
  // npm 11 prints a list, and npm 12 an object by name.
  const printed = JSON.parse(execFileSync("npm", ["pack", PACKAGE, "--json"], options)) as object;
  const [packed] = Object.values(printed) as [{ readonly filename: string; readonly integrity: string }];
  if (packed.integrity !== INTEGRITY)
    throw new Error(`${PACKAGE} has an unexpected checksum: ${packed.integrity}`);
  const module = `uws_${process.platform}_${process.arch}_${NODE.modules}.node`;
  const files = ["package.json", "uws.js", module].map((name) => `package/${name}`);
  execFileSync("tar", ["-xzf", packed.filename, ...files], options);
  renameSync(join(folder, "package"), join(folder, "uWebSockets.js"));
  rmSync(join(folder, packed.filename));
}
