// @module-tag feature
// What a corrected start does to margins and cash-outs, and to what version 4 has voided.

import { describe, expect, test } from "vitest";
import { type StartPreview, unixMillis } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { type Desk, deskWith, KICK_OFF, market, match, prices, reason, RESULT } from "../contract/desk.ts";
import { START } from "../fixtures.ts";
import { fundedDesk, payAll } from "../multiples/multiples-desk.ts";
import { builder, double, gradesOf, raise } from "../positions/positions-desk.ts";

const REAL = START + 100;

const start = (desk: Desk, startsAt: number) => desk.accept("recordStart", { fixtureId: 1, startsAt });
const preview = ({ book, now }: Desk, startsAt: number) =>
  book.previewStart({ fixtureId: 1, startsAt: unixMillis(startsAt) }, unixMillis(now));

test("a refused start stays refused under its key, whatever becomes of the match", () => {
  const desk = deskWith(match([]));
  desk.tick(KICK_OFF);
  const stale = { fixtureId: 1, startsAt: REAL, previewHash: "old", key: "stale" };
  const late = { fixtureId: 1, startsAt: REAL, key: "late" };
  const abandoned = { code: "wrong_status", state: "abandoned" };
  expect(desk.answer("recordStart", stale)).toBe("preview_stale");
  desk.record({ state: "abandoned" });
  expect(desk.refusal("recordStart", stale)).toEqual({ code: "preview_stale", previewHash: "" });
  expect([preview(desk, REAL), desk.refusal("recordStart", late)]).toEqual([abandoned, abandoned]);
  desk.record({ state: "final", score: [1, 0] }, { reason });
  expect(desk.refusal("recordStart", late)).toEqual(abandoned);
});

test("a preview does not hold for as many other bets", () => {
  const desk = deskWith(match([RESULT]));
  for (desk.now = REAL; desk.now <= REAL + 1; desk.now++) desk.place(1, 1, 100);
  start(desk, REAL);
  const { previewHash } = preview(desk, REAL + 1) as StartPreview;
  start(desk, REAL + 1);
  expect(desk.answer("recordStart", { fixtureId: 1, startsAt: REAL + 2, previewHash })).toBe("preview_stale");
});

describe("a margin", () => {
  test("refuses no start", () => {
    const desk = deskWith(match([market("1x2", [2, 3.5, 4], undefined, 1_000)]));
    desk.place(1, 3, 300);
    desk.place(1, 1, 1_300);
    desk.now = REAL;
    desk.place(1, 2, 100);
    desk.accept("voidBet", { betId: 1, reason, force: true });
    expect(start(desk, REAL).voided).toBe(1);
  });

  test.each([
    [1_000, false],
    [1_001, true],
  ])(
    "grows to its limit for a restored bet; beside a stake of %i it is exceeded: %s",
    (stake, isExceeded) => {
      const pricing = { odds: prices(2, 3.5, 4), margin: 1_500, marginMax: 2_000 };
      const desk = deskWith(match([{ type: "1x2", pricing }], { inPlay: true }));
      desk.now = REAL;
      desk.place(1, 1, 1_000);
      start(desk, REAL);
      desk.kickOff(REAL + 10);
      desk.place(1, 1, stake, "bob");
      expect(start(desk, REAL + 1).restored).toBe(1);
      expect(desk.game(1).pricing.margin).toBe(2_000);
      expect(stateOf.get(desk.book)?.departures.wasForced(1)).toBe(isExceeded);
    },
  );
});

test("a multiple counts as voided when it loses a cash-out, and as restored when it gets one back", () => {
  const desk = fundedDesk(2);
  double(desk, 3_000);
  for (desk.now = REAL; desk.now <= REAL + 1; desk.now++)
    desk.accept("cashOutMultiple", { actor: "alice", multipleId: 1, price: 1, accept: "any", stake: 1_000 });
  desk.place(1, 1, 100);
  expect(start(desk, REAL + 2).voided).toBe(1);
  const effects = [REAL + 1, REAL, REAL + 1, REAL + 2].map((startsAt) => {
    const { voided, restored } = start(desk, startsAt);
    payAll(desk);
    return [voided, restored];
  });
  expect(effects).toEqual([
    [1, 0],
    [1, 0],
    [0, 1],
    [0, 1],
  ]);
});

describe("what a start of version 4 has voided", () => {
  function voided(place: (desk: Desk) => unknown): Desk {
    const desk = fundedDesk(2, deskWith(undefined, { version: 4 }));
    desk.now = REAL;
    place(desk);
    expect(preview(desk, REAL)).toMatchObject({ voided: 1 });
    start(desk, REAL);
    expect(desk.book.multiples.totals().pending).toBe(0);
    return desk;
  }

  test("counts again, and leaves no span once the start lies ahead", () => {
    const desk = voided(builder);
    expect(start(desk, KICK_OFF).restored).toBeGreaterThan(0);
    payAll(desk);
    expect(gradesOf(desk, 1)).not.toContain("void");
    expect(stateOf.get(desk.book)?.voidedSpans.get(1) ?? []).toEqual([]);
  });

  test("comes back for good in version 5", () => {
    const desk = voided((each) => each.place(1, 1, 100));
    raise(desk);
    expect([start(desk, KICK_OFF).restored, desk.bet(1).status]).toEqual([1, "open"]);
  });
});
