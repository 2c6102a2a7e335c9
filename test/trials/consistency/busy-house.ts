import { setTimeout as sleep } from "node:timers/promises";
import { type Answer, type Decision, type Game, newKey, untilDecided } from "@quorumbook/client";
import type { Random } from "../crowd/random.ts";
import type { Session } from "../crowd/session.ts";

const OPEN_GAMES = 5;
const EVERY_MS = 250;

/** Keeps opening, suspending, resuming and settling games, so that the streams have events. */
export class BusyHouse {
  /** Games that take bets, mostly. */
  readonly games: number[] = [];
  /** Games that have a result, and may be archived by now. */
  readonly ended: number[] = [];
  readonly #admin: Session;
  readonly #random: Random;

  constructor(admin: Session, random: Random) {
    this.#admin = admin;
    this.#random = random;
  }

  async run(over: () => boolean): Promise<void> {
    while (!over()) {
      await this.#act(over);
      await sleep(EVERY_MS);
    }
  }

  async #act(over: () => boolean): Promise<void> {
    if (this.games.length < OPEN_GAMES) {
      const game = {
        question: `Which way, ${newKey()}?`,
        category: "virtual",
        outcomes: ["this", "that"],
        pricing: { margin: 1_000_000 },
      };
      const opened = await this.#write<Game>("/api/games", game, over);
      if (opened.type === "accepted") this.games.push(opened.value.id);
      return;
    }
    const id = this.#random.pick(this.games);
    const dice = this.#random.int(0, 9);
    if (dice < 3) {
      await this.#write(`/api/games/${id}/suspend`, {}, over);
      await this.#write(`/api/games/${id}/resume`, {}, over);
    } else if (dice < 6) {
      // Keep clients from choosing it.
      this.games.splice(this.games.indexOf(id), 1);
      await this.#write(`/api/games/${id}/close`, {}, over);
      if (dice === 5) await this.#write(`/api/games/${id}/void`, {}, over);
      else await this.#write(`/api/games/${id}/settle`, { winner: "opt1" }, over);
      this.ended.push(id);
    }
  }

  /** Repeats the write until it is decided or the trial ends. The cluster may never get a leader again. */
  #write<Value>(path: string, body: object, over: () => boolean): Promise<Decision<Value>> {
    const options = { body, key: newKey(), retries: 0, minIndex: 0 };
    const send = (): Promise<Answer<Value>> => this.#admin.client.http.post(path, options);
    const ports = { wait: () => sleep(EVERY_MS), random: Math.random };
    return untilDecided(send, ports, { safeRetries: Infinity, shouldRetry: () => !over() });
  }
}
