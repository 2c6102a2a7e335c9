// A book of one node in a folder of its own, as an operator has it. It knows only the command line and the routes, so any
// release can run it.

import { randomUUID } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { until } from "@quorumbook/system/command";
import { confirmed, forgetIndexes, Program, testFetch } from "@quorumbook/test-support";
import { findFreeEntryPort } from "@quorumbook/test-support/entry-port";

export const PASSWORD = "seven ducks cross the road";
const PATIENCE_MS = 100_000;

/** Runs a command without a process of its own. @returns what it has printed, or undefined if it needs a process */
export type Shortcut = (words: readonly string[], site: Site) => Promise<string | undefined>;

export class Site {
  /** The file of the command `quorumbook`. An upgrade replaces it. */
  program: string;
  readonly folder = mkdtempSync(join(tmpdir(), "quorumbook-site-"));
  readonly port: number;
  /** The token of `chief`, once the system has started. */
  admin = "";
  /** The tokens of customers, by name. */
  readonly tokens: Record<string, string> = {};
  /** It changes each file before it is written. */
  rewrite: ((name: string, content: string | Uint8Array) => string | Uint8Array) | undefined;
  shortcut: Shortcut | undefined;
  /** The environment of each command. */
  readonly env: Record<string, string> = {};
  #system: Program | undefined;

  private constructor(program: string, port: number) {
    this.program = program;
    this.port = port;
  }

  static async open(program: string): Promise<Site> {
    return new Site(program, await findFreeEntryPort(1));
  }

  /** @returns the name */
  write(name: string, content: string | Uint8Array): string {
    mkdirSync(dirname(join(this.folder, name)), { recursive: true });
    writeFileSync(join(this.folder, name), this.rewrite?.(name, content) ?? content);
    return name;
  }

  /** Starts a command, whose only settings are those of `env` and of the folder's `quorumbook.env`. */
  launch(words: readonly string[], subfolder = "."): Program {
    const cwd = join(this.folder, subfolder);
    mkdirSync(cwd, { recursive: true });
    const env = { HOME: this.folder, ...this.env, ...(this.admin && { QUORUMBOOK_TOKEN: this.admin }) };
    return new Program([process.execPath, this.program, ...words], { cwd, env });
  }

  /** Runs a command to its end. @returns what it has printed @throws Error unless it ends with 0 */
  async run(words: readonly string[], subfolder?: string): Promise<string> {
    const printed = await this.shortcut?.(words, this);
    if (printed !== undefined) return printed;
    const run = this.launch(confirmed(words), subfolder);
    const code = await run.ended;
    if (code !== 0) throw new Error(`quorumbook ${words.join(" ")} ended with ${code}:\n${run.output}`);
    return run.out;
  }

  /** Starts the system, and signs its admin in. */
  async start(...options: readonly string[]): Promise<Program> {
    // The folder may have been restored, and an older release may keep the book's id then.
    forgetIndexes();
    const system = this.launch(["start", ...options]);
    this.#system = system;
    await until(() => system.child.exitCode !== null || system.output.includes("is ready:"), PATIENCE_MS);
    if (!system.output.includes("is ready:")) throw new Error(`The system does not start:\n${system.output}`);
    this.admin = await this.signIn("chief", "login");
    return system;
  }

  async signIn(username: string, way: "login" | "register"): Promise<string> {
    const body = { username, password: PASSWORD };
    return (await this.call<{ accessToken: string }>(`POST /api/auth/${way}`, "", body)).accessToken;
  }

  /** Sends a request, and repeats it under its key while the system is not ready. @throws Error if it is refused */
  async call<Answer>(route: string, token: string, body?: object | string): Promise<Answer> {
    const [method = "", path = ""] = route.split(" ");
    const headers = {
      ...(token && { authorization: `Bearer ${token}` }),
      ...(method !== "GET" && { "idempotency-key": randomUUID() }),
      ...(body !== undefined && {
        "content-type": typeof body === "string" ? "text/csv" : "application/json",
      }),
    };
    const request = {
      method,
      headers,
      body: typeof body === "object" ? JSON.stringify(body) : (body ?? null),
    };
    const answer = await until(async () => {
      const response = await testFetch(`http://127.0.0.1:${this.port}${path}`, request).catch(
        () => undefined,
      );
      return response !== undefined && response.status <= 500 && response;
    }, PATIENCE_MS);
    if (answer?.ok !== true) throw new Error(`${route} got ${answer?.status}: ${await answer?.text()}`);
    return (await answer.json()) as Answer;
  }

  async stop(): Promise<void> {
    this.#system?.child.kill();
    await this.#system?.ended;
  }

  /** Kills all processes of the system at once, as a crash of its machine does. */
  async crash(): Promise<void> {
    const processes = this.#system?.processes() ?? [];
    for (const signal of ["SIGSTOP", "SIGKILL"]) for (const pid of processes) process.kill(pid, signal);
    await this.#system?.ended;
  }

  async close(): Promise<void> {
    await this.stop();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
