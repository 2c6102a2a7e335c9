import { runTrial } from "@quorumbook/test-support/trial";
import { replayCommand } from "./replay-command.ts";

await runTrial("replay", () => replayCommand(process.argv.slice(2), (text) => process.stdout.write(text)));
