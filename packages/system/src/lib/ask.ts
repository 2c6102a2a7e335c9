import { createInterface } from "node:readline/promises";
import { CommandError } from "./command-error.ts";

export const CANCELLED = "cancelled; nothing was changed";

/** A script that was started at a terminal inherits its input, but nobody sees a question in redirected output. */
export function canAsk(): boolean {
  return process.stdin.isTTY && process.stderr.isTTY;
}

export async function askYesOrNo(question: string): Promise<boolean> {
  return /^y(es)?$/i.test(await askTerminal(`${question} [y/N] `));
}

/** @throws CommandError if the person ends the input instead */
export async function askTerminal(question: string): Promise<string> {
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const typed = await terminal.question(question).catch(() => undefined);
  terminal.close();
  if (typed === undefined) throw new CommandError(CANCELLED);
  return typed.trim();
}
