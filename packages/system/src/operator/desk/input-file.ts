import { readFile } from "node:fs/promises";
import { decodeText, InputError } from "@quorumbook/server-kit";
import { CommandError } from "../../lib/command-error.ts";

/** Parses a file that a person saved. Errors name the file. */
export async function readInputFile<Value>(
  file: string,
  parse: (text: string) => Promise<Value>,
): Promise<Value> {
  try {
    return await parse(decodeText(await readFile(file)));
  } catch (error) {
    if (!(error instanceof InputError || error instanceof SyntaxError)) throw error;
    throw new CommandError(`${file}: ${error.message}`, undefined, { cause: error });
  }
}
