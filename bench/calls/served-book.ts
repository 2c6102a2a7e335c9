// A built book in `quorumbook start`, whose node, accounts and gateway share one process with the meter.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { freeEntryPort, waitFor } from "@quorumbook/test-support";
import { customer } from "../big-day/day.ts";
import { sized } from "../lib/brief.ts";
import { programOf } from "../lib/program-of.ts";
import { PASSWORD } from "../lib/started-book.ts";
import { type BuiltBook, SITE } from "./books.ts";
import type { Usage } from "./meter.ts";
import type { Sample } from "./samples.ts";

export interface Caller {
  readonly token?: string;
  readonly cookie?: string;
}

export interface Answer extends Sample {
  readonly status: number;
  readonly text: string;
  readonly cookie: string | undefined;
}

/** Most people who sign up never open an account in the book. */
const USERS_PER_CUSTOMER = 10;
/** The process is calm when it uses less than this share of a core. */
const CALM_SHARE = sized(0.08, 0.4);
const CALM_WAIT_MS = 60_000;
/** A node begins to check its snapshot some seconds after its start. */
export const FIRST_CALM_MS: number = sized(5_000, 500);
const SETTINGS = {
  QUORUMBOOK_NO_BACKUP: "1",
  QUORUMBOOK_ADMIN_SECOND_FACTOR: "0",
  QUORUMBOOK_ARCHIVE_DAYS: "never",
  QUORUMBOOK_ACCESS_TTL: "7200",
  QUORUMBOOK_CLOCK_WAIT: "0",
};

export class ServedBook {
  readonly folder: string;
  readonly #main: string;
  #env: Readonly<Record<string, string>>;
  #process: ChildProcess | undefined;
  #meter: Socket | undefined;

  /** @param main the file of the command `quorumbook` */
  static async with<Result>(main: string, use: (served: ServedBook) => Promise<Result>): Promise<Result> {
    const folder = await mkdtemp(join(tmpdir(), "quorumbook-bench-calls-"));
    const served = new ServedBook(main, folder, await freeEntryPort());
    try {
      return await use(served);
    } finally {
      const child = served.#process;
      if (child?.exitCode === null && child.kill()) await once(child, "exit");
      await rm(folder, { recursive: true, force: true });
    }
  }

  private constructor(main: string, folder: string, port: number) {
    this.folder = folder;
    this.#main = main;
    // With more nodes, the meter would see only the launcher.
    this.#env = { HOME: folder, PORT: String(port), QUORUMBOOK_NODES: "1", QUORUMBOOK_RATE_LIMIT: "0" };
  }

