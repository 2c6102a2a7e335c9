// The logs of several nodes in this process, over real files and sockets. Their books can be given a bug.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { BOOK_VERSION, checkBook, type Command, minorUnits, SYSTEM, userId } from "@quorumbook/betting-core";
import { assertNo, freePorts, waitFor } from "@quorumbook/test-support";
import { expect } from "vitest";
import { BettingStateMachine } from "../../../src/replication/book/betting-state-machine.ts";
import { openNatsLog } from "../../../src/replication/log/nats/nats-log.ts";
import { openRaftLog } from "../../../src/replication/log/raft-log.ts";
import type { ReplicatedLog } from "../../../src/replication/log/replicated-log.ts";
import { type EntryFault, injectFault } from "../../support/inject-fault.ts";
import { testJobs } from "../../support/test-jobs.ts";

export const WAIT_MS = 20_000;
const UNLUCKY = 13;

/** A deposit of 13 throws after it has changed the book. */
export const DEPOSIT_BUG: EntryFault = (_work, command) => {
  if (command?.type === "deposit" && command.amount === UNLUCKY) throw new Error("a bug in deposits");
};

export function deposit(user: string, amount = 1): Command {
  return { type: "deposit", actor: userId(user), amount: minorUnits(amount) };
}

export function unluckyDeposit(user: string): Command {
  return { ...deposit(user, UNLUCKY), key: "key-of-the-unlucky" };
}

export interface BuggyNode {
  readonly log: ReplicatedLog;
  readonly machine: BettingStateMachine;
  fatal?: Error;
}

export interface LogsOptions {
  readonly count: number;
  /** The addresses of NATS servers. Without them the log is raft-store's. */
  readonly servers?: readonly string[];
  readonly wallClock?: () => number;
}

export class BuggyLogs implements AsyncDisposable {
  readonly nodes = new Map<string, BuggyNode>();
  readonly folder: string;
  readonly #peers: ReadonlyMap<string, string>;
  readonly #options: LogsOptions;

  private constructor(folder: string, ports: readonly number[], options: LogsOptions) {
    this.folder = folder;
    this.#peers = new Map(ports.map((port, at) => [`node${at + 1}`, `127.0.0.1:${port}`]));
    this.#options = options;
  }

  /** Starts the nodes, and raises their log to the newest version. */
  static async start(options: LogsOptions, fault: EntryFault): Promise<BuggyLogs> {
    const folder = await mkdtemp(join(tmpdir(), "quorumbook-aside-"));
    const logs = new BuggyLogs(folder, await freePorts(options.count), options);
    await Promise.all([...logs.#peers.keys()].map((id) => logs.start(id, fault)));
    await logs.settle();
    await expect.poll(() => logs.of("node1").log.raiseVersion(BOOK_VERSION, WAIT_MS)).toBeDefined();
    return logs;
  }

  async openBook(): Promise<void> {
    const money = { openingBankroll: minorUnits(1_000_000), welcomeBalance: minorUnits(0) };
    const command = { type: "openBook", actor: SYSTEM, ...money, refuseUnsafePricing: false } as const;
    await this.of("node1").log.submit(command, WAIT_MS);
  }

  of(nodeId: string): BuggyNode {
    return this.nodes.get(nodeId) as BuggyNode;
  }

  /** @param fault without one, the node runs a release in which the bug is mended */
  async start(nodeId: string, fault?: EntryFault): Promise<BuggyNode> {
    const { servers, wallClock } = this.#options;
    const machine = new BettingStateMachine();
    if (fault !== undefined) injectFault(machine, fault);
    const clusterId = this.folder.slice(-6);
    const common = { nodeId, clusterId, dataDir: join(this.folder, nodeId), onWarning: () => undefined };
    const noLogin = {
      tls: undefined,
      user: undefined,
      password: undefined,
      token: undefined,
      creds: undefined,
    };
    const log = await (servers === undefined
      ? openRaftLog(
          { ...common, clusterSecret: undefined, peers: this.#peers, join: false, wallClock },
          machine,
        )
      : openNatsLog({ ...common, nats: { servers, replicas: 3, ...noLogin } }, machine));
    if ("jobs" in log) testJobs().start(...log.jobs);
    const node: BuggyNode = { log, machine };
    log.subscribe((event) => {
      if (event.type === "fatal") node.fatal = event.error;
    });
    this.nodes.set(nodeId, node);
    return node;
  }

  async stop(nodeId: string): Promise<void> {
    await this.of(nodeId).log.close();
    this.nodes.delete(nodeId);
  }

  /** Waits until these nodes are halted at one entry, and returns its index. */
  async halted(...nodeIds: string[]): Promise<number> {
    const indexes = () => nodeIds.map((id) => this.of(id).log.status().halt?.index);
    await expect.poll(indexes).not.toContain(undefined);
    expect(new Set(indexes()).size).toBe(1);
    return indexes()[0] as number;
  }

  /** Waits until the running nodes have caught up, checks their books, and returns their one digest. */
  async settle(): Promise<string> {
    const nodes = [...this.nodes.values()];
    const failures = () => nodes.flatMap(({ fatal }) => fatal ?? []);
    const areReady = () => nodes.every(({ log, machine }) => log.status().ready && !machine.isRebuilding);
    await waitFor("all nodes are ready", () => failures().length > 0 || areReady());
    assertNo("crash", () => expect(failures()).toEqual([]));
    await Promise.all(nodes.map(({ log }) => log.barrier(WAIT_MS)));
    const digests = await waitFor("all books are at one index", () => {
      const indexes = new Set(nodes.map(({ machine }) => machine.book.index));
      return areReady() && indexes.size === 1 && nodes.map(({ machine }) => machine.digest());
    });
    assertNo("differing digests", () => expect(new Set(digests).size).toBe(1));
    for (const { machine } of nodes)
      if (machine.opened) assertNo("lost or doubled write", () => checkBook(machine.book));
    return digests[0] as string;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.nodes.keys()].map((id) => this.stop(id)));
    await rm(this.folder, { recursive: true, force: true });
  }
}
