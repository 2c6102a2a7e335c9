// Tests import the source: the custom export condition resolves the package `quorumbook` to it. The programs that they
// start are bundled. There are six groups: unit (pure, quick), archived (the same with all rows in the archive), smoke (a
// bet on a whole system), integration (real sockets, disks and processes), uws (what carries a node, once more on
// uWebSockets.js) and browser.
import { defineConfig } from "vitest/config";
import { WAIT_MS } from "@quorumbook/test-support";
import { PATIENCE_MS } from "@quorumbook/test-support/budget";
import { isUwsInstalled } from "@quorumbook/test-support/uws";
import { changedFiles, READ_BY_MANY } from "./scripts/run-tests/changed-files.ts";
import { isLinux, taggedFiles, TAGS } from "./scripts/run-tests/tags.ts";

const source = ["@quorumbook/source"];
const shared = {
  resolve: { conditions: [...source, "module", "node", "default"] },
  ssr: { resolve: { conditions: [...source, "node", "default"], externalConditions: [...source, "node"] } },
};
/** A condition that is waited for may take as long as a busy machine makes it. */
const PATIENT = { poll: { timeout: WAIT_MS } };
const tags = Object.entries(TAGS).map(([name, description]) => ({ name, description }));
const KIT = "packages/test-support/src/kit/in-vitest.ts";

/** For tests that start processes. A wait runs out before its test does, because it can say what was missing. */
const WITH_PROCESSES = {
  setupFiles: [KIT],
  execArgv: ["--conditions=@quorumbook/source"],
  testTimeout: 3 * WAIT_MS,
  hookTimeout: 3 * WAIT_MS,
  expect: PATIENT,
};

/** One file at a time keeps the clocks of real processes honest. In a run of several groups, these come last. */
const ONE_AT_A_TIME = { fileParallelism: false, sequence: { groupOrder: 1 } };

/** Node loads the modules itself, as it does for the programs. That is faster, and rules out `vi.mock` and imports of JSX. */
const LOADED_BY_NODE = { viteModuleRunner: false, nodeLoader: false };

const unit = {
  name: "unit",
  // The project `archived` is their second pass.
  env: { QUORUMBOOK_ARCHIVE_TEST_ROWS: "" },
  setupFiles: [KIT, "packages/test-support/src/seeded-properties.ts"],
  include: [
    "packages/*/test/**/*.test.ts",
    "scripts/test/**/*.test.ts",
    "test/{released,trials}/test/**/*.test.ts",
  ],
  exclude: [
    "**/integration/**",
    "**/uws/**",
    "**/browser/**",
    "**/node_modules/**",
    // `npm test` sets it, unless it is given a filter.
    ...(process.env["WITHOUT_LONG_FILES"] === "1" ? taggedFiles(import.meta.dirname, "long", "feature") : []),
    ...(isLinux ? [] : taggedFiles(import.meta.dirname, "linux")),
  ],
  // With room for a whole test's objects, few of them live to be copied.
  execArgv: ["--conditions=@quorumbook/source", "--min-semi-space-size=64", "--max-semi-space-size=64"],
  experimental: LOADED_BY_NODE,
  // None of them leaves anything behind in a module, so that each is read once.
  isolate: false,
  testTimeout: PATIENCE_MS,
  hookTimeout: PATIENCE_MS,
  expect: PATIENT,
};

export default defineConfig({
  test: {
    // Unless told, vitest leaves one core idle: half of a machine that has two.
    maxWorkers: "100%",
    tags,
    forceRerunTriggers: READ_BY_MANY,
    experimental: { vcsProvider: changedFiles },
    coverage: {
      include: ["packages/*/src/**/*.ts"],
      reporter: ["text-summary", "html"],
      reportOnFailure: true,
    },
    projects: [
      {
        ...shared,
        test: unit,
      },
      {
        ...shared,
        test: {
          ...unit,
          name: "archived",
          setupFiles: [...unit.setupFiles, "packages/betting-core/test/support/archive-at-once.ts"],
          include: ["packages/{betting-core,node-server}/test/**/*.test.ts"],
          // These archive by themselves, compare bytes, and expect a bet's key to conflict on other games for ever.
          exclude: [
            ...unit.exclude,
            "**/test/archive/**",
            "packages/betting-core/test/club/seasons.test.ts",
            // The second pass replaces `apply`, and with it the checks of its arguments.
            "packages/betting-core/test/bookmaker/mistakes.test.ts",
            // The second pass archives without an entry, so a stored book would replay to another digest. A `Bookmaker` never archives.
            "packages/betting-core/test/bookmaker/{any-log,concurrent-bets,file,large-records,play-money,replicated,storage,upgrade-week}.test.ts",
            // These read a chart and a conflict's bet, which only a `Bookmaker` shows.
            "packages/betting-core/test/bookmaker/{late-calls,market-lives}.test.ts",
            // The outcome of an archived key is unknown.
            "packages/node-server/test/http/requests.test.ts",
            // This archives by itself. It also needs a recalled match to stay in memory, as it does on a node.
            "packages/node-server/test/inbox/summaries.test.ts",
            // This too needs a recalled match to stay in memory until its request is filed.
            "packages/node-server/test/inbox/waiting-protects.test.ts",
            // This compares a digest with a stored one.
            "packages/betting-core/test/site-book/site-book.test.ts",
            // The book finds a rival save in the audit rows of the last seconds. A node archives only rows that are days old.
            "packages/node-server/test/inbox/side-by-side.test.ts",
            // This expects entries to leave the digest alone.
            "packages/betting-core/test/restores/log-position.test.ts",
            // A pick keeps its grade once its game is archived, and these correct results.
            "**/test/multiples/**",
            "**/golden/**",
            // These reach into the book's counters, and time its settlements and its archive by themselves.
            "packages/betting-core/test/rules/**",
            // This search corrects a result many times, and applies thousands of commands.
            "**/sharp-customer/**",
            // These look into the tables in memory, or apply so many commands that a segment for each takes minutes.
            "packages/betting-core/test/{adversary,freezes,pricing,properties,size}/**",
            "packages/betting-core/test/positions/span-bounds.test.ts",
            "packages/betting-core/test/{risk/crowd,reviews/ordinary-month}.test.ts",
            "packages/betting-core/test/unit/!(idempotency|verdicts|withdraw-outcome).test.ts",
          ],
        },
      },
      {
        ...shared,
        test: {
          name: "smoke",
          experimental: LOADED_BY_NODE,
          include: ["test/smoke/**/*.test.ts"],
          ...WITH_PROCESSES,
        },
      },
      {
        ...shared,
        test: {
          name: "integration",
          experimental: LOADED_BY_NODE,
          include: ["packages/*/test/integration/**/*.test.ts", "test/integration/**/*.test.ts"],
          ...WITH_PROCESSES,
          // Loading the sources takes seconds, so the files share them.
          isolate: false,
          ...ONE_AT_A_TIME,
        },
      },
      {
        ...shared,
        test: {
          name: "uws",
          include: isUwsInstalled() ? ["packages/*/test/uws/**/*.test.ts"] : [],
          ...WITH_PROCESSES,
          ...ONE_AT_A_TIME,
        },
      },
      {
        ...shared,
        test: {
          name: "browser",
          experimental: LOADED_BY_NODE,
          include: ["packages/*/test/browser/**/*.test.ts", "test/browser/**/*.test.ts"],
          isolate: false,
          ...WITH_PROCESSES,
          ...ONE_AT_A_TIME,
        },
      },
    ],
  },
});
