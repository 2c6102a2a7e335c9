// A feed that is new to a match, and has an earlier start than the book.
import { expect, it } from "vitest";
import { importMatch } from "../src/feed/feed-offer.ts";

it("a feed sends its dispute once, and again when the book has a new version", async () => {
  const at = Date.parse("2027-03-06T13:00:00Z");
  const participants = ["Ayr", "Bath"];
  const known = { ref: "a-b", competition: "Cup", participants, startsAt: "2027-03-06T15:00:00Z" };
  const pair = {
    ref: "a-b",
    renamedSides: new Map(),
    fixture: { ...known, state: "scheduled", gameIds: [] },
  };
  const match = { participants, competition: "Cup", start: { at } };
  const sent: unknown[] = [];
  const importFixtures = async (fixtures: unknown[]) => {
    sent.push(...fixtures);
    return { ok: true, value: { items: fixtures } };
  };
  const feed = { name: "own", now: at, listing: {}, spellingOf: () => match, commands: { importFixtures } };
  const followed = {};
  const counts = [];
  for (const version of [9, 9, 10, 10]) {
    const context = { ...feed, rules: { version } };
    await importMatch(match as never, { at } as never, pair as never, followed as never, context as never);
    counts.push(sent.length);
  }
  expect(counts).toEqual([1, 1, 2, 2]);
  expect(sent[1]).toMatchObject({ ref: "a-b", listed: { source: "own", disputed: true } });
});
