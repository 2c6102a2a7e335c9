// A system of one node in a folder, run by the command `quorumbook`.
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { builtProgram } from "@quorumbook/test-support/programs";
import { assertNo, testFetch, WAIT_MS, waitFor } from "@quorumbook/test-support";
import { newSystem } from "@quorumbook/test-support/system";
import { expect } from "vitest";

export const PASSWORD = "a password for the test";
export const PATIENCE_MS = WAIT_MS;

/** @param program the file of the command, if it is not the present release's */
export async function newSite(
  home: string,
  name: string,
  settings: Record<string, string>,
  program = builtProgram("main"),
) {
  const data = join(home, name);
  const system = await newSystem({
    settings,
    quorumbook: [process.execPath, program],
    cwd: home,
    dataDir: data,
  });
  const { port } = system;
  /** Resolves when the command has ended, or its system is ready. */
  async function run(...words: string[]) {
    const running = system.launch(words, { QUORUMBOOK_URL: system.origin });
    await waitFor(
      `${words[0]} ends or is ready`,
      () => running.hasEnded || running.output.includes("is ready:"),
    );
    const stop = async () => void (await running.stop());
    return { text: running.output, out: running.out, code: running.child.exitCode, stop };
  }
  async function ask(path: string, token = "", body?: object, key = randomUUID()) {
    const answer = await testFetch(`http://127.0.0.1:${port}/api/${path}`, {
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
  async function expectBalance(expected: unknown): Promise<void> {
    const { status, json } = await balance();
    expect(status).toBe(200);
    assertNo("lost or doubled write", () => expect(json["balance"]).toBe(expected));
  }
  return { data, port, run, ask, signIn, balance, expectBalance };
}
