// People who bet without a break, at each machine in turn. They repeat a bet under its key until one machine takes it.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import { assertNo } from "@quorumbook/test-support";
import { eventually } from "../deployments/checks.ts";
import { Visitor } from "./visitor.ts";

const PEOPLE = 6;
const PACE_MS = 100;
const TRY_MS = 1_500;
const STAY_MS = 2_000;

interface Bet {
  readonly id: number;
  readonly stake: number;
}

export function betOn(gameId: number, round: number): object {
  return { gameId, outcome: `opt${(round % 2) + 1}`, stake: 100 + (round % 50), odds: 1.01, accept: "any" };
}

export async function newCustomer(ca: string, host: string, username: string): Promise<Visitor> {
  const visitor = new Visitor(ca, { username, password: "a quiet harbour at dawn" });
  await visitor.enter(host, "register");
  await visitor.json(host, "/api/deposits", { body: { amount: 10_000_000 } });
  return visitor;
}

export class Crowd {
  readonly #acknowledged = new Map<Visitor, Bet[]>();
  readonly #working: Promise<void>[] = [];
  #isStopping = false;
  #acknowledgedAt = 0;
  #seen = { pauseMs: 0, refusedTokens: 0 };

  /** @param hosts the name's addresses; a dead machine stays among them until it is replaced */
  static async start(ca: string, hosts: readonly string[], gameId: number): Promise<Crowd> {
    const crowd = new Crowd();
    for (let at = 0; at < PEOPLE; at += 1)
      crowd.#acknowledged.set(await newCustomer(ca, hosts[at % hosts.length] ?? "", `bettor${at}`), []);
    for (const [visitor, bets] of crowd.#acknowledged)
      crowd.#working.push(crowd.#work(visitor, bets, hosts, gameId));
    return crowd;
  }

  async #work(visitor: Visitor, bets: Bet[], hosts: readonly string[], gameId: number): Promise<void> {
    const seat = this.#working.length;
    while (!this.#isStopping) {
      // All move on together, so that they never gather at a dead machine and make a pause of their own.
      let turn = seat + Math.floor(performance.now() / STAY_MS);
      // Some of these machines are cut off on purpose.
      const call = { body: betOn(gameId, bets.length), key: randomUUID(), timeoutMs: TRY_MS, mayLag: true };
      const { bet } = await eventually("a bet", () =>
        visitor
          .json<{ bet: Bet }>(hosts[turn % hosts.length] ?? "", "/api/bets", call)
          .catch(async (error: unknown) => {
            if (String(error).includes(": 401 ")) {
              this.#seen.refusedTokens += 1;
              await visitor.enter(hosts[turn % hosts.length] ?? "", "refresh").catch(() => undefined);
            }
            turn += 1;
            throw error;
          }),
      );
      this.#notePause();
      bets.push({ id: bet.id, stake: bet.stake });
      await pause(PACE_MS);
    }
  }

  #notePause(): void {
    const now = performance.now();
    this.#seen.pauseMs = Math.max(this.#seen.pauseMs, now - this.#acknowledgedAt);
    this.#acknowledgedAt = now;
  }

  /** Returns the longest time without an acknowledged bet during the work, and how many tokens were refused. */
  async watch(work: () => Promise<void>): Promise<{ pauseMs: number; refusedTokens: number }> {
    [this.#seen, this.#acknowledgedAt] = [{ pauseMs: 0, refusedTokens: 0 }, performance.now()];
    await work();
    this.#notePause();
    return { ...this.#seen };
  }

  /** Stops, and checks that each machine has exactly the acknowledged bets. Returns their number. */
  async audit(hosts: readonly string[]): Promise<number> {
    this.#isStopping = true;
    await Promise.all(this.#working);
    for (const host of hosts)
      for (const [visitor, bets] of this.#acknowledged) {
        const found = await betsAt(host, visitor);
        assertNo("lost or doubled write", () => assert.deepEqual(found, bets));
      }
    return [...this.#acknowledged.values()].flat().length;
  }
}

async function betsAt(host: string, visitor: Visitor): Promise<Bet[]> {
  const bets: Bet[] = [];
  for (let cursor: string | null = ""; cursor !== null;) {
    const path = `/api/bets?consistency=linearizable&limit=100${cursor && `&cursor=${cursor}`}`;
    const page: { items: Bet[]; nextCursor: string | null } = await visitor.json(host, path);
    bets.push(...page.items.map(({ id, stake }) => ({ id, stake })));
    cursor = page.nextCursor;
  }
  return bets.sort((one, other) => one.id - other.id);
}
