// @module-tag long
// No bet can win without being able to lose, whichever facts never come. A new type of market is tested without a line here.

import { expect, test } from "vitest";
import {
  type Facts,
  gradeMarket,
  type MarketKind,
  type Score,
  type Sport,
  unixMillis,
} from "../../src/index.ts";
import { gradeOfLeg } from "../../src/features/due/lines.ts";
import type { Grade } from "../../src/kernel/settlement/grade.ts";
import { kindFault } from "../../src/markets/market-kind.ts";
import { PERIODS } from "../../src/kernel/games/market-kind.ts";
import { outcomeNames } from "../../src/markets/market-names.ts";
import { MARKET_TYPES } from "../../src/kernel/games/market-kind.ts";
import { MARKETS } from "../../src/markets/market-types.ts";
import { command, Desk, deskWith, FIRST_HALF, KICK_OFF, match, reason, RESULT, TOTAL } from "./desk.ts";

const FIELDS = ["score", "halfTime", "scoreAfterOvertime", "sets", "winner", "order"] as const;
/** An abandoned match lacks its end. Its scores are those at which play was broken off. */
type Ended = "final" | "abandoned";
const SIDES = ["Home", "Away"];
const GOALS = [0, 1, 2];

/** Everything that a source could say of each way in which a match ends. */
const ENDINGS: Facts[] = GOALS.flatMap((home) =>
  GOALS.flatMap((away) => {
    const score: Score = [home, away];
    const halves: Score[] = [[0, 0], [home, 0], [0, away], score];
    const winners = home === away ? [1, 2] : [home > away ? 1 : 2];
    return [...new Map(halves.map((half) => [half.join(), half])).values()].flatMap((halfTime) =>
      winners.map((winner): Facts => {
        const sets: Score = winner === 1 ? [2, home % 2] : [away % 2, 2];
        const scoreAfterOvertime: Score = home === away ? [home + 2 - winner, away + winner - 1] : score;
        return {
          state: "final",
          score,
          halfTime,
          scoreAfterOvertime,
          sets,
          winner,
          order: [[winner], [3 - winner]],
        };
      }),
    );
  }),
);

const hasUsualLine = (type: MarketKind["type"]): boolean => !kindFault({ type }, 2);

const KINDS: MarketKind[] = MARKET_TYPES.flatMap((type) =>
  [undefined, ...PERIODS].flatMap((period) =>
    [undefined, -4, 2, 4, 5]
      .map((line): MarketKind => ({ type, ...(line && { line }), ...(period && { period }) }))
      .filter((kind) => !kindFault(kind, 2) && (kind.line === undefined || !hasUsualLine(type)))
      .slice(0, 3),
  ),
);

/**
 * By market and ending: whether the stakes go back by the bet's own terms. Facts without a score after overtime say that
 * none was played, so the push of a market `withOvertime` may be at either score.
 */
const IS_PUSH = KINDS.map((kind) =>
  ENDINGS.map((ending) =>
    [ending, { ...ending, scoreAfterOvertime: ending.score! }].some(
      (facts) => gradeMarket(kind, facts, outcomeNames(kind, SIDES).length)?.[0] === "void",
    ),
  ),
);

/** The grades of each market after each ending, if these fields never come. A market that waits ends void. */
function gradesWithout(
  desk: Desk,
  missing: readonly string[],
  state: Ended,
): (readonly Grade[] | undefined)[][] {
  const gradesAfter = (ending: Facts, fixtureId: number) => {
    const known = Object.entries(ending).filter(([field]) => !missing.includes(field));
    const facts = { ...(Object.fromEntries(known) as unknown as Facts), state, partial: state === "final" };
    const preview = desk.book.previewFacts(fixtureId, facts, unixMillis(KICK_OFF));
    return "code" in preview ? [undefined] : preview.markets.map(({ grades }) => grades);
  };
  return ENDINGS.map((ending) =>
    KINDS.flatMap((_, at) => (at % 20 === 0 ? gradesAfter(ending, 1 + at / 20) : [])),
  );
}

function deskOf(sport: Sport, version: number): Desk {
  const desk = new Desk({ version });
  for (let at = 0; at < KINDS.length; at += 20) {
    const markets = KINDS.slice(at, at + 20).map((kind) => ({
      ...kind,
      pricing: { margin: 1_000, odds: outcomeNames(kind, SIDES).map(() => 11_000) },
    }));
    desk.accept("putFixture", match(markets, { ref: `match-${at}`, sport }));
  }
  return desk;
}

function raise({ book, now }: Desk): void {
  book.apply(command("expire", { actor: "system" }), { index: book.index + 1, at: now, version: 5 } as never);
}

