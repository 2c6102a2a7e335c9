import { confirmed, IS_SCRAMBLED, unscrambled, whileScrambled } from "@quorumbook/test-support";
import { CommanderError } from "commander";
import { Writable } from "node:stream";
import { createProgram } from "../../../src/operator/program.ts";

export interface RunResult {
  readonly out: string;
  readonly err: string;
  /** What it threw; undefined where all went well. */
  readonly error: unknown;
  /** Documents on standard output, one a line. */
  readonly json: readonly unknown[];
}

/** Runs the command line in this process. @param err collects standard error, for a test that reads it meanwhile */
export async function runProgram(
  words: readonly string[],
  env: Readonly<Record<string, string>> = {},
  err = new Collected(),
): Promise<RunResult> {
  const out = new Collected();
  let error: unknown;
  try {
    const program = await createProgram(env, out, err, confirmed(words));
    await whileScrambled(() => program.parseAsync(confirmed(words), { from: "user" }));
  } catch (thrown) {
    if (!(thrown instanceof CommanderError && thrown.exitCode === 0)) error = thrown;
    if (IS_SCRAMBLED && error instanceof Error) error.message = unscrambled(error.message);
  }
  const json = words.includes("--json")
    ? out.text
        .split("\n")
        .filter((line) => line !== "")
        .map((line): unknown => JSON.parse(line))
    : [];
  return { out: out.text, err: err.text, error, json };
}

export class Collected extends Writable {
  text = "";

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: () => void): void {
    this.text += unscrambled(chunk.toString());
    done();
  }
}
