// A demonstration inside a running system: the league, the crowd, and the leader that anybody may kill.
import { randomBytes } from "node:crypto";
import { setMaxListeners } from "node:events";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { type DemoKill, type DemoState, QuorumbookClient } from "@quorumbook/client";
import { ask } from "@quorumbook/sources";
import type { AdminCredentials } from "../supervisor/create-admin.ts";
import { leaderOf, type NodeStatus, readNodeStatuses } from "../control/node-status.ts";
import { HOST, type Ports } from "../config/ports.ts";
import type { Supervisor } from "../supervisor/supervisor.ts";
import { CommandError } from "../lib/command-error.ts";
import { DemoLoad } from "./demo-load.ts";
import { DemoServer } from "./demo-server.ts";
import { League } from "./league.ts";
import { MATCHES_A_ROUND, readSeason } from "./season.ts";

export interface DemoOptions {
  /** Whether guests may watch the nodes and kill the leader. */
  readonly isOpen: boolean;
  readonly say: (line: string) => void;
}

export interface SeasonOptions {
  readonly rounds?: number | undefined;
  readonly speed?: number | undefined;
}

/** A killed leader stays down for so long, which is enough to see the hole in its log. */
const DOWN_MS = 5_000;
/** However many pages watch, the nodes are asked at most this often. */
const STATUS_FRESH_MS = 400;
/** A node that lacks more entries is still replaying its log, and bets would wait for it. */
const BEHIND_ENTRIES_MAX = 500;
const KEY_LASTS_MS = 2 * 86_400_000;

export class Demonstration {
  readonly server: DemoServer;
  readonly load: DemoLoad;
  readonly isOpen: boolean;
  readonly #supervisor: Supervisor;
  readonly #entry: string;
  readonly #say: (line: string) => void;
  readonly #closed = new AbortController();
  #league: League | undefined;
  #statuses: { readonly at: number; readonly nodes: Promise<NodeStatus[]> } | undefined;
  #kills = 0;
  #lastKill: DemoKill | null = null;
  #isKilling = false;

  constructor(supervisor: Supervisor, ports: Pick<Ports, "entry" | "auth">, { isOpen, say }: DemoOptions) {
    this.#supervisor = supervisor;
    this.#entry = `http://${HOST}:${ports.entry}`;
    this.#say = say;
    this.isOpen = isOpen;
    this.load = new DemoLoad(this.#entry, (error) => say(`a demo bettor stopped: ${String(error)}`));
    this.server = new DemoServer(supervisor, this, ports.auth);
    // Every match of the season waits on this signal.
    setMaxListeners(0, this.#closed.signal);
  }

  /** Resolves when the book shows live matches. `ended` resolves after the season's last result. */
  async openSeason(
    { username, password }: AdminCredentials,
    { rounds = Infinity, speed = 1 }: SeasonOptions = {},
  ) {
    const admin = new QuorumbookClient({ url: this.#entry });
    const problem = await admin.login(username, password);
    if (problem !== null) throw new CommandError(`the demonstration cannot sign in: ${problem.detail}`);
    const expiresAt = new Date(Date.now() + KEY_LASTS_MS).toISOString();
    const { signal } = this.#closed;
    const { key } = await ask(
      () => admin.commands.createKey({ name: "Demonstration", scope: "feed", expiresAt }),
      signal,
    );
    const feed = new QuorumbookClient({ url: this.#entry, key });
    const season = (await readSeason()).slice(0, rounds * MATCHES_A_ROUND);
    this.#league = new League({ feed, admin, season, speed, signal, say: this.#say });
    return this.#league.open();
  }

  /** For `start --demo`: the league plays under an admin account of its own, while the system goes on. */
  playOneSeason(): void {
    this.#supervisor
      .createAdmin(`demo.${randomBytes(4).toString("hex")}`)
      .then((admin) => this.openSeason(admin))
      .catch(
        (error: unknown) =>
          this.#closed.signal.aborted || this.#say(`the simulated league does not start: ${String(error)}`),
      );
  }

  /** The nodes are shutting down. */
  close(): void {
    this.#closed.abort();
    this.load.close();
  }

  async state(): Promise<DemoState> {
    const statuses = await this.#recentStatuses();
    const leader = leaderOf(statuses);
    const nodes = this.#supervisor.report().nodes.map(({ name, state, restarts }) => {
      const status = state === "up" ? statuses.find(({ nodeId }) => nodeId === name) : undefined;
      const role = status?.role === "leader" && status !== leader ? "follower" : (status?.role ?? "unknown");
      return { name, state, restarts, role, logIndex: status?.appliedIndex ?? null };
    });
    const { round = 1, rounds = 0 } = this.#league ?? {};
    return { nodes, load: this.load.figures, kills: this.#kills, lastKill: this.#lastKill, round, rounds };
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
    this.#killAndRestart(leader.nodeId)
      .catch(
        (error: unknown) =>
          this.#closed.signal.aborted || this.#say(`${leader.nodeId} did not come back: ${String(error)}`),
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
      await sleep(DOWN_MS, undefined, { signal: this.#closed.signal });
      await this.#supervisor.act("restart", node);
    };
    const measure = async (): Promise<void> => {
      // By the next turn the signal is sent, so the old leader cannot decide this bet.
      await nextTurn();
      this.#lastKill = { ...kill, pauseMs: await this.load.timeOneBet() };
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
