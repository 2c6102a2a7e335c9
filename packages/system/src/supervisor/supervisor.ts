import { randomBytes } from "node:crypto";
import { CANNOT_PAUSE, hasSignals, writeDisposableSync } from "@quorumbook/raft-store/platform";
import { CommandError } from "../lib/command-error.ts";
import { typedCommand } from "../lib/typed-command.ts";
import { until } from "../lib/until.ts";
import { launcherLog, type Say } from "../processes/launcher-log.ts";
import type { OnLogged } from "../logs/warnings.ts";
import { LeftOutWatch } from "../nats/left-out.ts";
import { type AdminCredentials, createAdmin, createSiteKey } from "./create-admin.ts";
import { type DataFolder } from "../data-folder/data-folder.ts";
import { LocalNodes } from "./local-nodes.ts";
import { unlessDiskFails } from "../processes/log-file.ts";
import {
  type Managed,
  ManagedProcess,
  nameOf,
  type ProcessEvents,
  type ProcessSpec,
  type ProcessState,
} from "../processes/managed-process.ts";
import { MemberChanges } from "./member-changes.ts";
import { Part, type PartEvents } from "../processes/part.ts";
import { HOST } from "../config/ports.ts";
import { identityOf, isAlive, signalIfAlive } from "../processes/process-identity.ts";
import type { ProcessPlan } from "./process-plan.ts";
import type { Parts } from "../processes/programs.ts";
import {
  removeRunningSystem,
  readRunningSystem,
  tokenFile,
  writeRunningSystem,
} from "../data-folder/running-system.ts";
import { ProgressDeadline, READY_MS } from "./progress-deadline.ts";
import { describeFailed, describeLate, hasFailed, waitForStart } from "./wait-for-start.ts";

/** One process, as the control interface reports it. */
export interface ProcessReport {
  readonly name: string;
  readonly pid: number | null;
  readonly state: ProcessState;
  readonly restarts: number;
}

export interface NodeReport extends ProcessReport {
  /** Its id in the cluster. `name` is that of its folder. */
  readonly nodeId?: string;
  readonly httpPort: number;
  readonly raftPort: number;
}

export interface SystemReport {
  readonly entryPort: number;
  readonly processes: readonly ProcessReport[];
  readonly nodes: readonly NodeReport[];
  /** On a machine of a cluster: the ids and addresses of the other voters. */
  readonly peers?: Readonly<Record<string, string>>;
}

export const nodeActions = ["kill", "pause", "resume", "restart"] as const;
export type NodeAction = (typeof nodeActions)[number];

const DONE: Record<NodeAction, string> = {
  kill: "killed",
  pause: "paused",
  resume: "resumed",
  restart: "restarted",
};

/** How long `restart` waits for the node to become ready. */
const RESTART_READY_MS = 15_000;
const OTHERS_START_MS = 1_000;
/** The grace period for orphans of a killed supervisor, in ms. */
const ORPHAN_GRACE_MS = 6_000;

/** How the servers run inside this process. */
export interface Together extends Pick<PartEvents, "collapsed" | "hung"> {
  readonly parts: Parts;
}

/** Runs the servers of one system and keeps them running. */
export class Supervisor {
  readonly token = randomBytes(32).toString("base64url");
  readonly #identity = identityOf(process.pid);
  #plan: ProcessPlan;
  readonly #folder: DataFolder;
  readonly #ports: { readonly entry: number; readonly control: number };
  readonly #log: Say;
  readonly #auth: readonly Managed[];
  readonly #gateway: Managed;
  readonly #nodes: LocalNodes;
  /** Undefined on NATS. */
  readonly #changes: MemberChanges | undefined;
  readonly #nats: readonly Managed[];
  readonly #caddy: readonly Managed[];
  /** Actions on a node, one at a time and in order. */
  readonly #pending = new Map<Managed, Promise<unknown>>();
  /** This server did not start with the last plan. */
  #failed: Managed | undefined;
  readonly #stop = new AbortController();

