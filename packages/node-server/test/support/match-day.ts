// What the tests of fixtures share: a match, and short ways to act as its trader and its bettors.
import { SYSTEM } from "@quorumbook/betting-core";
import { expect } from "vitest";
import { type Answer, freshKey, type TestNode } from "./memory-node.ts";

export const HOUR = 3_600_000;
export const RESULT = { type: "1x2", pricing: { odds: [1.95, 3.6, 4.1], margin: 50_000 } };
export const TOTAL = { type: "total", line: 2.25, pricing: { odds: [1.9, 1.95] } };

export class MatchDay {
  readonly node: TestNode;

  constructor(node: TestNode) {
    this.node = node;
  }

  /** The time so many milliseconds from now. */
  time(ms = 0): string {
    return new Date(this.node.log.now() + ms).toISOString();
  }

  /** A new match that starts in an hour. */
  match(fields: object = {}) {
    return {
      ref: freshKey(),
      competition: "League",
      participants: ["Arsenal", "Chelsea"],
      startsAt: this.time(HOUR),
      markets: [RESULT, TOTAL],
      ...fields,
    };
  }

  async open(fields: object = {}) {
    const answer = await this.admin("POST", "/api/fixtures", { fixtures: [this.match(fields)] });
    expect(answer.body, answer.text).toMatchObject({ items: [{ result: "created" }] });
    const [{ fixtureId, gameIds }] = answer.body["items"] as [
      { fixtureId: number; gameIds: [number, number] },
    ];
    return { fixtureId, path: `/api/fixtures/${fixtureId}`, result: gameIds[0], total: gameIds[1] };
  }

  admin(method: string, url: string, body?: unknown, key = freshKey()): Promise<Answer> {
    return this.node.call(method, url, { as: "admin", body, key });
  }

  /** At whatever odds there are. */
  bet(as: string, gameId: number, outcome = "opt1", stake = 1_000, key = freshKey()): Promise<Answer> {
    return this.node.post("/api/bets", { gameId, outcome, stake, odds: 1.95, accept: "any" }, { as, key });
  }

  /** Winds the clock past the start of a match in play, and keeps its prices from before. */
  async kickOff(path: string, ms = HOUR): Promise<void> {
    await this.pass(ms);
    expect((await this.admin("POST", `${path}/resume`, { keepPrices: true })).status).toBe(200);
  }

  /** Winds the clock, and logs the tick without waiting for the leader's timer. */
  async pass(ms: number): Promise<void> {
    this.node.advance(ms);
    await this.node.log.submit({ type: "expire", actor: SYSTEM });
  }
}
