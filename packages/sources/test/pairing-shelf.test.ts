// What is read from a book before rows are paired.
import type { Commands, FixtureFilter } from "@quorumbook/client";
import { expect, test } from "vitest";
import { readFeedsShelf, readShelf } from "../src/pairing/read-shelf.ts";

const LEAGUE = { id: 1, sport: "football", name: "League" };
const LISTED = { id: 2, ref: "listed", competition: "League", competitionId: 1 };
const OLD = { id: 1, ref: "old", competition: "Cup" };
const page = (items: object[], nextCursor: string | null = null) => ({
  ok: true,
  value: { items, nextCursor },
});

/** @param older the answer to the question whether any fixture starts earlier */
function bookWith(older = page([OLD])) {
  const asked: FixtureFilter[] = [];
  const commands = {
    call: async () => page([LEAGUE]),
    async fixtures(filter: FixtureFilter) {
      asked.push(filter);
      if ("to" in filter) return older;
      if ("ref" in filter) return page(filter.ref === OLD.ref ? [OLD] : []);
      return page("feed" in filter ? [] : [LISTED]);
    },
  } as unknown as Commands;
  return { commands, asked };
}

test("a ref that is not listed is looked up, and its fixture names a competition that the book has not entered", async () => {
  const { commands, asked } = bookWith();
  expect(await readShelf(commands, "May", ["listed", "old", undefined, "new"])).toEqual({
    fixtures: [LISTED, OLD],
    competitions: [LEAGUE, { id: -1, sport: "football", name: "Cup" }],
  });
  expect(asked.slice(2)).toEqual([{ ref: "old" }, { ref: "new" }]);
});

test.each([
  [null, [LISTED]],
  ["more", [LISTED, OLD]],
])(
  "refs are looked up only if older fixtures may exist: after an empty page with the cursor %s",
  async (cursor, fixtures) => {
    expect(await readShelf(bookWith(page([], cursor)).commands, "May", ["old"])).toMatchObject({ fixtures });
  },
);

test("nothing is listed without a start", async () => {
  const { commands, asked } = bookWith();
  expect([await readShelf(commands, undefined, []), asked]).toEqual([{ fixtures: [], competitions: [] }, []]);
});

test.each([
  ["League", [{ competitionId: 1 }]],
  ["Cup", [{ competition: "Cup" }, { from: "June" }]],
])("a feed of %s reads its own fixtures and %j", async (title, filters) => {
  const { commands, asked } = bookWith();
  const { fixtures } = await readFeedsShelf(
    commands,
    { feed: "one", from: "May", nearFrom: "June" },
    new Set([title]),
    [],
  );
  expect([fixtures, asked]).toMatchObject([[LISTED], [{ feed: "one" }, ...filters]]);
});
