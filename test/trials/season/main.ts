import { runTrial } from "@quorumbook/test-support/trial";
import { seasonCommand } from "./season-command.ts";

await runTrial("season", () =>
  seasonCommand(
    process.argv.slice(2),
    process.env,
    (text) => process.stdout.write(text),
    (text) => process.stderr.write(text),
  ),
);
