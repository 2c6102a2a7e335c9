// @module-tag feature
// The lines and the final scores that a sport rules out, and matches that end early.

import { describe, expect, test } from "vitest";
import { type Facts, unixMillis } from "../../src/index.ts";
import {
  command,
  type Desk,
  deskWith,
  KICK_OFF,
  market,
  match,
  reason,
  RESULT,
  TOTAL,
} from "../contract/desk.ts";
import { entryAfter } from "../freezes/played-log.ts";
import { raise } from "../support/raise.ts";

const evens = (type: string, line?: number, period?: string) => ({
  ...market(type, [1.9, 1.9], line),
  ...(period && { period }),
});
const WINNER = evens("winner");
const gradesIn = (desk: Desk) => desk.book.fixture(1)!.gameIds.map((id) => desk.game(id).grades?.join(" "));
const previewOf = ({ book }: Desk, facts: object) =>
  book.previewFacts(1, facts as Facts, unixMillis(KICK_OFF));

describe("a line at which one side cannot lose", () => {
  test.each([
    ["volleyball", "total", undefined, [2.25, 4.75], [2, 5, 180.5]],
    ["volleyball", "handicap", undefined, [-2.75, 2.75], [-3, 3, 7.5]],
    ["tennis", "total", "sets", [2.5, 4.5], [1.5, 22.5]],
    ["tennis", "total", undefined, [6.5, 45.5], [2.5, 150.5]],
    ["esports", "total", undefined, [2.5], [26.5]],
  ])("is refused in %s for %s (%s)", (sport, type, period, offered, refused) => {
    const refusalOf = (line: number) =>
      deskWith().refusal("putFixture", match([evens(type, line, period)], { sport }));
    for (const line of offered) expect(refusalOf(line)).toBeUndefined();
    for (const line of refused) expect(refusalOf(line)).toMatchObject({ path: "markets.0.line" });
  });

  test.each(["a raise", "a change of sport"])("closes at %s, and its bets become void", (cause) => {
    const row = match([WINNER, evens("total", 180.5)], { sport: "volleyball" });
    const desk = cause === "a raise" ? deskWith(row, { version: 5 }) : deskWith({ ...row, sport: "other" });
    desk.place(2, 2, 100);
    if (cause === "a raise") raise(desk);
    else desk.accept("putFixture", row);
    expect(desk.statuses()).toEqual(["open", "closed"]);
    desk.record({ state: "final", score: [3, 2] });
    expect(gradesIn(desk)).toEqual(["won lost", "void void"]);
  });
});

describe("a score that the sport does not allow", () => {
  const LEVEL = { state: "final", score: [2, 2] } as const;

  test.each([
    ["volleyball", WINNER, { score: [2, 2] }, "score"],
    ["volleyball", evens("total", 3.5), { score: [1, 0], winner: 1 }, "score"],
    ["basketball", evens("total", 210.5, "withOvertime"), { score: [100, 100] }, "score"],
    ["tennis", WINNER, { sets: [6, 4] }, "sets"],
    ["tennis", evens("total", 22.5), { score: [2, 0] }, "score"],
  ] as const)("waits in %s until a person confirms it (case %#)", (sport, offered, scores, lacks) => {
    const desk = deskWith(match([offered], { sport }));
    const facts = { state: "final", ...scores };
    const waiting = [{ gameId: 1, lacks, unconfirmed: true }];
    expect(previewOf(desk, facts)).toMatchObject({ markets: waiting });
    desk.record(facts);
    expect(desk.book.fixture(1)?.lacking).toEqual(waiting);
    const confirmed = { ...facts, confirmed: true };
    expect(desk.refusal("recordFacts", { fixtureId: 1, facts: confirmed, byKey: true })).toMatchObject({
      path: "facts.confirmed",
    });
    expect(desk.record(confirmed).markets).toMatchObject([{ change: "settled" }]);
    expect(desk.record(facts, { byKey: true }).changed).toBe(false);
  });

  test("does not hold up a named winner, or regular time before an overtime", () => {
    const desk = deskWith(match([WINNER, RESULT], { sport: "basketball" }));
    desk.record({ state: "final", score: [100, 100], winner: 2 });
    expect(gradesIn(desk)).toEqual(["lost won", "lost won lost"]);
  });

  test("corrects no settled market unless it is confirmed itself", () => {
    const desk = deskWith(match([WINNER], { sport: "volleyball" }));
    desk.record({ state: "final", score: [5, 0], confirmed: true });
    expect(desk.refusal("recordFacts", { fixtureId: 1, facts: LEVEL, reason })).toMatchObject({
      path: "facts.confirmed",
    });
    desk.record({ ...LEVEL, confirmed: true }, { reason });
    expect(gradesIn(desk)).toEqual(["void void"]);
  });
});

describe("a shortened cricket match", () => {
  const RAIN = { state: "final", score: [160, 90], winner: 2 } as const;

  test("has its winner and the totals that were passed, and voids the other markets on runs", () => {
    const markets = [WINNER, RESULT, evens("total", 249.5), evens("total", 250.5), evens("handicap", -9.5)];
    const desk = deskWith(match(markets, { sport: "cricket" }));
    desk.record({ ...RAIN, shortened: true });
    expect(gradesIn(desk)).toEqual(["lost won", "lost lost won", "won lost", "void void", "void void"]);
    expect(desk.record(RAIN).changed).toBe(false);
    desk.record({ ...RAIN, shortened: false }, { reason });
    expect(gradesIn(desk).slice(3)).toEqual(["lost won", "won lost"]);
  });

  test.each([
    ["rugby", "final"],
    ["cricket", "abandoned"],
  ])("cannot be one of %s with the state %s", (sport, state) => {
    const facts = { state, winner: 2, shortened: true };
    expect(previewOf(deskWith(match([WINNER], { sport })), facts)).toMatchObject({ path: "facts.shortened" });
  });
});

describe("a match that is abandoned at 3-1", () => {
  const FACTS = { state: "abandoned", score: [3, 1] } as const;

  test("has a preview in version 5 that names the decided markets, and they stand after the raise", () => {
    const desk = deskWith(match([RESULT, TOTAL]), { version: 5 });
    expect(previewOf(desk, FACTS)).toMatchObject({ voidUntilRaised: [2] });
    raise(desk);
    expect(previewOf(desk, FACTS)).not.toHaveProperty("voidUntilRaised");
    desk.record(FACTS);
    expect(gradesIn(desk)).toEqual(["void void void", "won lost"]);
  });

  test("keeps what version 5 has voided, when its score is corrected after the raise", () => {
    const desk = deskWith(match([TOTAL]), { version: 5 });
    desk.record(FACTS);
    raise(desk);
    desk.record({ ...FACTS, score: [3, 2] }, { reason });
    expect(gradesIn(desk)).toEqual(["void void"]);
  });
});

test.each([3, 6])("a book of version %i refuses an unknown state from plain JavaScript", (version) => {
  for (const more of [{}, { score: [1, 0] as const }]) {
    const { book } = deskWith(match([RESULT]), { version });
    const sent = command("recordFacts", { fixtureId: 1, facts: { state: "finished", ...more } });
    expect(book.apply(sent, { ...entryAfter(book, KICK_OFF), version }).outcome).toMatchObject({
      rejection: { code: "invalid_request" },
    });
  }
});
