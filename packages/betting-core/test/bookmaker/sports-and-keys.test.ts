import { expect, test } from "vitest";
import { type DetailedResult, openBookmaker, type Sport } from "../../src/index.ts";

const OFFER = { home: "Hill", away: "Vale", odds: { home: 1.9, draw: null, away: 1.9 } };

function betOnVale(sport: Sport) {
  const book = openBookmaker({ welcomeCents: 1000 });
  const match = book.offerMatch({ ...OFFER, sport });
  book.bet({ customer: "ann", match, pick: "away", stakeCents: 100 });
  return { book, match, payout: () => book.bets("ann")[0]?.payoutCents };
}

test.each<[Sport, Omit<DetailedResult, "match">, number]>([
  ["cricket", { score: [214, 171], winner: "vale" }, 190],
  ["cricket", { winner: "home" }, 0],
  ["cricket", { winner: "draw" }, 100],
  ["tennis", { sets: [1, 2] }, 190],
  ["iceHockey", { score: [2, 2], scoreAfterOvertime: [2, 3] }, 190],
  ["football", { score: [2, 2], winner: "away" }, 100],
])("in %s, %j pays a bet on the visitors %d", (sport, result, expected) => {
  const { book, match, payout } = betOnVale(sport);
  book.settle({ match, ...result });
  expect(payout()).toBe(expected);
});

test("a retirement pays its named winner, who must be one of the sides", () => {
  const { book, match, payout } = betOnVale("tennis");
  expect(() => book.callOff({ match, winner: "Port" })).toThrow('"home", "away", "Hill", "Vale"');
  expect(book.callOff({ match, winner: "away" })).toMatchObject({ sport: "tennis", winner: "Vale" });
  expect(payout()).toBe(190);
});

test("a second offer keeps the sport and its market", () => {
  const {
    book,
    match: { id },
  } = betOnVale("rugby");
  expect(book.offerMatch({ ...OFFER, id }).markets).toHaveLength(1);
  expect(() => book.offerMatch({ ...OFFER, id, sport: "tennis" })).toThrow('must be "rugby"');
  expect(() => book.offerMatch({ ...OFFER, id, odds: { ...OFFER.odds, draw: 20 } })).toThrow("must be null");
});

test("at version 8, the key of a question lasts a day, and that of a match for ever", () => {
  let hours = 1;
  const book = openBookmaker({ version: 8, clock: () => hours * 3_600_000 });
  const counts = [1, 24.999, 25].map((now) => {
    hours = now;
    book.offerMatch({ ...OFFER, startsAt: "1970-01-02T00:00Z", key: "message 1" });
    book.ask({ text: "Rain?", answers: ["Yes", "No"], key: "message 2" });
    return [book.matches().length, book.questions().length];
  });
  expect(counts).toEqual([
    [1, 1],
    [1, 1],
    [1, 2],
  ]);
  expect(() => book.offerMatch({ ...OFFER, home: "Port", key: "message 1" })).toThrow("belongs to Hill");
});
