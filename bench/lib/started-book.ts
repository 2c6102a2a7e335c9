// A book that `quorumbook start` runs, with what its processes use. Linux only.
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { Agent } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { httpJson, until } from "@quorumbook/system/command";
import { freeEntryPort } from "@quorumbook/test-support";
import { cpuUsOf } from "./cpu-time.ts";

export const PASSWORD = "a password of the bench";
const START_MS = 150_000;

export interface Book {
  /** The port of its entry point. */
  readonly port: number;
  /** A POST if there is a body. @throws Error unless it succeeds */
  call<Answer>(path: string, token?: string, body?: object): Promise<Answer>;
  /** The private memory of all processes, and the files that they map, counted once. */
  mib(): number;
  cpuUs(): number;
}

/** @param main the file of the command `quorumbook` */
export async function withBook<Result>(
  main: string,
  nodes: number,
  use: (book: Book) => Promise<Result>,
): Promise<Result> {
  const cwd = await mkdtemp(join(tmpdir(), "quorumbook-bench-book-"));
  const port = await freeEntryPort();
  const env = {
    PORT: String(port),
    QUORUMBOOK_NODES: String(nodes),
    QUORUMBOOK_ADMIN: `admin:${PASSWORD}`,
    QUORUMBOOK_RATE_LIMIT: "0",
    QUORUMBOOK_BANKROLL: "100000000000",
  };
  const system = spawn(process.execPath, [main, "start"], { cwd, env });
  const ended = once(system, "exit");
  const agent = new Agent({ keepAlive: true, timeout: 2_000 });
  try {
    let output = "";
    for (const stream of [system.stdout, system.stderr])
      stream.on("data", (text) => (output += String(text)));
    if ((await until(() => output.includes("is ready:"), START_MS)) !== true) throw new Error(output);
    const children =
      readFileSync(`/proc/${system.pid}/task/${system.pid}/children`, "utf8").match(/\d+/g) ?? [];
    const processes = [system.pid, ...children.map(Number)].map((pid) => ({ pid }));
    return await use({
      port,
      async call<Answer>(path: string, token?: string, body?: object) {
        const headers = {
          "idempotency-key": randomUUID(),
          ...(token && { authorization: `Bearer ${token}` }),
        };
        const request = { method: body ? "POST" : "GET", headers, body, agent, timeoutMs: 60_000 };
        const answer = await httpJson(`http://127.0.0.1:${port}/api/${path}`, request);
        if (answer.status >= 300) throw new Error(`${path}: ${answer.text}`);
        return answer.json as Answer;
      },
      mib() {
        const all = processes.map(({ pid }) => readFileSync(`/proc/${pid}/smaps_rollup`, "utf8"));
        const own = all.reduce((sum, text) => sum + mibIn(text, "Pss_Anon"), 0);
        return own + Math.max(...all.map((text) => mibIn(text, "Rss") - mibIn(text, "Anonymous")));
      },
      cpuUs: () => cpuUsOf(processes),
    });
  } finally {
    agent.destroy();
    system.kill();
    await ended;
    await rm(cwd, { recursive: true, force: true });
  }
}

function mibIn(rollup: string, field: string): number {
  return Number(new RegExp(`^${field}:\\s+(\\d+)`, "m").exec(rollup)?.[1]) / 1024;
}
