// @module-tag feature
// What facts do after other facts, of the same match or of its tie.

import { describe, expect, test } from "vitest";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { clubDesk } from "../club/club-desk.ts";
import { DAY, HOUR, START } from "../fixtures.ts";
import { numberedMatch } from "../multiples/multiples-desk.ts";
import { atVersion, refused, told } from "../rules/edges.ts";
import {
  type Desk,
  deskWith,
  FIRST_HALF,
  KICK_OFF,
  market,
  match,
  race,
  reason,
  RESULT,
  TOTAL,
} from "./desk.ts";
import { firstHalf } from "./live-desk.ts";

const QUALIFY = market("winner", [1.9, 1.9]);
const HALF_TIME = { state: "halfTime", halfTime: [1, 0] } as const;
const POSTPONED = { state: "postponed" } as const;
const ABANDONED = { state: "abandoned" } as const;

const final = (home: number, away: number) =>
  ({ state: "final", score: [home, away], partial: true }) as const;
const grades = (desk: Desk, game = 1) => desk.game(game).grades?.join();

test("the book changes with a result, and the house's statement calls its correction an adjustment", () => {
  const desk = deskWith(match([RESULT]));
  desk.place(1, 1, 100);
  desk.tick(KICK_OFF);
  expect(told(desk, "recordFacts", { fixtureId: 1, facts: HALF_TIME })).not.toContain("bookChanged");
  expect(desk.record(HALF_TIME).markets).toMatchObject([{ change: "same" }]);
  expect(told(desk, "recordFacts", { fixtureId: 1, facts: final(1, 0) })).toEqual(
    expect.arrayContaining(["bookChanged", "fixtureChanged"]),
  );
  desk.record(final(1, 1), { reason });
  expect(desk.book.houseStatement().items.slice(0, 2)).toMatchObject([
    { cause: "adjustment", amount: 200 },
    { cause: "result" },
  ]);
  expect(refused(desk, "recordFacts", { fixtureId: 1, facts: POSTPONED })).toEqual({
    code: "wrong_status",
    state: "final",
  });
});

test.each([
  [2, undefined],
  [3, [1, 0]],
] as const)("an abandoned match of version %i keeps the half-time score %j", (version, halfTime) => {
  const desk = deskWith(match([]), atVersion(version));
  desk.record(HALF_TIME);
  desk.record({ ...ABANDONED, score: [1, 0] }, { reason });
  expect(desk.book.fixture(1)?.facts?.halfTime).toEqual(halfTime);
});

test.each([
  [3, "system", [POSTPONED, ABANDONED], "accepted"],
  [2, "system", [POSTPONED, ABANDONED], "wrong_status"],
  [3, "admin", [POSTPONED, ABANDONED], "wrong_status"],
  [3, "system", [ABANDONED], "wrong_status"],
  [3, "system", [POSTPONED, { state: "final", score: [1, 0] }], "wrong_status"],
] as const)(
  "only a lapsed postponement frees its ref: version %i, %s, %j",
  (version, actor, steps, answer) => {
    const desk = deskWith(match([]), atVersion(version));
    for (const facts of steps) desk.record(facts, { actor });
    expect(desk.answer("putFixture", match([], { startsAt: KICK_OFF + DAY }))).toBe(answer);
  },
);

describe("a score alone", () => {
  test("settles no market that an abandonment has voided in version 5", () => {
    const desk = deskWith(match([TOTAL, FIRST_HALF]), { version: 5 });
    desk.record({ ...ABANDONED, score: [1, 0] });
    desk.record({ ...ABANDONED, score: [3, 0] }, { reason });
    expect(grades(desk)).toBe("void,void");
    desk.record(final(0, 0), { reason });
    expect([grades(desk), grades(desk, 2)]).toEqual(["lost,won", "void,void,void"]);
  });

  test("corrects no winner in cricket", () => {
    const desk = deskWith(match([RESULT], { sport: "cricket" }));
    desk.record({ ...final(3, 2), winner: 2 });
    expect(refused(desk, "recordFacts", { fixtureId: 1, facts: final(4, 2), reason })).toMatchObject({
      path: "facts.winner",
    });
  });
});

test("a tennis player who has won with fewer games needs the sets, and the refusal says so", () => {
  const facts = { state: "final", score: [16, 14], winner: 2 } as const;
  const desk = deskWith(match([QUALIFY], { sport: "tennis" }));
  const refusalAt = (at: Desk, more = {}) =>
    refused(at, "recordFacts", { fixtureId: 1, facts: { ...facts, ...more } });
  const impossible = { message: expect.stringContaining("cannot have won") };
  expect(refusalAt(desk)).toMatchObject({
    message: "Side 2 has won fewer games, at 16-14. Give the sets too.",
  });
  expect(refusalAt(desk, { sets: [2, 1] })).toMatchObject(impossible);
  expect(refusalAt(deskWith(match([QUALIFY])))).toMatchObject(impossible);
  desk.record({ ...facts, sets: [1, 2] });
  expect(grades(desk)).toBe("lost,won");
});

