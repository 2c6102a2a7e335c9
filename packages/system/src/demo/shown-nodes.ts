// The nodes as the page shows them, and what its buttons do to them. All that is shown is what a node or its process reports.
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { type DemoKill, type DemoNode, type DemoState, QuorumbookClient } from "@quorumbook/client";
import { HOST } from "../config/ports.ts";
import { CommandError } from "../lib/command-error.ts";
import { httpJson } from "../lib/http-json.ts";
import type { NodeAction, NodeReport, Supervisor } from "../supervisor/supervisor.ts";
import { withTypedCommands } from "../lib/typed-command.ts";

/** A killed leader stays down for so long, which is enough to see the hole in its log. */
const DOWN_MS = 5_000;
/** However many pages watch, the nodes are asked at most this often. */
const REPORTS_FRESH_MS = 400;
const ANSWER_MS = 1_500;
const RETRY_MS = 50;
/** A node that lacks more entries is still replaying its log, and bets would wait for it. */
const BEHIND_ENTRIES_MAX = 500;

/** A node's answer to `/statusz?own`. All of it is of one moment. */
interface OwnReport {
  readonly role: NonNullable<DemoNode["role"]>;
  readonly term: number;
  readonly appliedIndex: number;
  readonly bets: number;
  readonly multiples: number;
  readonly members: readonly string[];
}

/** By `processOf`, so a report never counts for the successor of the process that gave it. */
type Reports = ReadonlyMap<string, OwnReport>;

interface Options {
  /** The address of the entry point. */
  readonly entry: string;
  /** Places a bet, and gives the milliseconds until it is decided, or null if there is no bettor. */
  readonly timeOneBet?: () => Promise<number | null>;
  /** With fewer voters than this, no leader is killed. Nor is the leader of two, which would leave no majority. */
  readonly votersMin: number;
  readonly closed: AbortSignal;
  readonly say: (line: string) => void;
}

export class ShownNodes {
  readonly #supervisor: Pick<Supervisor, "report" | "act">;
  readonly #options: Options;
  #reports: { readonly at: number; readonly all: Promise<Reports> } | undefined;
  /** The members, as the last leader has named them. */
  #members: readonly string[] | undefined;
  #kills = 0;
  #lastKill: DemoKill | null = null;
  #isKilling = false;
  /** The process of each node that has last answered. Any other is still starting. */
  readonly #answered = new Map<string, number | null>();

  constructor(supervisor: Pick<Supervisor, "report" | "act">, options: Options) {
    this.#supervisor = supervisor;
    this.#options = options;
  }

