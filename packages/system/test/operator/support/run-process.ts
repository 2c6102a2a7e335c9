import { spawn, type StdioOptions } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { builtProgram } from "@quorumbook/test-support/programs";

export const COMMAND_LINE = [process.execPath, builtProgram("main")] as const;

export interface Ended {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** Runs a program to its end, with no variables but these and `PATH`. */
export async function runProcess(
  [program = "", ...words]: readonly string[],
  {
    env = {},
    stdout = "pipe",
    cwd,
  }: { readonly env?: NodeJS.ProcessEnv; readonly stdout?: "pipe" | number; readonly cwd?: string } = {},
): Promise<Ended> {
  const stdio: StdioOptions = ["ignore", stdout, "pipe"];
  const child = spawn(program, words, { env: { PATH: process.env["PATH"], ...env }, stdio, cwd });
  const [out, err, [code]] = await Promise.all([
    child.stdout === null ? "" : text(child.stdout),
    child.stderr === null ? "" : text(child.stderr),
    once(child, "close") as Promise<[number | null]>,
  ]);
  return { code, out, err };
}
