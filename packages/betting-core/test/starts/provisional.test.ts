// @module-tag feature
import { expect, test } from "vitest";
import { deskWith, type Fields, match, RESULT, TOTAL } from "../contract/desk.ts";
import { DAY, HOUR, START } from "../fixtures.ts";

const LISTED = START + 5 * DAY;
const CLOSING = LISTED - 48 * HOUR;
const listed = (more: Partial<Fields<"putFixture">> = {}) => match([RESULT], { startsAt: LISTED, ...more });

test.each([false, true])("betting on a provisional start ends 48 hours early (in play: %s)", (inPlay) => {
  const desk = deskWith(listed({ provisional: true, inPlay }));
  expect([desk.book.fixture(1)?.provisional, desk.game(1).closesAt]).toEqual([true, CLOSING]);
  desk.now = CLOSING - 1;
  desk.place(1, 1, 100);
  desk.now = CLOSING;
  expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe("betting_closed");
  desk.tick(CLOSING);
  desk.accept("putFixture", listed({ markets: [TOTAL] }));
  expect(desk.statuses()).toEqual(["closed", "closed"]);

  expect(desk.accept("putFixture", listed({ provisional: false })).result).toBe("changed");
  expect([desk.book.fixture(1)?.provisional, desk.statuses()]).toEqual([undefined, ["open", "open"]]);
  expect(desk.game(1).closesAt).toBe(LISTED + (inPlay ? 4 * HOUR : 0));
  expect(desk.book.audit().items[0]).toMatchObject({ before: { provisional: "true" } });
  desk.accept("putFixture", listed({ provisional: true }));
  expect(desk.statuses()).toEqual(["closed", "closed"]);
});

test("an import that does not say keeps an unchanged start provisional, and confirms a new one", () => {
  const desk = deskWith(listed({ provisional: true }));
  expect(desk.accept("putFixture", listed()).result).toBe("same");
  expect(desk.accept("putFixture", listed({ provisional: true })).result).toBe("same");
  desk.accept("putFixture", listed({ startsAt: LISTED + 1, provisional: true }));
  expect(desk.game(1).closesAt).toBe(CLOSING + 1);
  desk.accept("putFixture", listed());
  expect(desk.game(1).closesAt).toBe(LISTED);
});

test("a real start confirms a provisional start, even if it names the listed time", () => {
  const desk = deskWith(listed({ provisional: true }));
  desk.accept("recordStart", { fixtureId: 1, startsAt: LISTED });
  expect([desk.book.fixture(1)?.provisional, desk.game(1).closesAt]).toEqual([undefined, LISTED]);
});

test("the offer lists a provisional match that has closed, until its listed start", () => {
  const desk = deskWith(listed({ provisional: true }));
  const countAt = (at: number) => {
    desk.tick(at);
    desk.accept("deposit", { actor: "alice", amount: 1 });
    return desk.book.offer({}).competitions.length;
  };
  expect([CLOSING, LISTED - 1, LISTED].map(countAt)).toEqual([1, 1, 0]);
});

test("a confirmation opens no market that a person has closed", () => {
  const desk = deskWith(listed({ provisional: true }));
  desk.accept("closeGame", { gameId: 1 });
  desk.accept("putFixture", listed({ provisional: false }));
  expect(desk.statuses()).toEqual(["closed"]);
});

test("a match with a result does not become provisional, so an old file is no error", () => {
  const desk = deskWith(match([RESULT]));
  desk.record({ state: "final", score: [1, 0] });
  expect(desk.accept("putFixture", match([RESULT], { provisional: true })).result).toBe("same");
});

test("a person's word on a start stays until the feed's source has news", () => {
  const fromFeed = (provisional: boolean | undefined, startsAt = LISTED) =>
    listed({ startsAt, feed: { name: "one" }, ...(provisional !== undefined && { provisional }) });
  const desk = deskWith(fromFeed(true));
  const after = (fields: Fields<"putFixture">) => {
    desk.accept("putFixture", fields);
    return desk.book.fixture(1)?.provisional ?? false;
  };
  const imports = [
    [listed({ provisional: false }), false],
    [fromFeed(undefined), false],
    [fromFeed(true), false],
    [fromFeed(false), false],
    [fromFeed(true), true],
    [fromFeed(false), false],
    [listed({ provisional: true }), true],
    [fromFeed(false), true],
    [listed({ startsAt: LISTED + HOUR }), false],
    [fromFeed(true), false],
    [fromFeed(true, LISTED + DAY), true],
    [fromFeed(undefined, LISTED), false],
    [fromFeed(true), true],
  ] as const;
  expect(imports.map(([fields]) => after(fields))).toEqual(imports.map(([, isProvisional]) => isProvisional));
});

test("a book of version 3 knows no provisional start", () => {
  expect(deskWith(undefined, { version: 3 }).answer("putFixture", listed({ provisional: true }))).toBe(
    "book_version",
  );
});

test("a side that is not known yet becomes no team", () => {
  const desk = deskWith(listed({ participants: ["Arsenal", "Winner QF1"] }));
  expect(desk.book.teams({}).items.map(({ name }) => name)).toEqual(["Arsenal"]);
  desk.accept("putFixture", listed());
  expect(desk.book.fixture(1)?.teams?.map(({ name }) => name)).toEqual(["Arsenal", "Chelsea"]);
});
