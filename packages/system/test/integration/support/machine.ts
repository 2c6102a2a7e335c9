// A folder in which the real `quorumbook start` runs, with one customer whose balance shows what the book has kept.
import { execFile, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freeEntryPort } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";
import { expect, onTestFinished } from "vitest";
import { readRunningSystem } from "../../../src/launcher/running-system.ts";
import { httpJson } from "../../../src/lib/http-json.ts";
import { until } from "../../../src/lib/until.ts";

const WAIT_MS = 100_000;
const PASSWORD = "a long enough password";

export async function newMachine(settings: Record<string, string> = {}) {
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-machine-"));
  const data = join(folder, "data");
  const port = await freeEntryPort();
  const env = {
    PATH: process.env["PATH"],
    PORT: String(port),
    QUORUMBOOK_ADMIN: `chief:${PASSWORD}`,
    ...settings,
  };
  const stops: (() => Promise<unknown>)[] = [];
  onTestFinished(async () => {
    for (const stop of stops) await stop();
    rmSync(folder, { recursive: true, force: true });
  });
  const call = async (path: string, token?: string, body?: object) => {
    const headers = { "idempotency-key": randomUUID(), ...(token && { authorization: `Bearer ${token}` }) };
    const request = { method: body ? "POST" : "GET", headers, body };
    const answer = await until(async () => {
      const one = await httpJson(`http://127.0.0.1:${port}/api/${path}`, request).catch(() => undefined);
      return one !== undefined && one.status < 500 && one;
    }, WAIT_MS);
    expect(answer?.status, answer?.text).toBeLessThan(300);
    return answer?.json as Record<string, unknown>;
  };
  const signIn = async (how: string, username: string) =>
    String((await call(`auth/${how}`, undefined, { username, password: PASSWORD }))["accessToken"]);
  let ann: string | undefined;
  return {
    folder,
    data,
    port,
    asAdmin: async (path: string) => call(path, await signIn("login", "chief")),
    /** Pays 1 in, and returns how many such payments the book has. */
    async deposit() {
      ann ??= await signIn("register", "ann");
      await call("deposits", ann, { amount: 1_000_000 });
      return Math.floor(Number((await call("balance?consistency=linearizable", ann))["balance"]) / 1_000_000);
    },
    bookId: async () =>
      (await httpJson(`http://127.0.0.1:${port}/api/games`)).headers["book-id"] ?? expect.fail("no Book-Id"),
    processIds: () => new Set(readRunningSystem(data)?.processes.map(({ identity }) => identity?.pid)),
    asideFolders: () => readdirSync(data).filter((name) => name.includes(".aside-")),
    /** Changes one bit early in the node's log, and returns that file's path in the node's folder. */
    damage(node: string) {
      const names = readdirSync(join(data, node), { recursive: true, encoding: "utf8" });
      const name = names.find((one) => /^log.+\d/.test(one)) ?? expect.fail(`no log among ${names.join()}`);
      const bytes = readFileSync(join(data, node, name));
      bytes[200]! ^= 1;
      writeFileSync(join(data, node, name), bytes);
      return name;
    },
    command: (...words: string[]) =>
      new Promise<{ code: unknown; output: string }>((resolve) =>
        execFile(
          process.execPath,
          [builtProgram("main"), ...words],
          { cwd: folder, env },
          (error, out, err) => resolve({ code: error?.code ?? 0, output: out + err }),
        ),
      ),
    start(words: string[] = [], more: Record<string, string> = {}) {
      const child = spawn(process.execPath, [builtProgram("main"), "start", ...words], {
        cwd: folder,
        env: { ...env, ...more },
        stdio: ["ignore", "pipe", "pipe"],
      });
      let output = "";
      for (const stream of [child.stdout, child.stderr])
        stream.on("data", (text: Buffer) => (output += String(text)));
      const ended = once(child, "close").then(([code]) => code as number | null);
      const stop = (signal: NodeJS.Signals = "SIGTERM") => (child.kill(signal), ended);
      stops.push(stop);
      const says = async (text: string, times = 1) => {
        await until(() => output.split(text).length > times || child.exitCode !== null, WAIT_MS);
        expect(output.split(text).length, output).toBeGreaterThan(times);
      };
      return {
        child,
        ended,
        stop,
        says,
        output: () => output,
        ready: (times = 1) => says("Quorumbook is ready", times),
      };
    },
  };
}
