// Bets at a fixed rate, with a record of each one that was acknowledged.
import { randomUUID } from "node:crypto";
import type { Entry } from "./entry.ts";

const IN_FLIGHT_MAX = 200;
const TICK_MS = 5;
/** After a stall, at most this much of the missed load is sent. */
const BACKLOG_MS = 250;

export interface Acknowledged {
  readonly id: number;
  readonly index: number;
  readonly at: number;
  /** The bettor's place in the list of tokens. */
  readonly bettor: number;
  readonly key: string;
  readonly body: object;
}

export class BetStream {
  readonly acknowledged: Acknowledged[] = [];
  readonly #timer: NodeJS.Timeout;

  constructor(entry: Entry, tokens: readonly string[], gameId: unknown, perSecond: number) {
    let [sent, inFlight, dueAt] = [0, 0, performance.now()];
    const bet = async (number: number): Promise<void> => {
      const [bettor, key] = [number % tokens.length, randomUUID()];
      const outcome = `opt${1 + (Math.floor(number / tokens.length) % 2)}`;
      const body = { gameId, outcome, stake: 100, odds: 1.01, accept: "any" };
      const answer = await entry.onceCheaply("/api/bets", { token: tokens[bettor], body, key });
      inFlight -= 1;
      if (answer?.status !== 201) return;
      const { id } = answer.body["bet"] as { id: number };
      this.acknowledged.push({ id, index: answer.index, at: Date.now(), bettor, key, body });
    };
    this.#timer = setInterval(() => {
      const now = performance.now();
      dueAt = Math.max(dueAt, now - BACKLOG_MS);
      for (; dueAt <= now && inFlight < IN_FLIGHT_MAX; dueAt += 1_000 / perSecond) {
        inFlight += 1;
        void bet(sent++);
      }
    }, TICK_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }
}
