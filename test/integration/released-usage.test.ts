// @module-tag compatibility
// Gives today's programs the files, settings and scripts that each stored release was given. What worked must still work.
import { builtProgram } from "@quorumbook/test-support/programs";
import { beforeAll, expect, test } from "vitest";
import { runProgram } from "../../packages/system/test/operator/support/run-program.ts";
import { releasesWith, storedText } from "../../scripts/released/releases.ts";
import { columnAdder } from "../../scripts/released/usage/one-more-column.ts";
import type { Shortcut } from "../../scripts/released/usage/site.ts";
import { type Outcome, outcomesOf } from "../../scripts/released/usage/uses.ts";

/** Forty processes would cost three times as much as the rest. These commands need one. */
const OWN_PROCESS = new Set(["init", "cluster", "restore"]);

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

test("each use works today, so that none is in vain", () => {
  expect(Object.entries(today).filter(([, outcome]) => "failed" in outcome)).toEqual([]);
});

test.each(releasesWith("programs.json.br"))("each use gives what it gave with %s", (release) => {
  const lines = storedText(release, "outcomes.jsonl").trim().split("\n");
  const recorded = lines.map((line) => JSON.parse(line) as [string, Outcome | null]);
  const advice = "record new uses with: npm run release:store -- --outcomes";
  expect(
    recorded.map(([name]) => name),
    advice,
  ).toEqual(Object.keys(today));
  expect(today).toMatchObject(Object.fromEntries(recorded.filter(([, outcome]) => outcome !== null)));
});

test("each sheet and statement gives the same with one more column", { timeout: 600_000 }, async () => {
  expect(await outcomesOf(builtProgram("main"), inThisProcess, columnAdder())).toEqual(today);
});
