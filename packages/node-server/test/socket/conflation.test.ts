import type { GameStatusChanged, OddsChanged } from "@quorumbook/betting-core";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { PublicItem } from "../../src/replication/feed/event-feed.ts";
import { Conflation } from "../../src/socket/conflation.ts";
import { BURST_CHANGES } from "../../src/socket/odds-interval.ts";
import { Clock } from "../support/clock.ts";

function odds(index: number, gameId: number): PublicItem {
  const event = {
    type: "oddsChanged",
    gameId,
    version: index,
    odds: [],
    caps: [],
    staked: [],
    totalStaked: 0,
  };
  return { index, event: event as unknown as OddsChanged };
}

function closed(index: number, gameId: number): PublicItem {
  const event = { type: "gameClosed", gameId, version: index, status: "closed" };
  return { index, event: event as unknown as GameStatusChanged };
}

function conflated(sockets = 1) {
  const clock = new Clock();
  const sent: { at: number; item: PublicItem }[] = [];
  const conflation = new Conflation((items) => {
    for (const item of items) sent.push({ at: clock.time, item });
    return sockets;
  }, clock);
  return { clock, sent, conflation, indexes: () => sent.map(({ item }) => item.index) };
}

describe("conflation", () => {
  it("sends the first change at once and merges what follows into the newest", () => {
    const { clock, conflation, indexes } = conflated();
    conflation.add(odds(1, 7));
    expect(indexes()).toEqual([1]);
    conflation.add(odds(2, 7));
    conflation.add(odds(3, 7));
    expect(indexes()).toEqual([1]);
    clock.advance(60);
    expect(indexes()).toEqual([1, 3]);
  });

  it.each([
    [30, 52],
    [400, 400],
    [5_000, 1_000],
  ])("in a burst, gives %i sockets new odds every %i ms, and a close at once", (sockets, intervalMs) => {
    const { clock, conflation, indexes } = conflated(sockets);
    for (let index = 1; index <= 100; index++) conflation.add(odds(index, 7));
    clock.advance(52);
    conflation.add(odds(101, 7));
    clock.advance(intervalMs - 1);
    expect(indexes()).toEqual([1, 100]);
    clock.advance(1);
    expect(indexes()).toEqual([1, 100, 101]);
    conflation.add(closed(102, 7));
    expect(indexes()).toEqual([1, 100, 101, 102]);
  });

  it("after a burst, gives a large audience the steady changes of many games without delay", () => {
    const { clock, conflation, indexes } = conflated(5_000);
    let index = 0;
    while (index < BURST_CHANGES) conflation.add(odds(++index, 7));
    clock.advance(2_000);
    for (let round = 0; round < 2 * BURST_CHANGES; round++) {
      for (let game = 1; game <= 10; game++) conflation.add(odds(++index, game));
      clock.advance(52);
      expect(indexes().at(-1)).toBe(index);
    }
  });

  it("sends what is held back before any other message of a higher index", () => {
    const { clock, conflation, indexes } = conflated();
    conflation.add(odds(1, 7));
    conflation.add(odds(2, 7));
    conflation.add(odds(3, 8));
    conflation.add(closed(4, 7));
    expect(indexes()).toEqual([1, 2, 3, 4]);
    clock.advance(1_000);
    expect(indexes()).toEqual([1, 2, 3, 4]);
  });

  it("keeps the order of the log, loses no game's newest odds, and sends no game more than 20 a second", async () => {
    const step = fc.record({ wait: fc.integer({ min: 0, max: 30 }), game: fc.integer({ min: 1, max: 4 }) });
    await fc.assert(
      fc.property(fc.array(step, { minLength: 1, maxLength: 300 }), (steps) => {
        const { clock, sent, conflation } = conflated();
        const newest = new Map<number, number>();
        steps.forEach(({ wait, game }, at) => {
          clock.advance(wait);
          conflation.add(odds(at + 1, game));
          newest.set(game, at + 1);
        });
        clock.advance(1_000);
        const indexes = sent.map(({ item }) => item.index);
        expect(indexes).toEqual([...indexes].sort((a, b) => a - b));
        for (const [game, index] of newest) {
          const ofGame = sent.filter(({ item }) => "gameId" in item.event && item.event.gameId === game);
          expect(ofGame.at(-1)?.item.index).toBe(index);
          for (const { at } of ofGame) {
            const second = ofGame.filter((other) => other.at >= at && other.at < at + 1_000);
            expect(second.length).toBeLessThanOrEqual(20);
          }
        }
      }),
      { numRuns: 100 },
    );
  });
});
