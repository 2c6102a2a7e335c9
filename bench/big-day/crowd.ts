// Customers who bet through the entry point at a fixed rate. Like the client, each repeats a bet until it is decided.
import { setTimeout as sleep } from "node:timers/promises";
import { ODDS_SCALE } from "@quorumbook/betting-core";
import { betRequest } from "../load/bets.ts";
import { sized } from "../lib/brief.ts";
import { HttpConnection } from "../load/http-connection.ts";
import { codeOf } from "../load/http-load.ts";
import { type Tallied, Tally } from "../load/tally.ts";
import { Slips } from "./slips.ts";

const CONNECTIONS = 512;
const REPEAT_MS = 100;
/** Latencies are ranked within windows of this length. */
export const WINDOW_MS = sized(8_000, 500);

export class Crowd {
  readonly slips = new Slips();
  /** The sum of the stakes of all multiples that were acknowledged. */
  stakedOnMultiples = 0;
  readonly #port: number;
  readonly #tokens: readonly string[];
  readonly #running: Promise<PromiseSettledResult<void>[]>;
  #tally = new Tally(0, 0);
  #sent = 0;
  #isOver = false;
  #pause: Promise<unknown> | undefined;

  constructor(port: number, tokens: readonly string[], perSecond: number) {
    this.#port = port;
    this.#tokens = tokens;
    const count = Math.min(CONNECTIONS, perSecond);
    const gapMs = 1_000 / perSecond;
    const lanes = Array.from({ length: count }, (_, lane) => this.#run(lane * gapMs, count * gapMs));
    this.#running = Promise.allSettled(lanes);
  }

  /** Counts the answers of the next window. A latency counts from when its bet was due. */
  async window(): Promise<Tallied> {
    const tally = (this.#tally = new Tally(0, WINDOW_MS));
    await sleep(WINDOW_MS);
    return tally.result();
  }

  /** Places no bets during this work. */
  async pausedFor(work: () => Promise<unknown>): Promise<void> {
    await (this.#pause = work().finally(() => (this.#pause = undefined)));
  }

  /** Waits for the bets that are on their way. */
  async stop(): Promise<void> {
    this.#isOver = true;
    for (const end of await this.#running) if (end.status === "rejected") throw end.reason;
  }

  async #run(firstMs: number, everyMs: number): Promise<void> {
    let connection = await HttpConnection.open(this.#port);
    for (let dueAt = performance.now() + firstMs; !this.#isOver; dueAt += everyMs) {
      if (this.#pause !== undefined) {
        connection.close();
        await this.#pause;
        connection = await HttpConnection.open(this.#port);
        dueAt = performance.now() + firstMs;
      }
      if (dueAt > performance.now()) await sleep(dueAt - performance.now());
      const slip = this.slips.next();
      const body = JSON.stringify(slip, (name, value: unknown) =>
        name === "odds" ? Number(value) / ODDS_SCALE : value,
      );
      const single = betRequest(this.#tokens[this.#sent++ % this.#tokens.length]!, body);
      const request = "legs" in slip ? single.replace("/api/bets", "/api/multiples") : single;
      for (;;) {
        const status = await this.#ask(connection, request, dueAt);
        if (status === 201 && "legs" in slip) this.stakedOnMultiples += slip.stake;
        if (status !== 0 && status !== 429 && status < 500) break;
        connection.close();
        await sleep(REPEAT_MS);
        connection = await HttpConnection.open(this.#port);
      }
    }
    connection.close();
  }

  #ask(connection: HttpConnection, request: string, dueAt: number): Promise<number> {
    return new Promise((resolve) => {
      connection.ask(request, (status, answer) => {
        const now = performance.now();
        this.#tally.count(now, now - dueAt, status === 201 ? "accepted" : codeOf(status, answer));
        resolve(status);
      });
    });
  }
}
