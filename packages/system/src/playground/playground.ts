// The nodes and the simulated customers of a plain start or a room.
import { setTimeout as sleep } from "node:timers/promises";
import { type DemoState, type Game, type GameTerms, newKey } from "@quorumbook/client";
import { type Bettor, Bettors } from "../demo/bettors.ts";
import { largestStake } from "../demo/crowd-bet.ts";
import { Crowd } from "../demo/crowd.ts";
import { ShownNodes } from "../demo/shown-nodes.ts";
import { CommandError } from "../lib/command-error.ts";
import { httpJson } from "../lib/http-json.ts";
import type { Supervisor } from "../supervisor/supervisor.ts";
import { gameVisit, VISIT_MS } from "./game-visit.ts";

/** Three voters are the fewest that keep a majority without their leader. */
const VOTERS_MIN = 3;
const PACE = { size: 3, pauseMs: 2_000, checkEvery: 1 };

export interface RoomOptions {
  /** Where phones can reach the room now. A laptop may change its network while it runs. */
  readonly origins: () => readonly string[];
}

export class Playground {
  readonly nodes: ShownNodes;
  readonly #crowd: Crowd;
  readonly #bettors: Bettors;
  readonly #entry: string;
  readonly #room: RoomOptions | undefined;
  readonly #crowdIds = new Set<string>();
  #crowdAt: number | null = null;
  /** A room is private, so one of the customers reads the game for all. */
  #reader: Bettor | undefined;

  constructor(
    supervisor: Supervisor,
    entry: string,
    closed: AbortSignal,
    say: (line: string) => void,
    room?: RoomOptions,
  ) {
    this.#room = room;
    this.#entry = entry;
    this.#bettors = new Bettors(entry, closed);
    this.#crowd = new Crowd(this.#bettors, {
      ...PACE,
      closed,
      onError: (error) => say(`the simulated customers have stopped: ${String(error)}`),
      wait: (ms) => sleep(ms, undefined, { ref: false }),
    });
    this.nodes = new ShownNodes(supervisor, { entry, votersMin: VOTERS_MIN, closed, say });
  }

  async state(): Promise<DemoState> {
    const nodes = await this.nodes.state();
    const running = this.#crowd.isRunning;
    return {
      ...nodes,
      load: { ...this.#bettors.figures, running },
      crowdAt: running ? this.#crowdAt : null,
      crowdIds: [...this.#crowdIds],
      ...(this.#room && { origins: this.#room.origins() }),
    };
  }

  /** @param authorization the admin's, because only staff may read the opening chances */
  async callCrowd(gameId: number, authorization: string): Promise<string> {
    const read = (path: string) =>
      httpJson(`${this.#entry}${path}?consistency=linearizable`, { headers: { authorization } });
    const [game, terms] = await Promise.all([
      read(`/api/games/${gameId}`),
      read(`/api/admin/games/${gameId}/terms`),
    ]);
    if (terms.status !== 200 || (game.json as { status?: unknown } | undefined)?.status !== "open")
      throw new CommandError(`There is no open game ${gameId}.`);
    const visit = { gameId, terms: terms.json as GameTerms, isRoom: this.#room !== undefined };
    const { outcomes, stakeMin = 0 } = game.json as Game;
    const amount = (Math.max(stakeMin, largestStake(visit.terms, outcomes.length)) * VISIT_MS) / PACE.pauseMs;
    this.#crowdAt = gameId;
    const reads = {
      rules: () => this.#reader!.client.commands.rules(),
      game: (id: number) => this.#reader!.client.commands.game(id),
    };
    try {
      await this.#crowd.start({
        register: () => this.#register(authorization),
        fund: (customer) => this.#fund(customer, amount, authorization),
        nextBet: gameVisit(reads, visit, () => performance.now()),
      });
    } catch (error) {
      throw new CommandError(`The simulated customers cannot join. ${(error as Error).message}`);
    }
    return "Simulated customers bet on this game for ten minutes.";
  }

  stopCrowd(): string {
    this.#crowd.stop();
    return "The simulated customers have left.";
  }

  /** In a room they get invitations of their own, so they take no guest's place. */
  async #register(authorization: string): Promise<Bettor> {
    const invitation = this.#room && (await this.#post("/api/auth/invitations", { uses: 1 }, authorization));
    this.#reader = await this.#bettors.register((invitation as { code: string } | undefined)?.code);
    return this.#reader;
  }

  /** A room has no deposits, so there the host credits them. */
  async #fund(customer: Bettor, amount: number, authorization: string): Promise<void> {
    const own = await customer.client.commands.balance();
    if (!own.ok) throw new Error(own.problem.detail);
    this.#crowdIds.add(own.value.userId);
    if (this.#room === undefined) return await this.#bettors.deposit(customer, amount);
    if (own.value.balance < amount)
      await this.#post(
        `/api/admin/users/${own.value.userId}/credit`,
        { amount, reason: "A simulated customer" },
        authorization,
      );
  }

  async #post(path: string, body: object, authorization: string): Promise<unknown> {
    const headers = { authorization, "idempotency-key": newKey() };
    const { status, json } = await httpJson(this.#entry + path, { method: "POST", headers, body });
    if (status >= 300) throw new Error((json as { detail?: string } | undefined)?.detail ?? `HTTP ${status}`);
    return json;
  }
}
