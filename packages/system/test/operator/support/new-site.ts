// A system of one node in a folder, run by the command `quorumbook`.
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { join } from "node:path";
import { freeEntryPort } from "@quorumbook/test-support";
import { builtProgram, exitWithParent } from "@quorumbook/test-support/programs";
import { onTestFinished } from "vitest";
import { until } from "../../../src/lib/until.ts";

export const PASSWORD = "a password for the test";
export const PATIENCE_MS = 120_000;

/** @param program the file of the command, if it is not the present release's */
export async function newSite(
  home: string,
  name: string,
  settings: Record<string, string>,
  program = builtProgram("main"),
) {
  const port = await freeEntryPort();
  const data = join(home, name);
  const env = {
    PATH: process.env["PATH"],
    PORT: `${port}`,
    QUORUMBOOK_URL: `http://127.0.0.1:${port}`,
    QUORUMBOOK_DATA: data,
    ...settings,
  };
  /** Resolves when the command has ended, or its system is ready. */
  async function run(...words: string[]) {
    const child = spawn(process.execPath, [exitWithParent(), program, ...words], {
      cwd: home,
      env,
    });
    const closed = once(child, "close");
    const stop = async () => void (child.kill("SIGTERM"), await closed);
    onTestFinished(stop);
    let [text, out] = ["", ""];
    child.stdout.on("data", (chunk) => (out += String(chunk)));
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (text += String(chunk)));
    await until(() => text.includes("is ready:") || child.exitCode !== null, PATIENCE_MS);
    if (child.exitCode !== null) await closed;
    return { text, out, code: child.exitCode, stop };
  }
  async function ask(path: string, token = "", body?: object, key = randomUUID()) {
    const answer = await fetch(`http://127.0.0.1:${port}/api/${path}`, {
      headers: {
        ...(token && { authorization: `Bearer ${token}` }),
        ...(body && { "content-type": "application/json", "idempotency-key": key }),
      },
      ...(body && { method: "POST", body: JSON.stringify(body) }),
    });
    const json = (await answer.json()) as Record<string, unknown>;
    return { status: answer.status, json, bookId: answer.headers.get("book-id") };
  }
  const signIn = async (how: string) =>
    (await ask(`auth/${how}`, "", { username: "ann", password: PASSWORD })).json["accessToken"] as string;
  const balance = async () => await ask("balance?consistency=linearizable", await signIn("login"));
  return { data, port, run, ask, signIn, balance };
}
