import { demoTrialCommand } from "./demo-trial-command.ts";
import { runCommand } from "@quorumbook/system/command";

await runCommand("demo:kills", () =>
  demoTrialCommand(process.argv.slice(2), process.env, (text) => process.stdout.write(text)),
);
