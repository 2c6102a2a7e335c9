// Runs the library examples and checks their output.
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { projectRoot } from "@quorumbook/system/command";
import { budget } from "@quorumbook/test-support/budget";

const EXAMPLES = [
  ["price-a-book", [/ratio\/pre/, /tote/, /safe up to/, /the house may lose +\d+\.\d\d of +500\.00/]],
  ["replay-season", [/\d+ bets/, /the same with a snapshot in between/]],
  // It plays five seasons, so `npm test` leaves it to the thorough run.
  ["what-if", [/ratio\/pre +\d+/, /cpmm +\d+/, /tote +\d+/]],
] as const;

test.each(EXAMPLES.slice(0, budget(3, 3, 2)))("examples/%s runs", async (name, wanted) => {
  const program = join(projectRoot, "examples", name, "main.ts");
  const { stdout } = await promisify(execFile)(process.execPath, [
    "--conditions=@quorumbook/source",
    program,
  ]);
  for (const words of wanted) expect(stdout).toMatch(words);
});
