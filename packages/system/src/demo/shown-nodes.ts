// The nodes as the page's strip shows them, and the kill of their leader.
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import type { DemoKill, DemoState } from "@quorumbook/client";
import { leaderOf, type NodeStatus, readNodeStatuses } from "../control/node-status.ts";
import { CommandError } from "../lib/command-error.ts";
import type { Supervisor } from "../supervisor/supervisor.ts";

/** A killed leader stays down for so long, which is enough to see the hole in its log. */
const DOWN_MS = 5_000;
/** However many pages watch, the nodes are asked at most this often. */
const STATUS_FRESH_MS = 400;
/** A node that lacks more entries is still replaying its log, and bets would wait for it. */
const BEHIND_ENTRIES_MAX = 500;

interface Options {
  /** Is called right after a kill, and gives the milliseconds until the book works again. */
  readonly timePause: () => Promise<number | null>;
  /** With fewer voters than this, no leader is killed. */
  readonly votersMin: number;
  readonly closed: AbortSignal;
  readonly say: (line: string) => void;
}

export class ShownNodes {
  readonly #supervisor: Supervisor;
  readonly #options: Options;
  #statuses: { readonly at: number; readonly nodes: Promise<NodeStatus[]> } | undefined;
  #kills = 0;
  #lastKill: DemoKill | null = null;
  #isKilling = false;

  constructor(supervisor: Supervisor, options: Options) {
    this.#supervisor = supervisor;
    this.#options = options;
  }

  async state(): Promise<Pick<DemoState, "nodes" | "kills" | "lastKill">> {
    const statuses = await this.#recentStatuses();
    const leader = leaderOf(statuses);
    const nodes = this.#supervisor.report().nodes.map(({ name, state, restarts }) => {
      const status = state === "up" ? statuses.find(({ nodeId }) => nodeId === name) : undefined;
      const role = status?.role === "leader" && status !== leader ? "follower" : (status?.role ?? "unknown");
      return { name, state, restarts, role, logIndex: status?.appliedIndex ?? null };
    });
    return { nodes, kills: this.#kills, lastKill: this.#lastKill };
  }

  /** Kills the leader with SIGKILL. It comes back by itself. @throws CommandError while another node is down */
  async killLeader(): Promise<string> {
    if (this.#isKilling)
      throw new CommandError("The last leader is not back yet. Try again in a few seconds.");
    this.#isKilling = true;
    const statuses = await readNodeStatuses(this.#supervisor.report().nodes);
    const leader = leaderOf(statuses);
    const isAway = ({ role, appliedIndex }: NodeStatus): boolean =>
      role === "unknown" || (appliedIndex ?? 0) < (leader?.appliedIndex ?? 0) - BEHIND_ENTRIES_MAX;
    if (leader === undefined || statuses.some(isAway)) {
      this.#isKilling = false;
      throw new CommandError("A node is down, and bets need two of three. Try again when it is back.");
    }
    if (statuses.filter(({ role }) => role !== "learner").length < this.#options.votersMin) {
      this.#isKilling = false;
      throw new CommandError("This book has too few nodes to take bets without its leader.");
    }
    this.#killAndRestart(leader.nodeId)
      .catch(
        (error: unknown) =>
          this.#options.closed.aborted ||
          this.#options.say(`${leader.nodeId} did not come back: ${String(error)}`),
      )
      .finally(() => (this.#isKilling = false));
    return `${leader.nodeId} was killed. It comes back in ${DOWN_MS / 1000} seconds.`;
  }

  async #killAndRestart(node: string): Promise<void> {
    const kill = { node, at: new Date().toISOString(), pauseMs: null };
    this.#kills += 1;
    this.#lastKill = kill;
    const restart = async (): Promise<void> => {
      await this.#supervisor.act("kill", node);
      await sleep(DOWN_MS, undefined, { signal: this.#options.closed });
      await this.#supervisor.act("restart", node);
    };
    const measure = async (): Promise<void> => {
      // By the next turn the signal is sent, so the old leader cannot answer.
      await nextTurn();
      this.#lastKill = { ...kill, pauseMs: await this.#options.timePause() };
    };
    await Promise.all([restart(), measure()]);
  }

  #recentStatuses(): Promise<NodeStatus[]> {
    if (this.#statuses === undefined || performance.now() - this.#statuses.at > STATUS_FRESH_MS) {
      const running = this.#supervisor.report().nodes.filter(({ state }) => state === "up");
      this.#statuses = { at: performance.now(), nodes: readNodeStatuses(running) };
    }
    return this.#statuses.nodes;
  }
}
