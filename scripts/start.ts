// The command `quorumbook` in a checkout. It runs the bundled programs, which are built once for each state of the source.
// From source, each of the system's processes would load two thousand files.
import { utimes } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { cacheCompiledCode, projectRoot } from "@quorumbook/system/command";
import { builtProgram, currentProgram } from "@quorumbook/test-support/programs";

const HOUR_MS = 3_600_000;

cacheCompiledCode();
if (process.argv[2] === "start") restoreRoomOptions();
const main = bundledMain();
if (main !== undefined) {
  // A build that seems unused for a day is removed, and this one must stay for the servers that restart.
  const keep = (): void => utimes(dirname(dirname(main)), new Date(), new Date(), () => undefined);
  keep();
  setInterval(keep, HOUR_MS).unref();
}
await import(pathToFileURL(main ?? join(projectRoot, "packages/system/src/main.ts")).href);

/** PowerShell drops the `--` of `npm start -- --room`. Then npm takes the options, and passes them on as variables. */
function restoreRoomOptions(): void {
  const { argv, env } = process;
  if (env["npm_config_room"] === "true" && !argv.includes("--room")) argv.push("--room");
  if (env["npm_config_fresh"] === "true" && argv.includes("--room")) argv.push("--fresh");
  // A process that restarts itself after a crash must keep its data.
  delete env["npm_config_fresh"];
}

function bundledMain(): string | undefined {
  // A unit must not name a file in a cache.
  if (process.argv[2] === "service") return undefined;
  // One command loads the source sooner than it builds the bundle, and its user may not own the checkout.
  const isOneCommand = /^(?:quorumbook|cluster)$/.test(process.env["npm_lifecycle_event"] ?? "");
  return isOneCommand ? currentProgram("main") : builtProgram("main");
}
