import { runTrial } from "@quorumbook/test-support/trial";
import { demoTrialCommand } from "./demo-trial-command.ts";

await runTrial("demo", () =>
  demoTrialCommand(process.argv.slice(2), process.env, (text) => process.stdout.write(text)),
);
