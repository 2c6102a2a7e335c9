// @module-tag feature
import { describe, expect, test } from "vitest";
import {
  type CommandOf,
  type FactsPreviewView,
  gameId,
  type SettlePreviewView,
  unixMillis,
} from "../../src/index.ts";
import { atOnce } from "../../src/features/positions/steps.ts";
import { command, type Desk, deskWith, KICK_OFF, market, race, reason } from "../contract/desk.ts";
import { START } from "../fixtures.ts";
import { finish, fundedDesk, MARKETS, numberedMatch, payAll, place } from "../multiples/multiples-desk.ts";
import { builder, double, HOMES, restored } from "./positions-desk.ts";

const NOW = unixMillis(KICK_OFF);

function final(home: number, away: number) {
  return { state: "final", score: [home, away] } as const;
}

function previewOf({ book }: Pick<Desk, "book">, fixture: number, home = 1, away = 0): FactsPreviewView {
  return book.previewFacts(fixture, final(home, away), NOW) as FactsPreviewView;
}

function answerWith(desk: Desk, { previewHash }: FactsPreviewView, home = 1, away = 0): string {
  desk.now = NOW;
  return desk.answer("recordFacts", { fixtureId: 1, facts: final(home, away), previewHash, reason });
}

describe("a preview", () => {
  test("says what the result pays to multiples, which end, and which stay open", () => {
    const desk = fundedDesk();
    expect(previewOf(desk, 1)).not.toHaveProperty("multiples");
    double(desk);
    place(desk, 100, [...HOMES, [7, 1]]);
    place(desk, 10, [
      [1, 2],
      [7, 1],
    ]);
    finish(desk, 2, 1, 0);
    const multiples = { changed: 2, open: 1, paid: 4_000, takenBack: 0, bookResult: -2_990 };
    expect(previewOf(desk, 1)).toMatchObject({ paid: 0, multiples });
    expect(desk.book.settlePreview(gameId(1), { winner: "opt1" })?.multiples).toEqual(multiples);
    expect(answerWith(desk, previewOf(desk, 1))).toBe("accepted");
    payAll(desk);
    expect(desk.book.multiples.totals().paid).toBe(4_000);
    expect(previewOf(desk, 1)).not.toHaveProperty("multiples");
    const corrected = { changed: 3, open: 1, paid: 0, takenBack: 4_000, bookResult: 4_090 };
    expect(previewOf(desk, 1, 0, 0).multiples).toEqual(corrected);
    expect(desk.book.previewResult("resettleGame", gameId(1), { winner: "opt2" })).toMatchObject({
      multiples: corrected,
    });
  });

  test("counts a builder once, and is the same before and after ticks have paid another result", () => {
    const desk = fundedDesk();
    builder(desk);
    place(desk, 100, [
      [1, 1],
      [4, 2],
    ]);
    desk.record(final(1, 0), { fixtureId: 2 });
    const before = previewOf(desk, 1, 3, 0);
    payAll(desk);
    expect(previewOf(desk, 1, 3, 0)).toEqual(before);
    finish(desk, 1, 3, 0);
    expect(before.multiples).toMatchObject({ changed: 1, paid: desk.book.multiples.totals().paid });
  });

  test("of several results counts a double on two of them, and leaves out refused facts", () => {
    const desk = fundedDesk();
    double(desk);
    const together = (...ids: number[]) =>
      atOnce(
        desk.book.steps.previewTogether(
          ids.map((fixtureId) => ({ fixtureId, facts: final(1, 0) })),
          NOW,
        ),
      );
    expect(together(1, 9)).toMatchObject({ open: 1, paid: 0 });
    expect(together(1, 2)).toMatchObject({ open: 0, paid: 4_000 });
    expect(together(3)).toBeUndefined();
  });

  test("of a withdrawal counts the legs on that runner", () => {
    const desk = fundedDesk(1);
    desk.accept("putFixture", race(4, [market("outright", [3, 4, 4, 5])]));
    for (const runner of [1, 1, 2])
      place(desk, 100, [
        [1, 1],
        [4, runner],
      ]);
    const legsOn = (outcome: string) =>
      desk.book.previewWithdrawal(
        command("withdrawOutcome", { gameId: 4, outcome, reason }) as CommandOf<"withdrawOutcome">,
      );
    expect(legsOn("opt1")).toMatchObject({ voided: 0, legs: 2 });
    expect(legsOn("opt3")).not.toHaveProperty("legs");
  });

  test("pauses in a large game", () => {
    const desk = fundedDesk();
    for (let count = 0; count < 256; count++) double(desk, 10);
    expect([...desk.book.steps.previewFacts(1, final(1, 0), NOW)]).toHaveLength(2);
    expect([...desk.book.steps.prepareExposure([gameId(1)])]).toHaveLength(2);
    expect([...desk.book.steps.prepareExposure([gameId(1)])]).toHaveLength(0);
  });

  test("that runs out of time says so, and its hash still gives the result", () => {
    const desk = fundedDesk();
    for (let count = 0; count < 128; count++) double(desk, 10);
    const { value } = desk.book.steps.previewFacts(1, final(1, 0), NOW, () => true).next();
    expect(value).toEqual({ ...previewOf(desk, 1), multiples: undefined, multiplesUncounted: true });
  });

  test("the sums of legs follow changes on an earlier page of multiples, also between two steps", async () => {
    const desk = fundedDesk();
    for (let count = 0; count < 4_100; count++) double(desk, 1);
    const steps = desk.book.steps.prepareExposure([gameId(1)]);
    for (let multipleId = 1; steps.next().done !== true; multipleId++) {
      desk.accept("voidMultiple", { multipleId, reason });
      double(desk, 2);
    }
    expect(desk.book.exposure(gameId(1))?.legs).toBe(4_100);
    desk.accept("voidMultiple", { multipleId: 4_095, reason });
    expect(desk.book.exposure(gameId(1))).toEqual((await restored(desk)).exposure(gameId(1)));
  });
});

