import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { randomBytes } from "node:crypto";
import {
  type AdminCredentials,
  createAdmin,
  leaderOf,
  ManagedProcess,
  type NodeStatus,
  readNodeStatuses,
} from "@quorumbook/system";
import { CommandError, until } from "@quorumbook/system/command";
import { builtProgram, exitWithParent, type ProgramName } from "@quorumbook/test-support/programs";
import { Session } from "../crowd/session.ts";
import { runProgram } from "../system/run-program.ts";
import type { BettingSystem } from "../system/trial-system.ts";
import { type AccountsDatabase, openAccountsDatabase } from "./accounts-database.ts";
import { HUB, Machine, RAFT_PORT, type Site } from "./machine.ts";
import { notingCrashes } from "../system/crashes.ts";

/** The hub of the entry point and auth-server, which no fault touches. */
const MIDDLE = 254;
const ENTRY_PORT = 8080;
const AUTH_PORT = 8081;
export const NODES = 3;
/** Small enough that most faults hit a node while it archives. */
const SEGMENT_ROWS = 128;
/** How long everything may take until it is ready, in ms. */
const READY_MS = 120_000;
/** How long a fault that targets the leader waits for one, in ms. */
const LEADER_MS = 30_000;

/** Three hosts, connected to a hub that runs the entry point and auth-server. */
export class ChaosSystem implements BettingSystem {
  readonly entry: string;
  readonly machines: readonly Machine[];
  /** Undefined if no fault needs it; the accounts are then in a file. */
  readonly database: AccountsDatabase | undefined;
  readonly #auth: ManagedProcess;
  readonly #entryPoint: ManagedProcess;
  readonly #authEnv: Readonly<Record<string, string>>;
  #operator: Promise<Session> | undefined;

