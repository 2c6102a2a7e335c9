import { setTimeout as sleep } from "node:timers/promises";
import { type Game, newKey } from "@quorumbook/client";
import type { Session } from "../crowd/session.ts";

/** Pause between two requests of one client, in ms. */
const EVERY_MS = 50;

export interface ClientStats {
  readonly requests: number;
  /** Answers that no honest client should get. */
  readonly failures: readonly string[];
  /** In milliseconds. */
  readonly p50: number;
  readonly p99: number;
}

/** Ordinary clients that measure their latency. */
export class HonestClients {
  readonly #sessions: readonly Session[];
  readonly #gameId: number;
  #times: number[] = [];
  #failures: string[] = [];

  constructor(sessions: readonly Session[], game: Game) {
    this.#sessions = sessions;
    this.#gameId = game.id;
  }

  async use(until: () => boolean): Promise<ClientStats> {
    this.#times = [];
    this.#failures = [];
    await Promise.all(this.#sessions.map((session) => this.#work(session, until)));
    const sorted = this.#times.toSorted((a, b) => a - b);
    const at = (share: number): number =>
      Math.round((sorted[Math.floor(sorted.length * share)] ?? 0) * 10) / 10;
    return { requests: sorted.length, failures: this.#failures, p50: at(0.5), p99: at(0.99) };
  }

  async #work({ client }: Session, until: () => boolean): Promise<void> {
    for (let turn = 0; !until(); turn += 1) {
      const began = performance.now();
      const answer =
        turn % 2 === 0
          ? await client.commands.deposit(100, newKey())
          : await client.http.get(`/api/games/${this.#gameId}`, { retries: 0 });
      this.#times.push(performance.now() - began);
      if (!answer.ok) this.#failures.push(answer.problem.code);
      await sleep(EVERY_MS);
    }
  }
}
