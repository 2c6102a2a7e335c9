import { expect, test } from "vitest";
import { COMMAND_MODULES } from "../../src/operator/command-modules.ts";
import { createProgram } from "../../src/operator/program.ts";

const namesFor = async (...words: string[]) =>
  (await createProgram({}, process.stdout, process.stderr, words)).commands.flatMap((one) => [
    one.name(),
    ...one.aliases(),
  ]);
const builtIn = await namesFor("--version");

test.each(Object.keys(COMMAND_MODULES))(
  "the module of %s declares these commands, and no other is loaded",
  async (names) => {
    const own = names.split(" ");
    for (const words of [[own[0]!], ["help", own.at(-1)!]])
      expect((await namesFor(...words)).filter((name) => !builtIn.includes(name))).toEqual(own);
  },
);