  /** @param together without it, each server is a child process */
  constructor(
    plan: ProcessPlan,
    folder: DataFolder,
    ports: { readonly entry: number; readonly control: number },
    say: Say,
    together?: Together,
    logged?: OnLogged,
  ) {
    this.#plan = plan;
    this.#folder = folder;
    this.#ports = ports;
    this.#log = say;
    const stop = this.#stop.signal;
    const warn = (line: string): void => say(line, "warn");
    const events = {
      changed: () => this.#tryToPublish(),
      said: warn,
      recovered: (name: string) => say(`${name} is back`),
      logged,
      isStopping: () => stop.aborted,
    };
    const manage = (
      spec: ProcessSpec,
      part?: keyof Parts,
      more?: Pick<ProcessEvents, "mayRestart">,
    ): Managed =>
      together === undefined || part === undefined
        ? new ManagedProcess(spec, { ...events, ...more })
        : new Part(spec, together.parts[part], {
            ...events,
            ...(part !== "auth" && { collapsed: together.collapsed, hung: together.hung }),
          });
    this.#auth = plan.auth === undefined ? [] : [manage(plan.auth, "auth")];
    this.#nats = plan.nats.map((spec) => manage(spec));
    this.#caddy = plan.caddy.map((spec) => manage(spec));
    this.#gateway = manage(plan.gateway, "gateway");
    const nodes: LocalNodes = new LocalNodes({
      plan,
      folder,
      // A node that joins later gets a process of its own.
      manage: (spec, mayRestart) =>
        manage(spec, plan.nodes.includes(spec) ? "node" : undefined, { mayRestart }),
      onDamaged: ({ spec }) => {
        if (nodes.all.length > 1) this.#changes?.rebuild(spec.name);
      },
      onChanged: events.changed,
      onListed: () => this.#gateway.reload(),
      say: warn,
      stop,
    });
    this.#nodes = nodes;
    const { joining } = plan;
    this.#changes =
      joining &&
      new MemberChanges({
        folder,
        nodes,
        plan: (...node) => (this.#plan.joining ?? joining)(...node),
        say,
        stop,
      });
  }

  get #stopping(): boolean {
    return this.#stop.signal.aborted;
  }

