import { runCommand } from "@quorumbook/system/command";
import { mutantsCommand } from "./mutants/mutants-command.ts";

await runCommand("mutants", () => mutantsCommand(process.argv.slice(2)));
