import { runCommand } from "@quorumbook/system/command";
import { mutantsCommand } from "./mutants-command.ts";
import { simCommand } from "./sim-command.ts";

const words = process.argv.slice(2);
const out = (text: string): void => void process.stdout.write(text);

await runCommand("sim", () =>
  words[0] === "mutants"
    ? mutantsCommand(words.slice(1), out)
    : simCommand(words, out, (text) => process.stderr.write(text)),
);