  /** Writes the files that `quorumbook cluster` and the trials use to find and control this system. */
  announce(): void {
    writeDisposableSync(tokenFile(this.#folder.path), this.token);
    this.#publish();
  }

  /**
   * Starts everything and waits until it serves. A majority of the nodes is enough for that.
   *
   * @param canFallBack whether the machine has earlier settings, to which a late start should make it return
   * @throws CommandError when it does not become ready
   */
  async start(signal: AbortSignal, canFallBack = false): Promise<void> {
    this.#nodes.writeList();
    const all = this.#all();
    const nodes = this.#nodes.all.map(({ server }) => server);
    for (const one of all) this.#launch(one);
    const { rebuilding } = this.#folder.marker;
    if (rebuilding !== undefined) this.#changes?.rebuild(rebuilding.name);
    const leftOut = new LeftOutWatch(this.#plan.nats.map((server) => ({ ...server, host: HOST })));
    await waitForStart(
      {
        all,
        nodes,
        // While their database is away, customers with a token can bet.
        awaitingOthers: this.#folder.marker.adminMade
          ? this.#auth.filter(({ spec }) => spec.env["DATABASE_URL"])
          : [],
        couldServe: ({ length }) => this.#nodes.mayBeMajority(length),
        // The entry point's probe reaches only a node, but logins come from auth-server.
        isHeldBack: (one, waiting) => one === this.#gateway && this.#auth.some((auth) => waiting.has(auth)),
        hasTimeLimit: this.#plan.isInCluster !== true,
        canFallBack,
        beforeEachLook: async () => this.#restartNats(await leftOut.next()),
        say: this.#log,
      },
      signal,
    );
  }

  /**
   * Starts with settings that no machine has served with yet. Such a start has a time limit, and needs auth-server too.
   *
   * @throws CommandError
   */
  async startOnProbation(signal: AbortSignal): Promise<void> {
    const late = new AbortController();
    const deadline = new ProgressDeadline(this.#nodes.all.map(({ server }) => server));
    void deadline.until(() => late.signal.aborted).then(() => late.abort());
    const over = AbortSignal.any([signal, late.signal]);
    try {
      await this.start(over);
      for (const one of [...this.#auth, this.#gateway, ...this.#caddy]) {
        await until(() => over.aborted || hasFailed(one) || one.isReady(), READY_MS);
        if (signal.aborted) return;
        if (hasFailed(one)) throw new CommandError(describeFailed(one));
        if (over.aborted && !(await one.isReady())) throw new CommandError(describeLate(one));
      }
      if (over.aborted) throw new CommandError(`the node is not ready within ${READY_MS / 1000} s`);
    } finally {
      late.abort();
    }
  }

  /**
   * Gives every server its new settings, and restarts those of these kinds, each when the one before it is ready.
   *
   * @throws CommandError if one of them does not start
   */
  async replan(plan: ProcessPlan, kinds: ReadonlySet<string>): Promise<void> {
    this.#plan = plan;
    const specs = [plan.auth, ...plan.nodes, plan.gateway];
    for (const one of this.#all()) one.spec = specs.find((spec) => spec?.name === one.spec.name) ?? one.spec;
    for (const one of this.#all().filter(({ spec }) => kinds.has(spec.name.replace(/\d+$/, "")))) {
      // A node that is down or paused has its reason, and stays so.
      if (
        one.state !== "up" &&
        this.#nodes.all.length > 1 &&
        one !== this.#failed &&
        one.spec.name.startsWith("node")
      )
        continue;
      await this.#perform("restart", one);
      const { lastExit } = one;
      const outcome = async () => {
        if (await one.isReady()) return "ready";
        return (this.#stopping || (one.lastExit !== lastExit && hasFailed(one))) && "failed";
      };
      this.#failed = (await new ProgressDeadline([one]).until(outcome)) === "ready" ? undefined : one;
      if (this.#failed !== undefined)
        throw new CommandError(one.lastExit === lastExit ? describeLate(one) : describeFailed(one));
    }
  }

  #launch(one: Managed): void {
    const node = this.#nodes.all.find(({ server }) => server === one);
    if (node === undefined) one.start();
    else this.#nodes.start(node);
  }

  async #restartNats(name: string | undefined): Promise<void> {
    const server = this.#nats.find(({ spec }) => spec.name === name);
    if (server === undefined) return;
    this.#log(`${name} has not joined the other NATS servers, and is restarted`);
    await this.#perform("restart", server);
  }

  /** Creates an admin account with auth-server's command, while the server runs. */
  async createAdmin(username: string): Promise<AdminCredentials> {
    return createAdmin(this.#plan.authCommand, username);
  }

  async createSiteKey(): Promise<string> {
    return createSiteKey(this.#plan.authCommand);
  }

  report(): SystemReport {
    return {
      entryPort: this.#ports.entry,
      ...(this.#plan.peers && { peers: this.#plan.peers() }),
      processes: this.#all().map(reportOf),
      nodes: this.#nodes.all.map(({ id, spec: { httpPort, raftPort }, server }) => ({
        ...reportOf(server),
        nodeId: id,
        httpPort,
        raftPort,
      })),
    };
  }

  /**
   * Kills, pauses, resumes or restarts a node. A restart waits a limited time for the node to become ready.
   *
   * @returns a message for the operator
   * @throws CommandError when there is no such node, or it is not in a state for that
   */
  async act(action: NodeAction, nodeId: string): Promise<string> {
    const servers = [...this.#nodes.all.map(({ server }) => server), ...this.#nats];
    const node =
      servers.find((one) => one.spec.name === nodeId) ??
      this.#nodes.all.find(({ id }) => id === nodeId)?.server;
    if (node === undefined) {
      const names = servers.map((one) => nameOf(one.spec)).join(", ");
      throw new CommandError(`there is no node ${nodeId}; there are ${names}`);
    }
    if (this.#stopping) throw new CommandError("the system is stopping");
    const previous = this.#pending.get(node) ?? Promise.resolve();
    const perform = (): Promise<void> => {
      // The caller gets the outcome, so the terminal needs no line. The log's line must come before the consequences.
      if (action === "restart" || node.state === "up" || node.state === "paused")
        launcherLog(this.#folder.path)(`${nameOf(node.spec)} is ${DONE[action]} on request`);
      return this.#perform(action, node);
    };
    const next = previous.then(perform, perform);
    this.#pending.set(node, next);
    await next;
    return this.#describe(action, node);
  }

  /** Kills all servers at the same moment. `start` brings them back. */
  async killAll(): Promise<void> {
    launcherLog(this.#folder.path)("all nodes, auth-server and the gateway are killed on request");
    await Promise.all(this.#all().map((one) => one.kill()));
  }

  async #perform(action: NodeAction, node: Managed): Promise<void> {
    const name = nameOf(node.spec);
    switch (action) {
      case "kill":
        return node.kill();
      case "pause":
        if (!hasSignals && node instanceof ManagedProcess) throw new CommandError(CANNOT_PAUSE);
        if (!node.pause()) throw new CommandError(`${name} is down; nothing to pause`);
        return;
      case "resume":
        if (!node.resume()) throw new CommandError(`${name} is down; start it with restart`);
        return;
      case "restart":
        await node.stop();
        if (this.#stopping) throw new CommandError("the system is stopping");
        return this.#launch(node);
      default:
        return action satisfies never;
    }
  }

  async #describe(action: NodeAction, node: Managed): Promise<string> {
    const name = nameOf(node.spec);
    switch (action) {
      case "kill":
        return `${name} was killed and stays down; start it with: quorumbook cluster restart ${name}`;
      case "pause":
        return `${name} is paused`;
      case "resume":
        return `${name} runs again`;
      case "restart":
        return this.#describeRestart(node);
      default:
        return action satisfies never;
    }
  }

  async #describeRestart(node: Managed): Promise<string> {
    const [name, { logFile }] = [nameOf(node.spec), node.spec];
    // Other nodes of the same command may be starting at this moment.
    const canTell = () => node.state === "down" || this.#mayHaveMajority() || node.isReady();
    if ((await until(canTell, OTHERS_START_MS)) !== true) {
      return `${name} is started, but a majority of the nodes is down; start them with: quorumbook cluster restart all`;
    }
    await until(() => this.#stopping || node.state === "down" || node.isReady(), RESTART_READY_MS);
    if (node.state === "down") return `${name} does not start: ${node.lastExit?.lastWords}`;
    return (await node.isReady())
      ? `${name} is ready (process ${node.identity?.pid})`
      : `${name} is started, but not ready yet; its log: ${logFile}`;
  }

  #mayHaveMajority(): boolean {
    return this.#nodes.mayBeMajority(this.#nodes.all.filter(({ server }) => server.state === "up").length);
  }

  /**
   * Starts a node and adds it to the cluster and the entry point. Resolves when it serves.
   *
   * @param votes whether it is to have a vote; a learner serves readers and sockets without one
   * @returns a message for the operator
   * @throws CommandError if no node can be added
   */
  async join(votes: boolean): Promise<string> {
    this.#refuseInCluster();
    if (this.#changes === undefined)
      throw new CommandError(
        "not_on_nats: on NATS, start a node by itself to add it, as docs/operate/nats.md says",
      );
    return await this.#changes.join(votes);
  }

  /** Removes all nodes but the first from the cluster, and stops them. @returns a message for the operator */
  async shrink(): Promise<string> {
    this.#refuseInCluster();
    if (this.#changes === undefined) throw new CommandError("not_on_nats: on NATS, the nodes are no members");
    return await this.#changes.shrink();
  }

  #refuseInCluster(): void {
    if (this.#plan.isInCluster !== true) return;
    throw new CommandError(
      `a machine of a cluster has one node. ${typedCommand("join-token")} lets another machine join`,
    );
  }

  /** Stops the entry point, then the servers. Leaves no process behind. */
  async stop(): Promise<void> {
    this.#stop.abort();
    await Promise.all([...this.#caddy, this.#gateway].map((one) => one.stop()));
    await Promise.all(this.#nodes.all.map(({ server }) => server.stop()));
    await Promise.all([...this.#auth.map((one) => one.stop()), this.#changes?.idle()]);
    await Promise.all(this.#nats.map((one) => one.stop()));
    removeRunningSystem(this.#folder.path);
  }

  #all(): readonly Managed[] {
    const nodes = this.#nodes.all.map(({ server }) => server);
    return [...this.#nats, ...this.#auth, ...nodes, this.#gateway, ...this.#caddy];
  }

  /** The file only helps to find processes that were left behind. So a full disk must not stop their supervisor. */
  #tryToPublish(): void {
    unlessDiskFails(() => this.#publish());
  }

  #publish(): void {
    writeRunningSystem(this.#folder.path, {
      supervisor: this.#identity,
      entryPort: this.#ports.entry,
      controlPort: this.#ports.control,
      processes: this.#all().map((one) => ({ name: one.spec.name, identity: one.identity })),
    });
  }
}

/** Stops the processes that a killed supervisor left on this data folder. */
export async function stopOrphans(dataDir: string, say: (line: string) => void): Promise<void> {
  const left = (readRunningSystem(dataDir)?.processes ?? []).flatMap(({ identity }) =>
    // A process that has started itself again is named there too.
    identity !== null && identity.pid !== process.pid && isAlive(identity) ? [identity] : [],
  );
  if (left.length > 0) {
    say(`stopping ${left.length} processes that an earlier run has left behind`);
    for (const identity of left) {
      signalIfAlive(identity, "SIGTERM");
      signalIfAlive(identity, "SIGCONT");
    }
    await until(() => !left.some(isAlive), ORPHAN_GRACE_MS);
    for (const identity of left) signalIfAlive(identity, "SIGKILL");
    await until(() => !left.some(isAlive), ORPHAN_GRACE_MS);
  }
  removeRunningSystem(dataDir);
}

function reportOf(one: Managed): ProcessReport {
  return { name: one.spec.name, pid: one.identity?.pid ?? null, state: one.state, restarts: one.restarts };
}