  /** Gives it that book, an admin and the users. */
  async restore({ kind, backup, customers }: BuiltBook): Promise<void> {
    this.#env = { ...this.#env, ...SETTINGS };
    // A peer's command may lack these options.
    await this.#run(
      ["restore", backup, "--no-start", "--without-settings", "--accept-gaps"],
      {},
      programOf("main"),
    );
    // A site has no logins, and ends the hold itself.
    if (kind === "site") return;
    // With this note, the book would begin with its markets suspended and its withdrawals held.
    await rm(join(this.folder, "data/node1/restore-note.json"), { force: true });
    await this.#run(["create-admin", "admin"], { QUORUMBOOK_PASSWORD: PASSWORD });
    this.#addUsers(customers * USERS_PER_CUSTOMER);
  }

  /** Gives a site's book a new key. */
  async siteKey(): Promise<string> {
    return (await this.#run(["site-key"], { QUORUMBOOK_RULES: JSON.stringify({ site: SITE }) })).trim();
  }

  /** @returns what it has printed */
  async start(...options: readonly string[]): Promise<string> {
    const env = { ...this.#env, NODE_OPTIONS: `--import=${import.meta.resolve("./meter.ts")}` };
    const child = spawn(process.execPath, [this.#main, "start", ...options], { cwd: this.folder, env });
    this.#process = child;
    let output = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += String(text)));
    await waitFor("the book is ready", () => output.includes("is ready:") || child.exitCode !== null);
    if (child.exitCode !== null) throw new Error(output);
    this.#meter = connect(join(this.folder, `meter-${child.pid}.socket`));
    await this.usage();
    return output;
  }

  /** Waits until the process has been calm for that long. @returns what it has used until then */
  async calm(lookMs = 500): Promise<Sample> {
    const total = { cpuMs: 0, turnMs: 0, bytes: 0 };
    for (let waited = 0; waited < CALM_WAIT_MS; waited += lookMs) {
      await sleep(lookMs);
      const { cpuMs, turnMs } = await this.usage();
      total.cpuMs += cpuMs;
      total.turnMs = Math.max(total.turnMs, turnMs);
      if (cpuMs < CALM_SHARE * lookMs) break;
    }
    return total;
  }

  async request(method: string, path: string, { token, cookie }: Caller, body?: unknown): Promise<Answer> {
    const headers = {
      ...(method !== "GET" && { "idempotency-key": randomUUID() }),
      ...(body !== undefined && { "content-type": "application/json" }),
      ...(token !== undefined && { authorization: `Bearer ${token}` }),
      ...(cookie !== undefined && { cookie }),
    };
    await this.usage();
    const response = await fetch(`http://127.0.0.1:${this.#env["PORT"]}${path}`, {
      method,
      headers,
      ...(body !== undefined && { body: JSON.stringify(body) }),
    });
    const text = await response.text();
    return {
      ...(await this.usage()),
      status: response.status,
      text,
      bytes: text.length,
      cookie:
        response.headers
          .getSetCookie()
          .map((one) => one.split(";")[0])
          .join("; ") || undefined,
    };
  }

  /** Its CPU time is that of the command and of the book together. @throws Error if it fails */
  async command(words: readonly string[], token: string): Promise<Sample> {
    await this.usage();
    const before = childrenCpuMs();
    const output = await this.#run(words, { QUORUMBOOK_TOKEN: token });
    const { cpuMs, turnMs } = await this.usage();
    return { cpuMs: cpuMs + childrenCpuMs() - before, turnMs, bytes: output.length };
  }

  /** What the process has used since the last call. */
  async usage(): Promise<Usage> {
    const meter = this.#meter!;
    meter.write("\n");
    return JSON.parse(String((await once(meter, "data"))[0])) as Usage;
  }

  async #run(words: readonly string[], env: object = {}, main = this.#main): Promise<string> {
    const options = { cwd: this.folder, env: { ...this.#env, ...env }, maxBuffer: 2 ** 28 };
    try {
      return (await promisify(execFile)(process.execPath, [main, ...words], options)).stdout;
    } catch (error) {
      // The exit code of `check` says what it has found.
      const { stdout, stderr } = error as Record<"stdout" | "stderr", string>;
      if (words[0] === "check" && stderr === "") return stdout;
      throw error;
    }
  }

  /** All have the admin's password, because hashing one for each would take hours. */
  #addUsers(count: number): void {
    using database = new DatabaseSync(join(this.folder, "data/auth/accounts.sqlite"));
    const insert = database.prepare(
      `insert into users (id, username, username_key, role, disabled, password_hash, created_at)
       select :id, :name, :name, 'bettor', 0, password_hash, created_at from users where username_key = 'admin'`,
    );
    database.exec("begin");
    for (let number = 0; number < count; number++)
      insert.run({ id: Number(customer(number)), name: usernameOf(number) });
    database.exec("commit");
  }
}

export function usernameOf(number: number): string {
  return `customer-${number}`;
}

/** Of this process's children that have ended. Linux counts it in hundredths of a second. */
function childrenCpuMs(): number {
  const stat = readFileSync("/proc/self/stat", "utf8");
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return (Number(fields[13]) + Number(fields[14])) * 10;
}
