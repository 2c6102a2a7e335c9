import { setImmediate } from "node:timers/promises";
import { expect, it } from "vitest";
import type { PublicItem } from "../../src/replication/feed/event-feed.ts";
import { Audience, type Shown, SHOWN_INTERVAL_MS } from "../../src/socket/audience.ts";
import { BURST_CHANGES } from "../../src/socket/odds-interval.ts";
import { Clock } from "../support/clock.ts";

function start() {
  const clock = new Clock();
  const audience = new Audience(clock, (error) => expect.unreachable(String(error)));
  let index = 0;
  const add = (event: object, more = {}): void => {
    const item = { index: ++index, event: { version: index, ...event }, ...more } as unknown as PublicItem;
    audience.add(item, "gameId" in item.event ? [item.event.gameId] : []);
  };
  return {
    audience,
    price: (gameId: number, odds = 20_000) =>
      add({ type: "oddsChanged", gameId, odds: [odds, null], caps: [1, 1], staked: [0, 0], totalStaked: 0 }),
    suspend: (gameId: number, isStandalone = false) =>
      add({ type: "gameSuspended", gameId }, { isStandalone }),
    page: (shown: Partial<Shown>) => {
      const heard: { type: string; index: number; games?: unknown }[] = [];
      const page = { heard, send: (text: string) => void heard.push(JSON.parse(text) as never) };
      audience.join(page, { games: [], inFull: [], ...shown });
      return page;
    },
    pass: async (ms: number) => {
      clock.advance(ms);
      for (let turn = 0; turn < 5; turn++) await setImmediate();
    },
  };
}

const summary = ({ heard }: { heard: { type: string; index: number }[] }) =>
  heard.map(({ type, index }) => `${type} ${index}`);

it("a page gets the newest prices of its own markets, in one message an interval", async () => {
  const { price, page, pass } = start();
  const phone = page({ games: [1, 2] });
  price(1);
  await pass(0);
  for (const game of [2, 1, 3, 2]) price(game, 25_000);
  await pass(SHOWN_INTERVAL_MS - 1);
  expect(phone.heard).toHaveLength(1);
  await pass(1);
  expect(phone.heard).toEqual([
    { type: "prices", index: 1, games: [[1, 1, 2, null]] },
    {
      type: "prices",
      index: 5,
      games: [
        [1, 3, 2.5, null],
        [2, 5, 2.5, null],
      ],
    },
  ]);
});

it("a suspension goes at once and in the order of the log, only to the pages that show the market", async () => {
  const { price, suspend, page, pass } = start();
  const [shows, other] = [page({ games: [1, 2] }), page({ games: [2] })];
  price(2);
  await pass(0);
  price(2);
  suspend(9, true);
  suspend(1);
  price(1);
  await pass(0);
  expect(summary(shows)).toEqual(["prices 1", "prices 2", "gameSuspended 3", "gameSuspended 4", "prices 5"]);
  expect(summary(other)).toEqual(["prices 1"]);
  await pass(SHOWN_INTERVAL_MS);
  expect(summary(other)).toEqual(["prices 1", "prices 2", "gameSuspended 3"]);
  expect(shows.heard).toHaveLength(5);
});

it("a pick comes in full, without waiting for the interval", async () => {
  const { price, page, pass } = start();
  const slip = page({ games: [1], inFull: [1] });
  for (let change = 0; change < 3; change++) {
    price(1);
    await pass(60);
  }
  expect(summary(slip)).toEqual(["oddsChanged 1", "oddsChanged 2", "oddsChanged 3"]);
});

it("every page of a crowd is served once, also one that changes its markets or leaves meanwhile", async () => {
  const { audience, price, page, pass } = start();
  const [moving, leaving, ...crowd] = Array.from({ length: 400 }, () => page({ games: [1] }));
  price(1);
  audience.join(moving!, { games: [2], inFull: [] });
  audience.leave(leaving!);
  await pass(0);
  expect(new Set([moving!, ...crowd].map((each) => summary(each).join()))).toEqual(new Set(["prices 1"]));
  expect(leaving!.heard).toEqual([]);
});

it.each([
  [1, 52],
  [BURST_CHANGES, 300],
])("after %i changes, a crowd gets its next odds in %i ms", async (changes, intervalMs) => {
  const { price, page, pass } = start();
  const crowd = Array.from({ length: 300 }, () => page({ inFull: [1] }));
  const counts = () => [...new Set(crowd.map(({ heard }) => heard.length))];
  for (let change = 0; change < changes; change++) price(1);
  await pass(0);
  price(1);
  await pass(intervalMs - 1);
  expect(counts()).toEqual([1]);
  await pass(1);
  expect(counts()).toEqual([2]);
});
