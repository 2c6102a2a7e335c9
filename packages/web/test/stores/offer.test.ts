import type { Answer, Fixture, Game } from "@quorumbook/client";
import { expect, test } from "vitest";
import { linesOf } from "../../src/matches/match-day.ts";
import { FixturesStore } from "../../src/stores/fixtures.ts";
import { GamesStore } from "../../src/stores/games.ts";
import { Offer } from "../../src/stores/offer.ts";

const START = "2027-08-14T14:00:00Z";
const GAME: Game = {
  id: 9,
  question: "Snow?",
  category: "real",
  status: "open",
  outcomes: [],
  version: 1,
  totalStaked: 0,
  createdAt: START,
};
const match = (id: number, change: Partial<Fixture> = {}): Fixture => ({
  id,
  ref: `m${id}`,
  competition: "League",
  name: "A – B",
  participants: ["A", "B"],
  startsAt: START,
  inPlay: false,
  delayMs: 0,
  state: "scheduled",
  gameIds: [id],
  ...change,
});

/** An offer that was read from a book with one game and two matches, in pages of one. */
async function readOffer() {
  const book = { game: GAME, fixtures: [match(1), match(2, { inPlay: true })] };
  const ok = async <Value>(value: Value): Promise<Answer<Value>> => ({ ok: true, value, index: 10 });
  const page = <Item>(items: Item[], at: number) =>
    ok({ items: items.slice(at, at + 1), nextCursor: at + 1 < items.length ? String(at + 1) : null });
  const games = new GamesStore();
  const fixtures = new FixturesStore(games);
  const offer = new Offer(
    {
      game: () => ok(book.game),
      games: (filter) => page(filter?.status === book.game.status ? [book.game] : [], 0),
      fixture: (id) => ok({ ...match(id), ...book.fixtures[id - 1], games: [] }),
      fixtures: (filter) =>
        page(
          book.fixtures.filter(({ state }) => state === filter?.state),
          Number(filter?.cursor),
        ),
    },
    games,
    fixtures,
  );
  await offer.readAll(0);
  return {
    book,
    offer,
    fixtures,
    linesAt: (now: number) =>
      linesOf(fixtures.all.value, games.catalog.value, now).filter(({ stage }) => stage !== "off"),
  };
}

test("a game that ended while the stream was down leaves the list at the next read", async () => {
  const { book, offer, linesAt } = await readOffer();
  expect(linesAt(0).map(({ path }) => path)).toEqual(["/matches/1", "/matches/2", "/games/9"]);
  book.game = { ...GAME, status: "closed", version: 2 };
  book.fixtures[0] = match(1, { state: "postponed" });
  await offer.readAll(0);
  expect(linesAt(0).map(({ path }) => path)).toEqual(["/matches/2"]);
});

test("at its start a match is in play, or leaves the list", async () => {
  const { linesAt } = await readOffer();
  expect(linesAt(Date.parse(START))).toMatchObject([
    { path: "/matches/2", stage: "live" },
    { path: "/games/9" },
  ]);
});

test("a late answer does not undo a newer message", async () => {
  const { offer, fixtures } = await readOffer();
  fixtures.put(match(1, { state: "final" }), 11);
  await offer.readAll(0);
  expect(fixtures.find(1)?.state).toBe("final");
});

test("a market that opens later is counted once", async () => {
  const { fixtures } = await readOffer();
  for (const id of [1, 30, 30]) fixtures.addMarket({ ...GAME, id, fixtureId: 1 });
  expect(fixtures.find(1)?.gameIds).toEqual([1, 30]);
});
