import {
  type Fault,
  isSource,
  isTest,
  lineAt,
  type ProjectFile,
  projectFile,
  type Rule,
} from "./project-file.ts";

interface Ban {
  readonly what: string;
  readonly pattern: RegExp;
  readonly instead: string;
}

/**
 * Where the same inputs must give the same outputs, on every machine and in every replay. One file of the book's front
 * door reads the clock, another makes keys, and its storage for PostgreSQL has timeouts.
 */
const PURE =
  /^packages\/(betting-core\/src(?!\/bookmaker\/(?:times|own-keys)\.ts|\/postgres\/)|raft-store\/src\/(core|driver|simulator\/cluster)|web\/src\/laboratory\/model)\//;

const impure: readonly Ban[] = [
  ban(
    "Date",
    /\bDate\s*(?:\.\s*now\b|\()|\bnew\s+Date\b/g,
    "time comes with the command, or from the Clock port",
  ),
  ban("performance", /\bperformance\b/g, "time comes in as ticks, or from the Clock port"),
  ban("Math.random", /\bMath\s*\.\s*random\b/g, "randomness comes from a seeded generator that is passed in"),
  ban("crypto", /\bcrypto\s*\.\s*(?:getRandomValues|randomUUID|random)/g, "randomness is passed in"),
  ban("a timer", /\b(?:setTimeout|setInterval)\b/g, "ticks come in as inputs, or from the Timers port"),
  ban("process", /\bprocess\s*\.\s*(?:env|argv|exit|hrtime|memoryUsage)\b/g, "settings are passed in"),
  ban("fetch", /\bfetch\s*\(/g, "effects are data that the caller carries out"),
];

/** Only the simulator may use these, to drain promises. That is deterministic and takes no virtual time. */
const SIMULATOR = /^packages\/raft-store\/src\/simulator\/cluster\//;
const unordered = ban(
  "setImmediate or process.nextTick",
  /\b(?:setImmediate|process\s*\.\s*nextTick)\b/g,
  "order comes from the log, or from the Timers port",
);

/** Their results differ between engines and versions, so replicas could diverge. */
const inexact: readonly Ban[] = [
  ban(
    "a transcendental function",
    /\bMath\s*\.\s*(?:exp|expm1|log|log2|log10|log1p|pow|sin|cos|tan|a?sinh?|a?cosh?|a?tanh?|atan2|cbrt|hypot)\b/g,
    "write integer arithmetic; engines differ in the last bit of these",
  ),
  ban("**", /\*\*/g, "write integer multiplication; ** of fractions differs between engines"),
];

/** The product, except the one module that knows what differs between operating systems. */
const PORTABLE = /^(?:bin\/|packages\/(?!test-support\/|raft-store\/src\/platform\/)[^/]+\/src\/)/;
const PLATFORM = "@quorumbook/raft-store/platform";
/** The book is installed without raft-store, so it has to replace its own file. */
const WITHOUT_PLATFORM = "packages/betting-core/src/file/restore-book-file.ts";

const unportable: readonly Ban[] = [
  ban(
    "asking for the system",
    /\bprocess\s*\.\s*(?:platform|arch|gete?uid)\b/g,
    `put the rule into ${PLATFORM}`,
  ),
  ban("process.kill", /\bprocess\s*\.\s*kill\b/g, `use raise or signalProcess of ${PLATFORM}`),
  ban(
    "syncing by hand",
    /\bO_(?:D?SYNC|DIRECTORY)\b|\b(?:folder|directory|parent)\s*\.\s*sync\s*\(/g,
    `use syncFolder or SYNCED_WRITES of ${PLATFORM}`,
  ),
  ban(
    "Node's rename or symlink",
    /\bimport\s*\{[^}]*\b(?:rename|symlink)(?:Sync)?\b|\bfs\s*\.\s*(?:rename|symlink)/g,
    `both can fail on Windows; use renameFile of ${PLATFORM}`,
  ),
];

/** Whatever deals with the book's version. The log on NATS has the version as a field of its own. */
const VERSIONED = /^packages\/(?:betting-core|node-server|web|system|sources)\/src\/(?!replication\/log\/)/;
const bareVersion = ban(
  "comparing a version with a bare number",
  /(?<!\w)version(?:\s*\?\?\s*\w+\))?\s*(?:[<>]=?|[!=]==)\s*[1-9]/g,
  "name the rule in SINCE, in betting-core's kernel/base/versions.ts",
);

/** These scripts write into the checkout. */
const BUILDS = /^scripts\/[^/]+$/;
const nativeCopy = ban(
  "cpSync",
  /\bcpSync\b/g,
  "it fails in a folder that a Mac shares with a container; use cp of node:fs/promises",
);

/** Banned in the whole project. */
const anywhere: readonly Ban[] = [
  ban(
    "an empty catch",
    /\bcatch\s*(?:\([^)]*\)\s*)?\{\s*\}/g,
    "handle the error, or show in code why it is harmless",
  ),
  ban("any", /\bas\s+any\b|:\s*any\b|<any>/g, "use unknown and a check, or the right type"),
  ban("debugger", /\bdebugger\b/g, "take it out"),
];

const inTests: readonly Ban[] = [
  ban(
    "a test that does not run",
    /\b(?:describe|it|test)\s*\.\s*(?:skip|todo|only|fails)\b/g,
    "make it run, or delete it; use skipIf for a missing program",
  ),
];

export const bannedCalls: Rule = {
  name: "no impure calls in pure code, and no banned constructs anywhere",
  check: (files) => files.filter(({ path }) => isSource(path)).flatMap(faultsOf),
  canaries: [
    canary("packages/betting-core/src/a.ts", "const at = Date.now();"),
    canary("packages/betting-core/src/a.ts", "const at = new Date();"),
    canary("packages/betting-core/src/a.ts", "const x = Math.random();"),
    canary("packages/betting-core/src/a.ts", "const x = Math.exp(1);"),
    canary("packages/betting-core/src/a.ts", "const x = y ** 0.5;"),
    canary("packages/betting-core/src/a.ts", "const text = `${Math.pow(x, y)}`;"),
    canary("packages/raft-store/src/core/a.ts", "setTimeout(tick, 10);"),
    canary("packages/raft-store/src/core/a.ts", "const x = process.env.X;"),
    canary("packages/raft-store/src/driver/a.ts", "const now = performance.now();"),
    canary("packages/raft-store/src/simulator/cluster/a.ts", "setTimeout(run, 1);"),
    canary("packages/raft-store/src/driver/a.ts", "setImmediate(run);"),
    canary("packages/raft-store/src/driver/a.ts", "process.nextTick(run);"),
    canary("packages/betting-core/src/a.ts", "if (state.version >= 3) go();"),
    canary("packages/web/src/a.ts", "const x = (rules?.version ?? 1) >= 4;"),
    canary("packages/system/src/a.ts", "const x = process.platform;"),
    canary("scripts/a.mjs", "cpSync(from, to);"),
    canary("bin/a.mjs", "process.kill(pid, signal);"),
    canary("packages/node-server/src/a.ts", "await folder.sync();"),
    canary("packages/auth-server/src/a.ts", 'import { open, rename } from "node:fs/promises";'),
    canary("packages/web/src/a.ts", "try { go(); } catch {}"),
    canary("packages/web/src/a.ts", "try { go(); } catch (error) { /* never mind */ }"),
    canary("packages/web/src/a.ts", "const x = y as any;"),
    canary("packages/web/test/a.test.ts", 'it.skip("x", () => {});'),
    canary("packages/web/test/a.test.ts", 'describe.only("x", () => {});'),
  ],
  allowed: [
    canary("packages/betting-core/src/a.ts", "// Never Date.now() here.\nconst x = 'Math.random()';"),
    canary("packages/betting-core/src/a.ts", "const x = Math.floor(a / b) + Math.min(c / d, 1);"),
    canary("packages/betting-core/src/a.ts", "const x = /catch {}/.test(text) ? many : company;"),
    canary("packages/node-server/src/a.ts", "const at = Date.now();"),
    canary("packages/raft-store/src/platform/a.ts", "const x = process.platform;"),
    canary("packages/web/test/a.test.ts", 'it.skipIf(!hasBrowser)("x", () => {});'),
  ],
};

function faultsOf(file: ProjectFile): Fault[] {
  const bans = [...anywhere];
  if (PURE.test(file.path)) bans.push(...impure);
  if (PURE.test(file.path) && !SIMULATOR.test(file.path)) bans.push(unordered);
  if (file.path.startsWith("packages/betting-core/src/")) bans.push(...inexact);
  if (PORTABLE.test(file.path) && file.path !== WITHOUT_PLATFORM) bans.push(...unportable);
  if (VERSIONED.test(file.path)) bans.push(bareVersion);
  if (BUILDS.test(file.path)) bans.push(nativeCopy);
  if (isTest(file.path)) bans.push(...inTests);
  return bans.flatMap(({ what, pattern, instead }) =>
    [...file.code.matchAll(pattern)].map(({ index }) => ({
      path: file.path,
      line: lineAt(file.text, index),
      message: `${what} is not allowed here: ${instead}`,
    })),
  );
}

function ban(what: string, pattern: RegExp, instead: string): Ban {
  return { what, pattern, instead };
}

function canary(path: string, text: string): readonly ProjectFile[] {
  return [projectFile(path, `${text}\n`)];
}
