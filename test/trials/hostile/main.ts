import { runTrial } from "@quorumbook/test-support/trial";
import { hostileCommand } from "./hostile-command.ts";

await runTrial("hostile", () =>
  hostileCommand(
    process.argv.slice(2),
    process.env,
    (text) => process.stdout.write(text),
    (text) => process.stderr.write(text),
  ),
);
