import { type Answer, type FixtureDetail, type Game } from "@quorumbook/client";
import { expect, test } from "vitest";
import { StopAll } from "../../src/stores/stop-all.ts";
import { IN_NOTICE } from "../../src/writes/write.ts";

/** One match with these markets. While `link.isCut`, a change takes effect but its answer is lost. */
function bookOf(...games: Partial<Game>[]) {
  const link = { isCut: false };
  const match = { id: 1, main: games[0], games } as unknown as FixtureDetail;
  const ok = async <Value>(value: Value): Promise<Answer<Value>> => ({ ok: true, index: 1, value });
  const stops = new StopAll(
    {
      fixtures: (filter) => ok({ items: filter?.state === "scheduled" ? [match] : [], nextCursor: null }),
      games: () => ok({ items: [], nextCursor: null }),
      fixture: () => ok(match),
      changeFixture: async (_, action, reason) => {
        for (const game of games)
          Object.assign(game, { status: action === "suspend" ? "suspended" : "open", reason });
        return link.isCut ? { ok: false, problem: IN_NOTICE } : await ok(match);
      },
      game: () => expect.unreachable(),
      changeStatus: () => expect.unreachable(),
    },
    { load: () => [], save: () => undefined },
  );
  return { stops, link };
}

test.each<[string, Partial<Game>[], number]>([
  [
    "stops a match whose main market is closed and another open",
    [{ status: "closed" }, { status: "open" }],
    1,
  ],
  [
    "stops a match that its feed would open again",
    [{ status: "suspended", reason: "Prices are out of date" }],
    1,
  ],
  ["leaves a match that a trader has stopped", [{ status: "suspended", reason: "Goal" }], 0],
])("Suspend all %s", async (_, games, done) => {
  expect(await bookOf(...games).stops.suspend("Feed down")).toEqual({ done, problems: [] });
});

test("a stop whose answer was lost is reported, and can be resumed", async () => {
  const { stops, link } = bookOf({ status: "open" });
  link.isCut = true;
  expect((await stops.suspend("Feed down")).problems).toHaveLength(1);
  link.isCut = false;
  expect(await stops.resume()).toEqual({ done: 1, problems: [] });
  expect(stops.stopped.value).toEqual([]);
});
