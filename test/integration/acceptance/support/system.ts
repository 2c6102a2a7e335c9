// The whole system as a user starts it: `quorumbook start` as a child, on free ports, with a data folder of its own.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { waitFor } from "./wait-for.ts";
import { freePorts } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";

/** Runs the suites on NATS, without those that are about Raft's members. */
export const ON_NATS = process.env["QUORUMBOOK_ACCEPTANCE_NATS"] === "1";

export const ADMIN = { username: "root.admin", password: "acceptance-of-the-whole-9" } as const;

const projectRoot = resolve(import.meta.dirname, "../../../..");
/** The time limit for `npm start`. A cold machine may have to build the web app first. */
const START_MS = 110_000;
/** From the signal to the end of every process. */
const STOP_MS = 20_000;
/** Ports of one system lie within the entry port + 29. */
const PORTS_OF_A_SYSTEM = 30;

/** `npm start` runs the checkout's source, which takes five times as long to load as the package's programs. */
export type Starter = "quorumbook start" | "npm start";

/** A row of `cluster status --json`. */
export interface NodeStatus {
  readonly nodeId: string;
  readonly pid: number | null;
  readonly role: "leader" | "follower" | "candidate" | "learner" | "unknown";
  readonly term: number | null;
  readonly httpPort: number;
  readonly wsPort: number;
  readonly raftPort: number;
  readonly commitIndex: number | null;
  readonly appliedIndex: number | null;
  readonly digest: { readonly index: number; readonly value: string } | null;
}

export class System {
  readonly port: number;
  readonly origin: string;
  /** The file of the command `quorumbook`, from the next start on. Without it, that is the present one. */
  program: string | undefined;
  readonly #env: NodeJS.ProcessEnv;
  readonly #dataDir: string;
  readonly #starter: Starter;
  #child: ChildProcess | undefined;
  #output = "";

  private constructor(
    port: number,
    dataDir: string,
    settings: Readonly<Record<string, string>>,
    starter: Starter,
  ) {
    this.#starter = starter;
    this.port = port;
    this.origin = `http://127.0.0.1:${port}`;
    this.#dataDir = dataDir;
    this.#env = { ...outerEnvironment(), ...settings, PORT: String(port), QUORUMBOOK_DATA: dataDir };
  }

  /** Starts one with empty data. */
  static async startFresh(
    settings: Readonly<Record<string, string>>,
    starter: Starter = "quorumbook start",
    program?: string,
  ): Promise<System> {
    if (starter === "npm start") await requireCurrentInstall();
    const dataDir = mkdtempSync(join(tmpdir(), "quorumbook-acceptance-"));
    const system = new System((await freePorts(PORTS_OF_A_SYSTEM))[0] as number, dataDir, settings, starter);
    system.program = program;
    try {
      await system.start("--fresh");
      if (process.env["QUORUMBOOK_ARCHIVE_TEST_ROWS"]) shareOneArchive(dataDir);
      return system;
    } catch (error) {
      await system.dispose();
      throw error;
    }
  }

