// `npm run replay`: reads its files, plays them, and prints the figures.
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { CommandError, exitCodes, readOptions, wholeNumber } from "@quorumbook/system/command";
import { rulesOfOption } from "../../../packages/node-server/test/support/typed-rules.ts";
import { figuresInWords } from "./figures.ts";
import { readHistories } from "./read-history.ts";
import { replay } from "./replay.ts";
import { readTruth } from "./truth.ts";

const HELP = `Plays recorded histories of feeds through a book in memory, on a simulated clock, and prints what became of the matches.

Usage: npm run replay -- HISTORY... [OPTIONS]

  HISTORY        a file of "quorumbook feed --record". All feeds of all files follow the same book
  --truth FILE   the real starts and scores; without it, the last word of the first feed counts as true
  --rules JSON   the book's rules, as in QUORUMBOOK_RULES
  --every HOURS  poll this often, and whenever a response changes (24). A history of up to two days keeps the feeds' own pace
  --verbose      print what the feeds say, and every match behind a figure
  --json         print the figures as JSON, each with its matches

docs/contributing/testing.md has both formats.
`;

export async function replayCommand(argv: readonly string[], write: (text: string) => void): Promise<number> {
  const firstOption = argv.findIndex((word) => word.startsWith("-"));
  const files = firstOption === -1 ? argv : argv.slice(0, firstOption);
  const options = readOptions(argv.slice(files.length), ["truth", "rules", "every"], ["verbose", "json"]);
  if (options.has("help")) {
    write(HELP);
    return exitCodes.ok;
  }
  if (files.length === 0) throw new CommandError("name a history before the options; see --help");
  const truthFile = options.get("truth");
  const figures = await replay({
    histories: readHistories(files.map((name) => ({ name, text: textOf(name) }))),
    truth: truthFile === undefined ? undefined : readTruth(jsonOf(textOf(truthFile), truthFile), truthFile),
    rules: rulesOfOption(options.get("rules")),
    everyMs: options.has("every") ? wholeNumber(options, "every", 0, 1, 144) * 3_600_000 : undefined,
    say: options.has("verbose") ? (line) => write(`${line}\n`) : undefined,
  });
  write(
    `${options.has("json") ? JSON.stringify(figures) : figuresInWords(figures, options.has("verbose"))}\n`,
  );
  return exitCodes.ok;
}

function textOf(file: string): string {
  try {
    // npm runs a script in the project's folder, and says where it was called.
    return readFileSync(resolve(process.env["INIT_CWD"] ?? ".", file), "utf8");
  } catch (error) {
    throw new CommandError(`${file} cannot be read (${(error as NodeJS.ErrnoException).code})`);
  }
}

function jsonOf(text: string, name: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new CommandError(`${name} is not JSON`);
  }
}
