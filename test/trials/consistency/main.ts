import { runTrial } from "@quorumbook/test-support/trial";
import { consistencyCommand } from "./consistency-command.ts";

await runTrial("consistency", () =>
  consistencyCommand(
    process.argv.slice(2),
    process.env,
    (text) => process.stdout.write(text),
    (text) => process.stderr.write(text),
  ),
);
