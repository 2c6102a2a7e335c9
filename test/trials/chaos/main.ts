import { runTrial } from "@quorumbook/test-support/trial";
import { chaosCommand } from "./chaos-command.ts";

await runTrial("chaos", () =>
  chaosCommand(
    process.argv.slice(2),
    process.env,
    (text) => process.stdout.write(text),
    (text) => process.stderr.write(text),
  ),
);
