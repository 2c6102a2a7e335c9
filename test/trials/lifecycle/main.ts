import { runTrial } from "@quorumbook/test-support/trial";
import { lifecycleCommand } from "./lifecycle-command.ts";

await runTrial("lifecycle", () =>
  lifecycleCommand(
    process.argv.slice(2),
    (text) => process.stdout.write(text),
    (text) => process.stderr.write(text),
  ),
);