/** The markets and builders that some endings void and others grade, although they would grade all with all facts. */
function unevenIn(desk: Desk, missing: readonly string[], state: Ended = "final"): string[] {
  const all = gradesWithout(desk, missing, state);
  const singles = KINDS.filter((kind, at) => {
    const ends = ENDINGS.flatMap((ending, row) =>
      IS_PUSH[at]![row] ? [] : { winner: ending.winner, grade: all[row]![at]?.[0] ?? "void" },
    );
    const voided = ends.filter(({ grade }) => grade === "void");
    if (voided.length === 0 || voided.length === ends.length) return false;
    if (MARKETS[kind.type].gradedBy !== "winner") return true;
    // Level scores leave the winner open. That must hit the wins of both sides alike, and both must still be able to lose.
    const isEven = 2 * voided.filter(({ winner }) => winner === 1).length === voided.length;
    return !isEven || !["won", "lost"].every((fate) => ends.some(({ grade }) => grade === fate));
  });
  const picks = KINDS.flatMap((kind, at) =>
    MARKETS[kind.type].inBuilders === "always" && (kind.period ?? "firstHalf") === "firstHalf" ? [at] : [],
  );
  const builders = picks.flatMap((one) => picks.filter((other) => other > one).map((other) => [one, other]));
  const uneven = builders.filter((pair) => {
    const fates = all.map((grades) => {
      const legPicks = pair.map((game) => ({
        game,
        position: 0,
        grade: grades[game]?.[0] ?? "void",
        deduction: 0,
      }));
      return gradeOfLeg({ odds: 20_000, picks: legPicks });
    });
    return fates.includes("void") && fates.some((fate) => fate !== "void");
  });
  return [...singles, ...uneven.map((pair) => pair.map((at) => KINDS[at]))].map((each) =>
    JSON.stringify(each),
  );
}

test.each(["football", "basketball", "tennis"] as const)(
  "in %s, no missing facts void a market for one side only",
  (sport) => {
    const desk = deskOf(sport, 5);
    for (let set = 0; set < 2 ** FIELDS.length; set++) {
      const missing = FIELDS.filter((_, at) => (set >> at) & 1);
      // The book refuses a score after overtime without the score, and a result that says nothing.
      const isRefused =
        missing.includes("score") &&
        (!missing.includes("scoreAfterOvertime") ||
          ["sets", "winner", "order"].every((field) => missing.some((each) => each === field)));
      if (!isRefused) expect({ missing, uneven: unevenIn(desk, missing) }).toEqual({ missing, uneven: [] });
    }
  },
);

test("an abandoned match voids no market for one side only, whatever is known of it", () => {
  const desk = deskOf("football", 5);
  const fields = FIELDS.filter((field) => field !== "order");
  for (let set = 0; set < 2 ** fields.length; set++) {
    const missing = ["order", ...fields.filter((_, at) => (set >> at) & 1)];
    // The book refuses the score of a half or of overtime without the score.
    if (
      missing.includes("score") &&
      !(missing.includes("halfTime") && missing.includes("scoreAfterOvertime"))
    )
      continue;
    expect({ missing, uneven: unevenIn(desk, missing, "abandoned") }).toEqual({ missing, uneven: [] });
  }
});

test("an abandoned match keeps its first half, and voids a total whose line is passed", () => {
  const abandoned = { state: "abandoned", score: [3, 0], halfTime: [1, 0] } as const;
  const [fresh, corrected, raised] = [5, 5, 4].map((version) =>
    deskWith(match([TOTAL, FIRST_HALF]), { version }),
  ) as [Desk, Desk, Desk];
  const grades = (desk: Desk): string[] => [1, 2].map((id) => String(desk.game(id).grades));
  corrected.record({ ...abandoned, state: "final" });
  for (const desk of [fresh, corrected, raised]) desk.record(abandoned, { reason });
  for (const desk of [fresh, corrected]) expect(grades(desk)).toEqual(["void,void", "won,lost,lost"]);
  // What version 4 has settled stands through a correction that does not concern it.
  raise(raised);
  raised.record({ ...abandoned, halfTime: [0, 0] }, { reason });
  expect(grades(raised)).toEqual(["won,lost", "lost,won,lost"]);
});

test("the search finds such singles and builders in a book of version 4", () => {
  const uneven = unevenIn(deskOf("football", 4), ["halfTime"]);
  expect(uneven).toContain('{"type":"bothScore","period":"firstHalf"}');
  expect(uneven).toContain('[{"type":"1x2"},{"type":"1x2","period":"firstHalf"}]');
  expect(unevenIn(deskOf("football", 4), ["order"], "abandoned")).toEqual(
    expect.arrayContaining(['{"type":"bothScore"}', '{"type":"total","line":2}']),
  );
});

test("what version 4 settled by a final score alone stands, and its correction needs the half-time score", () => {
  const desk = deskWith(match([RESULT, FIRST_HALF]), { version: 4 });
  desk.record({ state: "final", score: [0, 0], partial: true });
  raise(desk);
  const facts = { state: "final", score: [1, 0], partial: true } as const;
  expect(desk.refusal("recordFacts", { fixtureId: 1, facts, reason })).toMatchObject({
    path: "facts.halfTime",
  });
  expect(desk.game(2).grades).toEqual(["lost", "won", "lost"]);
});
