// How the world's build differs from the package. `globalThis.simulated` is defined in runtime/programs.ts.
import { join } from "node:path";
import type { Plugin } from "rolldown";

const here = (path: string): string => join(import.meta.dirname, path);

/** Each row has a file, a pattern that the file must have, and its replacement. */
const REWRITES: readonly (readonly [RegExp, RegExp, string])[] = [
  // All processes share the modules. So the body of a program becomes a function, which each process calls.
  [/\/main\.ts$/, /^([^]* from "[^"]+";)([^]*)$/, "$1 export async function simulatedMain() {$2}"],
  // For the same reason, an entry point would find the nodes of other machines in this map.
  [/\/local-sockets\.ts$/, /(?<=const localSockets = ).*/, "{ get() {}, set() {}, delete() {} };"],
  // One node's reads would count as the progress of all others.
  [
    /\/storage-activity\.ts$/,
    /(?<=const storageActivity\b[^=]*= )\{[^}]*\}/,
    'simulated.own("storageActivity", () => ($&))',
  ],
  // A killed process would hold up the long reads of all others.
  [/\/http\/in-steps\.ts$/, /\(lastTurn = lastTurn\.then.*\);/, "setImmediate();"],
  [
    /\/folder-turns\.ts$/,
    /(?<=const folderTurns = ).*/,
    'simulated.own("folderTurns", () => new FolderTurns());',
  ],
  [
    /\/kernel\/apply\/apply\.ts$/,
    /state\.fault\?\.\(\{ kind: "request" \}, (.*)\);/g,
    "$& simulated.bug?.($1);",
  ],
  // A life has too few entries for a digest at every thousandth.
  [/\/betting-state-machine\.ts$/, /(?<=const DIGEST_EVERY = )\w+/, "10"],
  // The laws and the counters hear what each node does with its book.
  [
    /\/betting-state-machine\.ts$/,
    /this\.#digest = \{ index: passed, .*/,
    "$& simulated.observer?.digest(this.#book.index, this.#book.at, this.#digest.value);",
  ],
  [
    /\/betting-state-machine\.ts$/,
    /this\.#replayEvents \+= eventCountOf\(applied\);/,
    "$& simulated.observer?.applied(this.#book, commands[place], applied);",
  ],
  [
    /\/betting-state-machine\.ts$/,
    /this\.#book = await restoreBook\(/,
    `simulated.count(this.#book.index > 0 ? "a follower gets the leader's snapshot" : "a node starts from its snapshot"); $&`,
  ],
  [
    /\/betting-state-machine\.ts$/,
    /const applied = this\.#book\.setAside/,
    'simulated.count("a node sets an entry aside"); $&',
  ],
  [
    /\/payments-table\.ts$/,
    /super\.restore\(id, row\);/,
    'if (row.claim && row.steps?.at(-1)?.state === "requested") simulated.count("a snapshot has a claimed withdrawal"); $&',
  ],
  [
    /\/command-gateway\.ts$/,
    /if \(index <= this\.index.*\) return;/,
    '$& simulated.count("a read waits for a node that is behind");',
  ],
  // A life draws these limits. Modules outlive a world, so each use asks again.
  [/\/log\/raft-log\.ts$/, /heartbeatMs: \w+,/, "$& ...simulated.limits.log,"],
  [/\/succession-watch\.ts$/, /(?<=\? )IDLE_READ_MS/, "(LEASE_MS - BUSY_READ_MS)"],
  [
    /\/(?:succession-watch|history\/decisions|claim-guard)\.ts$/,
    /(?<!import \{ |_MS = )\bLEASE_MS/g,
    "(simulated.limits.leaseMs ?? $&)",
  ],
  [/\/backup\/shipment\.ts$/, /(?<=< )SNAPSHOT_MS/, "(simulated.limits.backupSnapshotMs ?? $&)"],
  [/\/try-settings\.ts$/, /(?<!const )ANSWER_MS/g, "(simulated.limits.trialMs ?? $&)"],
  // These metrics would be those of the real process.
  [/\/auth-server\/src\/http\/metrics\.ts$/, /collectDefaultMetrics\(.*\)/, "void 0"],
  [/\/node-metrics\.ts$/, /collectDefaultMetrics\(.*\)/, "void 0"],
  [/\/processes\/programs\.ts$/, /(?<=const webRoot = ).*/, '"/usr/share/page";'],
];

export const plugin: Plugin = {
  name: "world",
  options: (options) => ({
    ...options,
    input: {
      ...(options.input as Record<string, string>),
      inside: here("./inside.ts"),
      cashier: here("../../../examples/cashier/main.ts"),
    },
  }),
  buildEnd(error) {
    const paths = [...this.getModuleIds()];
    const [lost] = REWRITES.find(([file]) => !paths.some((path) => file.test(path))) ?? [];
    if (!error && lost) throw new Error(`No file matches ${lost} any more, which the world rewrites`);
  },
  resolveId: {
    filter: { id: /^argon2$|\/mysql-database\.ts$/ },
    handler: (name) => here(name === "argon2" ? "./cheap-hash.ts" : "./database-driver.ts"),
  },
  transform: {
    filter: { id: REWRITES.map(([file]) => file) },
    handler(code, path) {
      let rewritten = code;
      for (const [, pattern, replacement] of REWRITES.filter(([file]) => file.test(path))) {
        if (rewritten.search(pattern) < 0)
          throw new Error(`${path} no longer has ${pattern}, which the world rewrites`);
        rewritten = rewritten.replace(pattern, replacement);
      }
      return rewritten.replace(
        /await import\(("\S+\/main\.ts")\)/,
        "await (await import($1)).simulatedMain()",
      );
    },
  },
  renderChunk: (code) =>
    code
      // A real import takes real time, and only the first one does.
      .replaceAll(/(?<![\w.#$])import\((?=["`])/g, "simulated.load(import.meta.url, ")
      // Node does not let these two be replaced.
      .replaceAll("new DatabaseSync(", "new simulated.DatabaseSync(")
      .replaceAll("process.exitCode", "simulated.process.exitCode"),
};
