// @module-tag compatibility
// Gives today's programs the files, settings and scripts that the previous release was given. What worked must still work.
import { builtProgram } from "@quorumbook/test-support/programs";
import { PREVIOUS_RELEASE } from "@quorumbook/test-support/released";
import { beforeAll, expect, test } from "vitest";
import { runProgram } from "../../packages/system/test/operator/support/run-program.ts";
import { differencesAt, mismatchesWithList } from "../released/check-breaks.ts";
import { storedText } from "../released/releases.ts";
import { columnAdder } from "../released/usage/one-more-column.ts";
import type { Shortcut } from "../released/usage/site.ts";
import { type Outcome, outcomesOf } from "../released/usage/uses.ts";

/** Forty processes would cost three times as much as the rest. These commands need one. */
const OWN_PROCESS = new Set(["init", "cluster", "backup", "restore", "guards"]);

const inThisProcess: Shortcut = async (words, { folder, port, admin }) => {
  if (OWN_PROCESS.has(words[0] ?? "")) return undefined;
  const { out, err, error } = await runProgram(words, {
    HOME: folder,
    QUORUMBOOK_URL: `http://127.0.0.1:${port}`,
    QUORUMBOOK_TOKEN: admin,
    // As `npm run quorumbook` says where its caller is.
    npm_lifecycle_event: "quorumbook",
    INIT_CWD: folder,
  });
  if (error instanceof Error) throw new Error(`${error.message}\n${out}${err}`);
  return out;
};

let today: Record<string, Outcome>;
beforeAll(async () => {
  today = await outcomesOf(builtProgram("main"), inThisProcess);
}, 600_000);

test("each use works, and gives what it gave with the previous release, unless that is declared", () => {
  const lines = storedText(PREVIOUS_RELEASE, "outcomes.jsonl").trim().split("\n");
  const recorded = lines.map((line) => JSON.parse(line) as [string, { gave: unknown } | null]);
  const advice = "record new uses with: npm run release:store -- --outcomes";
  expect(
    recorded.map(([name]) => name),
    advice,
  ).toEqual(Object.keys(today));
  const differences = recorded.flatMap(([name, before]) => {
    const now = today[name]!;
    if ("failed" in now) return `${name}: fails`;
    return before === null ? [] : differencesAt(`${name}: gave`, before.gave, now.gave);
  });
  const failures = Object.values(today).flatMap((outcome) => ("failed" in outcome ? outcome.failed : []));
  expect(mismatchesWithList("usage", differences), failures.join("\n")).toEqual([]);
});

test("each sheet and statement gives the same with one more column", { timeout: 600_000 }, async () => {
  expect(await outcomesOf(builtProgram("main"), inThisProcess, columnAdder())).toEqual(today);
});