  async state(): Promise<Pick<DemoState, "nodes" | "kills" | "lastKill">> {
    return { nodes: await this.#nodes(REPORTS_FRESH_MS), kills: this.#kills, lastKill: this.#lastKill };
  }

  /** Does it whatever becomes of the majority. @returns a message @throws CommandError if the node's state forbids it */
  async act(action: NodeAction, node: string): Promise<string> {
    const mayStopLeader = action === "kill" || action === "pause";
    const nodes = mayStopLeader ? await this.#nodes(0) : [];
    const done = this.#supervisor.act(action, node);
    if (nodes.some(({ name, role }) => name === node && role === "leader")) this.#timePause(node);
    return withTypedCommands(await done);
  }

  /** Kills the leader with SIGKILL. It comes back by itself. @throws CommandError while another node is down */
  async killLeader(): Promise<string> {
    if (this.#isKilling)
      throw new CommandError("The last leader is not back yet. Try again in a few seconds.");
    this.#isKilling = true;
    const leader = await this.#spareLeader().catch((error: unknown) => {
      this.#isKilling = false;
      throw error;
    });
    this.#kills += 1;
    this.#killAndRestart(leader)
      .catch((error: unknown) => this.#complain(`${leader} did not come back`, error))
      .finally(() => (this.#isKilling = false));
    this.#timePause(leader);
    return `${leader} was killed. It comes back in ${DOWN_MS / 1000} seconds.`;
  }

  /** @throws CommandError unless the others can go on without the leader */
  async #spareLeader(): Promise<string> {
    const members = (await this.#nodes(0)).filter(({ isRemoved }) => isRemoved !== true);
    const leader = members.find(({ role }) => role === "leader");
    const isAway = ({ role, logIndex }: DemoNode): boolean =>
      role === "unknown" || (logIndex ?? 0) < (leader?.logIndex ?? 0) - BEHIND_ENTRIES_MAX;
    if (leader === undefined || members.some(isAway))
      throw new CommandError("A node is down or behind, and bets need a quorum. Try again when it is back.");
    const voters = members.filter(({ role }) => role !== "learner").length;
    if (voters < this.#options.votersMin || voters === 2)
      throw new CommandError("This book has too few nodes to take bets without its leader.");
    return leader.name;
  }

  async #killAndRestart(node: string): Promise<void> {
    await this.#supervisor.act("kill", node);
    this.#options.say(`the leader was killed from the page, and comes back in ${DOWN_MS / 1000} s`);
    await sleep(DOWN_MS, undefined, { signal: this.#options.closed });
    // An operator may have been quicker.
    const isDown = this.#supervisor
      .report()
      .nodes.some(({ name, state }) => name === node && state === "down");
    if (isDown) this.#options.say(withTypedCommands(await this.#supervisor.act("restart", node)));
  }

  /** Call it right after the leader was told to stop. */
  #timePause(node: string): void {
    const { entry, closed, timeOneBet } = this.#options;
    const kill = { node, at: new Date().toISOString(), pauseMs: null };
    this.#lastKill = kill;
    const measure = async (): Promise<void> => {
      // By the next turn the signal is sent, so the old leader cannot answer.
      await nextTurn();
      const pauseMs = (await timeOneBet?.()) ?? (await timeUntilLeader(entry, closed));
      if (this.#lastKill === kill) this.#lastKill = { ...kill, pauseMs };
    };
    measure().catch((error: unknown) => this.#complain("the pause could not be timed", error));
  }

  #complain(what: string, error: unknown): void {
    if (!this.#options.closed.aborted) this.#options.say(`${what}: ${String(error)}`);
  }

  async #nodes(freshMs: number): Promise<DemoNode[]> {
    if (this.#reports === undefined || performance.now() - this.#reports.at >= freshMs)
      this.#reports = { at: performance.now(), all: readReports(this.#supervisor.report().nodes) };
    const reports = await this.#reports.all;
    const nodes = this.#supervisor.report().nodes.map((node) => ({
      ...node,
      own: node.state === "up" ? reports.get(processOf(node)) : undefined,
    }));
    // A deposed leader may not know it yet, so the highest term counts.
    const [leader] = nodes
      .flatMap(({ own }) => (own?.role === "leader" ? [own] : []))
      .toSorted((a, b) => b.term - a.term);
    this.#members = leader?.members ?? this.#members;
    return nodes.map(({ name, nodeId = name, pid, state, restarts, own }) => {
      if (own !== undefined) this.#answered.set(name, pid);
      const isStarting = state === "up" && this.#answered.get(name) !== pid;
      // A node that joins knows no members yet.
      const isRemoved = this.#members?.includes(nodeId) === false && !isStarting && own?.members.length !== 0;
      return {
        name,
        state,
        restarts,
        role: own?.role === "leader" && own !== leader ? "follower" : (own?.role ?? "unknown"),
        logIndex: own?.appliedIndex ?? null,
        bets: own?.bets ?? null,
        ...(own && own.multiples > 0 && { multiples: own.multiples }),
        ...(isStarting && { isStarting }),
        ...(isRemoved && { isRemoved }),
      };
    });
  }
}

/** Asks all running nodes at once, so that a silent one does not delay the others. */
async function readReports(nodes: readonly NodeReport[]): Promise<Reports> {
  const reports = new Map<string, OwnReport>();
  const read = async (node: NodeReport): Promise<void> => {
    try {
      const { status, json } = await httpJson(`http://${HOST}:${node.httpPort}/statusz?own`, {
        timeoutMs: ANSWER_MS,
      });
      if (status === 200) reports.set(processOf(node), json as OwnReport);
    } catch (error) {
      // No answer: the node is starting or stopping.
      if (!(error instanceof Error && "code" in error)) throw error;
    }
  };
  await Promise.all(nodes.filter(({ state }) => state === "up").map(read));
  return reports;
}

/** Several nodes may run in one process. */
function processOf({ name, pid }: NodeReport): string {
  return `${name} ${pid}`;
}

/** A linearizable read needs a leader with a majority, as a bet does, but leaves nothing in the book. */
async function timeUntilLeader(url: string, closed: AbortSignal): Promise<number> {
  const [{ http }, began] = [new QuorumbookClient({ url }), performance.now()];
  while (!(await http.get("/api/rules?consistency=linearizable", { retries: 0 })).ok)
    await sleep(RETRY_MS, undefined, { signal: closed });
  return Math.round(performance.now() - began);
}