test("a correction must fill the places that were paid, also in a race with a non-runner", () => {
  const desk = deskWith(race(4, [market("outright", [1.5, 2, 2, 2.2], 2)]));
  desk.accept("withdrawRunner", { fixtureId: 1, participant: 4, reason });
  desk.record({ state: "final", order: [[1], [2]] });
  const facts = { state: "final", order: [[3]], partial: true };
  expect(refused(desk, "recordFacts", { fixtureId: 1, facts, reason })).toMatchObject({
    path: "facts.order",
  });
});

describe("a market on a tie", () => {
  const leg = (number: number, startsAt = KICK_OFF) =>
    match([QUALIFY], { ref: `leg-${number}`, startsAt, tie: { ref: "semi", leg: number } });

  function twoLegs<Made extends Desk>(desk: Made, secondAt?: number): Made {
    for (const each of [leg(1), leg(2, secondAt)]) desk.accept("putFixture", each);
    return desk;
  }

  test("is void if its match is abandoned, and the book knows no other leg", () => {
    const desk = deskWith(match([QUALIFY], { stage: "series" }));
    desk.record(ABANDONED);
    expect(grades(desk)).toBe("void,void");
  });

  test("follows the winner that is named for its abandoned match, whatever the other leg says later", () => {
    const desk = twoLegs(deskWith());
    desk.record(ABANDONED, { fixtureId: 2 });
    expect(grades(desk, 2)).toBe("void,void");
    desk.record({ ...ABANDONED, winner: 1 }, { fixtureId: 2, reason });
    expect(grades(desk, 2)).toBe("won,lost");
    desk.record(final(0, 1));
    expect(grades(desk, 2)).toBe("won,lost");
  });

  test("is left alone when another leg is postponed", () => {
    const desk = twoLegs(deskWith(), KICK_OFF + DAY);
    const { version } = desk.game(1);
    desk.accept("recordFacts", { fixtureId: 2, facts: POSTPONED });
    expect(desk.game(1)).toMatchObject({ status: "open", version });
  });

  test.each([POSTPONED, HALF_TIME])(
    "waits no longer than 72 hours for its winner, though a leg reports %j",
    (facts) => {
      const desk = deskWith(match([QUALIFY], { tie: { ref: "semi" } }));
      desk.accept("putFixture", { ...leg(1, KICK_OFF + 71 * HOUR), markets: [] });
      desk.record(final(1, 1));
      desk.now += 71 * HOUR;
      desk.record(facts, { fixtureId: 2 });
      desk.tick(desk.now + HOUR);
      expect(grades(desk)).toBe("void,void");
    },
  );

  test("stays in the archive for a repeat of another leg's result, but must be recalled to correct its result or start", () => {
    const desk = twoLegs(new ArchivingDesk());
    desk.policy = { rows: 2 };
    for (const fixtureId of [1, 2]) desk.record(final(1, 0), { fixtureId });
    for (let count = 0; count < 8; count++) desk.accept("deposit", { actor: "bob", amount: 1 });
    desk.age(35);
    expect(desk.record(final(1, 0)).markets).toMatchObject([{ gameId: 1 }]);
    // This desk recalls only a match's own markets.
    expect(desk.answer("recordFacts", { fixtureId: 1, facts: final(0, 3), reason })).toBe("archived");
    expect(desk.answer("recordStart", { fixtureId: 1, startsAt: START })).toBe("archived");
  });
});

test("a feed's correction stays open although it names another start", () => {
  const desk = deskWith(match([]));
  desk.record(final(1, 0));
  const facts = { ...final(2, 0), startsAt: START };
  const proposals = [{ kind: "correction", fixtureId: 1, facts, reason, since: START }];
  desk.accept("reportFeed", { name: "one", report: { waiting: [], proposals } });
  expect(desk.book.feeds()[0]?.proposals).toHaveLength(1);
});

test.each<[string, (desk: Desk) => unknown]>([
  ["new facts", (desk) => desk.record(HALF_TIME)],
  [
    "a start at its own time",
    (desk) => desk.accept("putFixture", numberedMatch(1, [], { startsAt: desk.now })),
  ],
])("a proposed result needs an account, and ends with %s", (_, change) => {
  const desk = clubDesk();
  const proposal = { actor: "dan", fixtureId: 1, facts: final(1, 0) };
  desk.tick(KICK_OFF + DAY);
  expect(refused(desk, "proposeResult", proposal)).toMatchObject({ path: "actor" });
  desk.accept("openAccount", { actor: "dan" });
  desk.accept("proposeResult", proposal);
  change(desk);
  desk.tick(desk.now + DAY);
  expect(desk.accept("proposeResult", proposal).changed).toBe(true);
});

test("a match in play cannot be postponed, and a repeat of that refusal names its phase too", () => {
  const desk = deskWith(match([RESULT], { inPlay: true }));
  desk.kickOff();
  desk.accept("setLive", firstHalf([0, 0]));
  const command = { fixtureId: 1, facts: POSTPONED, key: "postpone" };
  for (let time = 0; time < 2; time++)
    expect(desk.refusal("recordFacts", command)).toMatchObject({ code: "wrong_status", phase: "firstHalf" });
});
