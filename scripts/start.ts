// `npm start` and `npm run demo`. They run the bundled programs, which are built once for each state of the source.
// From source, each of the system's processes would load two thousand files. `npm run quorumbook` does that.
import { utimes } from "node:fs";
import { dirname } from "node:path";
import { pathToFileURL } from "node:url";
import { cacheCompiledCode } from "@quorumbook/system/command";
import { builtProgram } from "@quorumbook/test-support/programs";

const HOUR_MS = 3_600_000;

cacheCompiledCode();
const main = builtProgram("main");
// A build that seems unused for a day is removed, and this one must stay for the servers that restart.
setInterval(() => utimes(dirname(dirname(main)), new Date(), new Date(), () => undefined), HOUR_MS).unref();
await import(pathToFileURL(main).href);
