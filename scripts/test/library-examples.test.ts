// @module-tag feature
// Runs the library examples and checks their output.
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { projectRoot } from "@quorumbook/system/command";
import { budget } from "@quorumbook/test-support/budget";

const EXAMPLES = [
  ["price-a-book", [/ratio\/pre/, /tote/, /safe up to/, /the house may lose +\d+\.\d\d of +500\.00/]],
  // These play whole seasons, so `npm test` leaves them to the thorough run.
  ["replay-season", [/\d+ bets/, /the same with a snapshot in between/]],
  ["what-if", [/ratio\/pre +\d+/, /cpmm +\d+/, /tote +\d+/]],
] as const;

test.each(EXAMPLES.slice(0, budget(3, 3, 1)))("examples/%s runs", async (name, wanted) => {
  const program = join(projectRoot, "examples", name, "main.ts");
  const { stdout } = await promisify(execFile)(process.execPath, [
    "--conditions=@quorumbook/source",
    program,
  ]);
  for (const words of wanted) expect(stdout).toMatch(words);
});