describe.each([1, 513])("the hash of a preview with %i multiples", (count) => {
  const CHANGES: [string, (desk: Desk) => unknown][] = [
    ["a new multiple", (desk) => double(desk, 10)],
    ["a void multiple", (desk) => desk.accept("voidMultiple", { multipleId: count, reason })],
    ["another leg's result that no tick has paid", (desk) => desk.record(final(1, 0), { fixtureId: 2 })],
    ["another leg's correction", (desk) => finish(desk, 2, 0, 1)],
    ["another leg's void", (desk) => desk.accept("voidBets", { gameId: 4, from: START, reason })],
  ];

  test("covers the terms of each bet, and no result of another leg", async () => {
    const desk = fundedDesk();
    for (let made = 0; made < count; made++) double(desk, 10);
    const ownVoid = () => desk.accept("voidBets", { gameId: 1, from: START, reason });
    const changed = [...CHANGES, ["its own leg's void", ownVoid] as const].filter(([, change]) => {
      const before = previewOf(desk, 1).previewHash;
      change(desk);
      return previewOf(desk, 1).previewHash !== before;
    });
    expect(changed.map(([name]) => name)).toEqual([
      "a new multiple",
      "a void multiple",
      "its own leg's void",
    ]);
    const last = previewOf(desk, 1);
    expect(previewOf({ book: await restored(desk) }, 1)).toEqual(last);
    expect(answerWith(desk, last)).toBe("accepted");
  });

  test("at version 9, changes with everything that changes the payouts, and is the same on a restored replica", async () => {
    const desk = fundedDesk(undefined, deskWith(undefined, { version: 9 }));
    for (let made = 0; made < count; made++) double(desk, 10);
    for (const [name, change] of CHANGES) {
      const before = previewOf(desk, 1);
      change(desk);
      const { now } = desk;
      if (now === NOW) expect(answerWith(desk, before), name).toBe("preview_stale");
      expect(previewOf(desk, 1).previewHash, name).not.toBe(before.previewHash);
    }
    const last = previewOf(desk, 1);
    expect(previewOf({ book: await restored(desk) }, 1)).toEqual(last);
    expect(answerWith(desk, last)).toBe("accepted");
  });
});

describe("the hash of a preview", () => {
  test("outlasts a result elsewhere that changes no payout", () => {
    const desk = fundedDesk();
    place(desk, 100, [...HOMES, [7, 1]]);
    const preview = previewOf(desk, 1);
    finish(desk, 2, 1, 0);
    finish(desk, 3, 0, 1);
    expect(answerWith(desk, preview)).toBe("accepted");
  });

  test("of a correction changes at version 9 once that no longer opens a multiple again", () => {
    const desk = fundedDesk(undefined, deskWith(undefined, { version: 9 }));
    double(desk);
    finish(desk, 1, 0, 1);
    const preview = previewOf(desk, 1);
    finish(desk, 2, 0, 1);
    expect(answerWith(desk, preview)).toBe("preview_stale");
  });

  test("of one game covers its legs too, but not in a book of version 3", () => {
    const answers = [3, 4].map((version) => {
      const desk = fundedDesk(2, deskWith(undefined, { version }));
      const { previewHash } = desk.book.settlePreview(gameId(1), { winner: "opt1" }) as SettlePreviewView;
      double(desk);
      desk.accept("closeGame", { gameId: 1 });
      return desk.answer("settleGame", { gameId: 1, winner: "opt1", previewHash });
    });
    expect(answers).toEqual(["accepted", "preview_stale"]);
  });

  test("gives way to that of the singles at version 9, for results that were previewed together", () => {
    const desk = fundedDesk(0, deskWith(undefined, { version: 9 }));
    desk.accept("putFixture", numberedMatch(1, MARKETS, { inPlay: true, delayMs: 0 }));
    desk.accept("putFixture", numberedMatch(2));
    const asked = () => ({
      fixtureId: 1,
      facts: final(1, 0),
      previewHash: previewOf(desk, 1).previewHash,
      key: "k",
    });
    const singlesHashOf = (fields: ReturnType<typeof asked>) =>
      desk.book.singlesHashOf(command("recordFacts", fields) as CommandOf<"recordFacts">, NOW);
    expect(singlesHashOf(asked())).toBeUndefined();
    double(desk);
    const first = asked();
    const outdated = singlesHashOf(first)!;
    desk.place(1, 1, 100);
    expect(singlesHashOf(first)).toBeUndefined();
    const second = asked();
    const singlesHash = singlesHashOf(second)!;
    finish(desk, 2, 1, 0);
    const stale = { code: "preview_stale", previewHash: asked().previewHash };
    for (let count = 0; count < 2; count++)
      expect(desk.refusal("recordFacts", { ...first, key: "old", singlesHash: outdated })).toEqual(stale);
    expect(desk.accept("recordFacts", { ...second, singlesHash }).changed).toBe(true);
    expect(desk.apply(command("recordFacts", second))).toMatchObject({
      replayed: true,
      outcome: { status: "accepted" },
    });
  });
});