  /** Resolves once the starter has said that the system is ready. */
  async start(...options: readonly string[]): Promise<void> {
    this.#output = "";
    const [program, ...words] =
      this.#starter === "npm start"
        ? (["npm", "start", "--"] as const)
        : ([process.execPath, this.program ?? builtProgram("main"), "start"] as const);
    // A process group of its own, so that a signal to the group does not reach the tests.
    const child = spawn(program, [...words, ...options, ...(ON_NATS ? ["--nats"] : [])], {
      cwd: projectRoot,
      env: this.#env,
      stdio: ["ignore", "pipe", "pipe"],
      detached: true,
    });
    this.#child = child;
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding("utf8").on("data", (text: string) => {
        this.#output += text;
      });
    }
    await waitFor(
      `${this.#starter} says that the system is ready`,
      () => {
        if (child.exitCode !== null)
          throw new Error(`${this.#starter} ended with ${child.exitCode}:\n${this.#output}`);
        return this.#output.includes(`127.0.0.1:${this.port}/`);
      },
      START_MS,
    );
  }

  /** Everything that the starter has printed so far. */
  get output(): string {
    return this.#output;
  }

  /** The starter's process and everything below it. */
  processes(): readonly number[] {
    return this.#child?.pid === undefined ? [] : withDescendants(this.#child.pid);
  }

  /**
   * Ends the system with signals and resolves once the starter has gone.
   *
   * @param signals each with whether it goes to the whole process group, as Ctrl-C in a terminal does
   * @returns its exit code, and those of its processes that outlived it
   */
  async stop(
    ...signals: readonly { readonly signal: NodeJS.Signals; readonly toGroup: boolean }[]
  ): Promise<{ readonly exitCode: number | null; readonly leftBehind: readonly number[] }> {
    const child = this.#child;
    if (child?.pid === undefined) throw new Error("the system does not run");
    const family = this.processes();
    const ended = once(child, "close", { signal: AbortSignal.timeout(STOP_MS) });
    for (const { signal, toGroup } of signals) {
      if (child.exitCode === null) process.kill(toGroup ? -child.pid : child.pid, signal);
    }
    await ended;
    this.#child = undefined;
    return { exitCode: child.exitCode, leftBehind: family.filter(isRunning) };
  }

  /** Stops all processes and removes the data. */
  async dispose(): Promise<void> {
    const family = this.processes();
    if (this.#child !== undefined && this.#child.exitCode === null) {
      await this.stop({ signal: "SIGTERM", toGroup: false }).catch((error: unknown) => {
        for (const pid of family.filter(isRunning)) process.kill(pid, "SIGKILL");
        throw error;
      });
    }
    rmSync(this.#dataDir, { recursive: true, force: true, maxRetries: 3 });
  }

  /** Runs `quorumbook cluster …` and returns its standard output. */
  cluster(...args: readonly string[]): Promise<string> {
    return this.command(["cluster", ...args]);
  }

  /** Runs `quorumbook …`, signed in if a token is given, and returns its standard output. */
  async command(args: readonly string[], token?: string): Promise<string> {
    const env = {
      ...this.#env,
      ...(token !== undefined && { QUORUMBOOK_URL: this.origin, QUORUMBOOK_TOKEN: token }),
    };
    const words = [this.program ?? builtProgram("main"), ...args];
    return (await promisify(execFile)(process.execPath, words, { cwd: projectRoot, env })).stdout;
  }

  async status(): Promise<readonly NodeStatus[]> {
    return JSON.parse(await this.cluster("status", "--json")) as readonly NodeStatus[];
  }
}

/** `npm start` replaces node_modules if the dependencies have changed. That must not happen under a running test. */
async function requireCurrentInstall(): Promise<void> {
  await promisify(execFile)(process.execPath, ["scripts/bootstrap.mjs", "--check"], {
    cwd: projectRoot,
  }).catch((cause: unknown) => {
    throw new Error("the dependencies are not those of the lockfile; run node scripts/bootstrap.mjs first", {
      cause,
    });
  });
}

/** The environment without the test runner's variables, as in a user's shell. */
function outerEnvironment(): NodeJS.ProcessEnv {
  const env: NodeJS.ProcessEnv = {};
  for (const [name, value] of Object.entries(process.env)) {
    if (
      !/^(npm_|vitest|node_options|node_env$|quorumbook_(?!archive_test_rows)|port$|database_url$|test$|dev$|prod$|mode$)/i.test(
        name,
      )
    ) {
      env[name] = value;
    }
  }
  return env;
}

function withDescendants(root: number): number[] {
  const children = new Map<number, number[]>();
  for (const name of readdirSync("/proc")) {
    if (!/^\d+$/.test(name)) continue;
    const parent = parentOf(Number(name));
    if (parent !== undefined) children.set(parent, [...(children.get(parent) ?? []), Number(name)]);
  }
  const family = [root];
  for (const pid of family) family.push(...(children.get(pid) ?? []));
  return family;
}

function statOf(pid: number): readonly string[] | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    return stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  } catch {
    return undefined; // it has ended meanwhile
  }
}

function parentOf(pid: number): number | undefined {
  const parent = statOf(pid)?.[1];
  return parent === undefined ? undefined : Number(parent);
}

function isRunning(pid: number): boolean {
  const state = statOf(pid)?.[0];
  return state !== undefined && state !== "Z";
}

/** Limits read rows of the last month as a command is applied. With those in files, no node may lack a file. */
function shareOneArchive(dataDir: string): void {
  const shared = join(dataDir, "archive");
  mkdirSync(shared);
  for (const node of readdirSync(dataDir).filter((name) => /^node\d+$/.test(name)))
    symlinkSync(shared, join(dataDir, node, "archive"));
}
