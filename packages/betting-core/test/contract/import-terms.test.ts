// @module-tag feature
// What an import of a fixture may ask for, and what the book notes of it.

import { describe, expect, test } from "vitest";
import type { CommandOf } from "../../src/index.ts";
import { fundedDesk, numberedMatch } from "../multiples/multiples-desk.ts";
import { double } from "../positions/positions-desk.ts";
import { atVersion, refused } from "../rules/edges.ts";
import {
  command,
  deskWith,
  type Fields,
  MARGIN,
  type Market,
  market,
  match,
  race,
  reason,
  RESULT,
  TOTAL,
} from "./desk.ts";
import { inPlay, MODEL } from "./live-desk.ts";

type Import = Fields<"putFixture">;

const RENAMED = { participants: ["Arsenal FC", "Chelsea"] };
const UNPRICED: Market = { type: "1x2", pricing: {} };

describe("a new fixture", () => {
  test.each<[string, Import]>([
    ['would have two outcomes called "Draw"', match([RESULT], { participants: ["Draw", "Chelsea"] })],
    [
      "must have a prior with the strategy ratio/pre",
      match([{ type: "1x2", pricing: { strategy: "ratio/pre" } }], { model: MODEL }),
    ],
    ["is for matches of two sides only", { ...race(3, []), stage: "cup" }],
  ])("is refused with: %s", (words, asked) => {
    expect(refused(deskWith(), "putFixture", asked)).toMatchObject({
      message: expect.stringContaining(words),
    });
  });

  test.each([
    [2, "must have odds or prior"],
    [3, "must have odds or prior, unless the fixture has a model"],
  ] as const)("of version %i %s", (version, message) => {
    expect(refused(deskWith(undefined, atVersion(version)), "putFixture", match([UNPRICED]))).toMatchObject({
      message,
    });
  });

  test("needs the margins of all its markets", () => {
    const desk = deskWith(undefined, { openingBankroll: MARGIN });
    expect(refused(desk, "putFixture", match([RESULT, TOTAL]))).toEqual({
      code: "house_underfunded",
      house: MARGIN,
      margin: 2 * MARGIN,
    });
  });

  test("is previewed only with fields that the book's version has", () => {
    const { book } = deskWith(undefined, atVersion(3));
    const preview = (more: Partial<Import>) =>
      book.previewFixtures()(command("putFixture", match([], more)) as CommandOf<"putFixture">);
    expect(preview({ sport: "tennis" }).status).toBe("accepted");
    expect(preview({ round: "1" })).toMatchObject({
      rejection: { code: "book_version", version: 3, needs: 4 },
    });
  });

  test("says that its prices are guessed", () => {
    const guess = { unknownSides: [2] };
    expect(deskWith(match([RESULT], { guess })).book.fixture(1)?.guess).toEqual(guess);
  });
});

describe("a known fixture", () => {
  test.each<[Partial<Import>, string | undefined]>([
    [{ ifLimitAtMost: MARGIN }, undefined],
    [{ ifLimitAtMost: MARGIN - 1 }, "ref"],
    [{ keepNumbers: true, numbers: [1, 2] }, undefined],
    [{ keepNumbers: true, numbers: [2, 1] }, "numbers"],
  ])("that changes with %j is refused for: %s", (terms, path) => {
    const desk = deskWith(match([RESULT], { keepNumbers: true }));
    expect(desk.refusal("putFixture", match([TOTAL], terms))).toEqual(
      path && expect.objectContaining({ path }),
    );
  });

  test.each([
    [[1.9, 1.9], "must have 3 prices, one for each outcome"],
    [[2.0001, 3.5, 4], "must be multiples of 0.01 above 1"],
  ])("refuses the new odds %j", (odds, message) => {
    const asked = match([market("1x2", odds)], { updatePrices: true });
    expect(refused(deskWith(match([RESULT])), "putFixture", asked)).toMatchObject({
      path: "markets.0.odds",
      message,
    });
  });

  test("ignores odds for a market whose odds follow the stakes", () => {
    const desk = deskWith(match([{ type: "1x2", pricing: { prior: [4_000, 3_000, 3_000] } }]));
    expect(desk.accept("putFixture", match([RESULT], { updatePrices: true })).result).toBe("same");
  });

  test("whose guessed model is refused takes only markets with their own odds", () => {
    const desk = deskWith(match([], { model: { ...MODEL, guessed: true } }));
    desk.accept("setRules", { refuseGuessedPrices: true, reason });
    expect([UNPRICED, RESULT].map((each) => desk.answer("putFixture", match([each])))).toEqual([
      "invalid_request",
      "accepted",
    ]);
  });

  test("keeps its names once it is in a multiple", () => {
    const desk = fundedDesk(2);
    double(desk);
    expect(desk.accept("putFixture", numberedMatch(1, [], RENAMED)).result).toBe("same");
  });

  test("keeps its names while a bet waits", () => {
    const desk = inPlay([RESULT], { delayMs: 5_000 });
    expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe("waiting");
    expect(desk.accept("putFixture", match([], RENAMED)).result).toBe("same");
  });

  test("leaves new names in the audit log and the history, once", () => {
    const desk = deskWith(match([], { name: "The derby" }));
    const { size } = desk.book.history;
    for (let count = 0; count < 2; count++) desk.accept("putFixture", match([], RENAMED));
    expect(desk.book.history.size).toBe(size + 1);
    expect(desk.book.audit().items[0]).toMatchObject({
      before: { participants: "Arsenal | Chelsea" },
      after: { participants: "Arsenal FC | Chelsea" },
    });
  });

  test("stays on neutral ground until an import denies it", () => {
    const desk = deskWith();
    const grounds = [{}, { neutral: true }, {}, { neutral: false }].map((more) => {
      desk.accept("putFixture", match([], more));
      return desk.book.fixture(1)?.neutral;
    });
    expect(grounds).toEqual([undefined, true, true, undefined]);
  });

  test("that is taken over stays open against its feed's word, and refuses keys", () => {
    const desk = deskWith(match([RESULT], { feed: { name: "one" } }));
    desk.accept("changeFixture", { fixtureId: 1, to: "suspended", byFeed: true, reason });
    desk.accept("changeFixture", { fixtureId: 1, to: "open" });
    desk.accept("setControl", { fixtureId: 1, by: "hand" });
    expect(desk.statuses()).toEqual(["open"]);
    expect(refused(desk, "putFixture", match([TOTAL], { byKey: true }))).toEqual({ code: "taken_over" });
  });
});