  private constructor(
    site: Site,
    machines: readonly Machine[],
    settings: Readonly<Record<string, string>>,
    nginx: boolean,
    database: AccountsDatabase | undefined,
  ) {
    this.database = database;
    const middle = `${site.network}.${MIDDLE}`;
    this.entry = `http://${middle}:${ENTRY_PORT}`;
    this.machines = machines;
    const folder = (name: string): string => {
      mkdirSync(join(site.folder, name), { recursive: true });
      return join(site.folder, name);
    };
    this.#authEnv = {
      ...settings,
      QUORUMBOOK_HOST: middle,
      QUORUMBOOK_AUTH_PORT: String(AUTH_PORT),
      QUORUMBOOK_AUTH_DATA: folder("auth"),
      ...(database && { DATABASE_URL: database.url }),
    };
    const run = (
      name: string,
      program: ProgramName,
      env: Readonly<Record<string, string>>,
      readyUrl: string,
    ) =>
      new ManagedProcess(
        {
          name,
          args: [exitWithParent(), builtProgram(program)],
          env,
          logFile: join(site.folder, `${name}.log`),
          readyUrl,
        },
        notingCrashes(name, site.say),
      );
    this.#auth = run("auth", "auth", this.#authEnv, `http://${middle}:${AUTH_PORT}/readyz`);
    this.#entryPoint = run(
      "gateway",
      nginx ? "nginx" : "gateway",
      {
        ...settings,
        QUORUMBOOK_HOST: middle,
        QUORUMBOOK_GATEWAY_DATA: folder("gateway"),
        QUORUMBOOK_GATEWAY_PORT: String(ENTRY_PORT),
        QUORUMBOOK_GATEWAY_AUTH: `${middle}:${AUTH_PORT}`,
        QUORUMBOOK_GATEWAY_NODES: machines.map(({ origin }) => origin.slice("http://".length)).join(","),
      },
      `${this.entry}/api/cluster`,
    );
  }

  /** Builds and starts everything; resolves once all of it is ready. */
  static async open(
    site: Site,
    { nginx, withDatabase, archives }: Readonly<Record<"nginx" | "withDatabase" | "archives", boolean>>,
  ): Promise<ChaosSystem> {
    if (!site.missing.has("network")) await createBridge(site.network);
    const numbers = Array.from({ length: NODES }, (_, at) => at + 1);
    const settings = {
      PATH: process.env["PATH"] ?? "",
      HOME: site.folder,
      QUORUMBOOK_RATE_LIMIT: "0",
      QUORUMBOOK_CLOCK_WAIT: "0",
    };
    const env = {
      ...settings,
      QUORUMBOOK_PEERS: numbers.map((i) => `node${i}=${site.network}.${i}:${RAFT_PORT}`).join(","),
      ...(archives && { QUORUMBOOK_ARCHIVE_TEST_ROWS: String(SEGMENT_ROWS) }),
      QUORUMBOOK_CLUSTER_ID: "chaos",
      QUORUMBOOK_CLUSTER_SECRET: randomBytes(32).toString("base64url"),
      QUORUMBOOK_JWKS_URL: `http://${site.network}.${MIDDLE}:${AUTH_PORT}/api/auth/.well-known/jwks.json`,
    };
    const machines = await Promise.all(numbers.map((number) => Machine.build(site, number, env)));
    const database = withDatabase ? await openAccountsDatabase(site.folder) : undefined;
    const system = new ChaosSystem(site, machines, settings, nginx, database);
    try {
      await system.#start(site);
      return system;
    } catch (error) {
      await system.close();
      throw error;
    }
  }

  nodes(): Promise<NodeStatus[]> {
    const hosts = new Map(this.machines.map(({ nodeId, address }) => [nodeId, address]));
    return readNodeStatuses(
      this.machines.map(({ report }) => report),
      (nodeId) => hosts.get(nodeId) ?? "",
    );
  }

  async origins(): Promise<ReadonlyMap<string, string>> {
    return new Map(this.machines.map(({ nodeId, origin }) => [nodeId, origin]));
  }

  createAdmin(username: string): Promise<AdminCredentials> {
    return createAdmin({ args: [builtProgram("auth")], env: this.#authEnv }, username);
  }

  /** @throws CommandError if no leader is elected in time */
  async leader(): Promise<Machine> {
    const leader = await until(async () => {
      const nodeId = leaderOf(await this.nodes())?.nodeId;
      return this.machines.find((machine) => machine.nodeId === nodeId);
    }, LEADER_MS);
    if (leader === undefined) throw new CommandError(`there was no leader within ${LEADER_MS / 1000} s`);
    return leader;
  }

  /** A signed-in operator. */
  operator(): Promise<Session> {
    this.#operator ??= this.createAdmin("chaos-operator").then((admin) => Session.logIn(this.entry, admin));
    return this.#operator;
  }

  /** Whether auth-server and every node serve. */
  async isWhole(): Promise<boolean> {
    const ready = await Promise.all([
      this.#auth.isReady(),
      ...this.machines.map(({ node }) => node.isReady()),
    ]);
    return ready.every(Boolean) && leaderOf(await this.nodes()) !== undefined;
  }

  async close(): Promise<void> {
    await this.#entryPoint.stop();
    await Promise.all([this.#auth.stop(), ...this.machines.map((machine) => machine.close())]);
    await this.database?.close();
  }

  async #start({ folder }: Site): Promise<void> {
    const all = [this.#auth, this.#entryPoint, ...this.machines.map(({ node }) => node)];
    for (const one of all) one.start();
    const ready = await until(
      async () => (await Promise.all(all.map((one) => one.isReady()))).every(Boolean),
      READY_MS,
    );
    if (ready !== true) throw new CommandError(`not ready within ${READY_MS / 1000} s; the logs: ${folder}`);
  }
}

/** Creates the bridge that connects all hosts, with the hub's address. */
async function createBridge(network: string): Promise<void> {
  await runProgram("ip", "link", "set", "lo", "up");
  await runProgram("ip", "link", "add", HUB, "type", "bridge");
  await runProgram("ip", "addr", "add", `${network}.${MIDDLE}/24`, "dev", HUB);
  await runProgram("ip", "link", "set", HUB, "up");
}
