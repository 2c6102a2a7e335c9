import { setTimeout as sleep } from "node:timers/promises";
import { type Answer, type Game, newKey } from "@quorumbook/client";
import { oddsFault, type SeenGame, TOO_LONG_ODDS } from "../consistency/check-refusals.ts";
import type { Refused } from "../consistency/history.ts";
import { refusalOf } from "../consistency/refusal-of.ts";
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
  readonly #reads: SeenGame[] = [];
  readonly #refusals: Refused[] = [];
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

  /** Compares the facts of all refusals so far with what the clients have read. */
  checkRefusals(): string[] {
    if (this.#refusals.length === 0) return ["no bet at wrong odds was refused with odds_changed"];
    return this.#refusals.flatMap((refusal) => oddsFault(refusal, this.#reads) ?? []);
  }

  async #work(session: Session, until: () => boolean): Promise<void> {
    for (let turn = 0; !until(); turn += 1) {
      const began = performance.now();
      const answer = await this.#ask(session, turn);
      this.#times.push(performance.now() - began);
      const refusal = answer.ok ? undefined : refusalOf(answer.problem);
      if (refusal?.code === "odds_changed") this.#refusals.push(refusal);
      else if (!answer.ok) this.#failures.push(answer.problem.code);
      await sleep(EVERY_MS);
    }
  }

  /** Every second request reads the game. The others are a bet at wrong odds and a deposit, in turn. */
  async #ask({ client }: Session, turn: number): Promise<Answer<unknown>> {
    const bet = { gameId: this.#gameId, stake: 100, ...TOO_LONG_ODDS };
    if (turn % 4 === 0) return await client.commands.placeBet(bet, newKey());
    if (turn % 4 === 2) return await client.commands.deposit(100, newKey());
    const answer = await client.http.get<Game>(`/api/games/${this.#gameId}`, { retries: 0 });
    if (!answer.ok) return answer;
    const { version, outcomes } = answer.value;
    this.#reads.push({ index: answer.index, version, odds: outcomes.map(({ odds }) => odds) });
    return answer;
  }
}
