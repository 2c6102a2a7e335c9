// Which knock-out matches are legs of one tie. Times are days.
import { expect, test } from "vitest";
import type { Listing, Match } from "../src/match.ts";
import { withShape } from "../src/shape/with-shape.ts";
import { withTies } from "../src/shape/with-ties.ts";
import type { Fixture } from "../src/sync/book.ts";

const DAY = 86_400_000;
const [HOME, AWAY] = [
  ["Ash", "Elm"],
  ["Elm", "Ash"],
] as const;

function row(participants: readonly string[], day: number, more: object = {}): Match {
  const start = { at: day * DAY, day: "2030-06-01", isExact: true, isWholeDay: false };
  return {
    place: "a row",
    competition: "Cup",
    stage: "cup",
    participants: [...participants],
    start,
    ...more,
  };
}

const listing = (matches: Match[], origin: Listing["origin"] = "sheet") => ({
  format: "",
  source: "",
  origin,
  matches,
  hasHalfTime: true,
  notes: [],
});
const placeOf = ({ stage, foundTie }: Match) => (foundTie ? `leg ${foundTie.leg}` : stage);
const OFF = { result: { state: "postponed" } };

test.each<[string, object, Match[], string]>([
  ["a later return match", {}, [row(AWAY, 14)], "leg 1"],
  ["an earlier one", {}, [row(AWAY, 0)], "leg 2"],
  ["one that is half a day away", {}, [row(AWAY, 7.5)], "cup"],
  ["one that is 60 days away", {}, [row(AWAY, 67)], "cup"],
  ["one of a league", {}, [row(AWAY, 14, { stage: "league" })], "cup"],
  ["one that is put off", {}, [row(AWAY, 0, OFF)], "series"],
  ["its own old date", {}, [row(HOME, 0, OFF)], "cup"],
  ["a second match at home", {}, [row(HOME, 14)], "series"],
  ["two further matches", {}, [row(AWAY, 14), row(AWAY, 21)], "series"],
  ["a return match in hockey", { sport: "iceHockey" }, [row(AWAY, 14)], "series"],
  ["the word series", { stageName: "series" }, [], "series"],
  ["a tie of its own", { stage: "league", tie: { ref: "t" } }, [], "series"],
  ["the label of a first leg", { round: "Semi-final, 1st leg" }, [], "leg 1"],
])("a match with %s", (_, more, others, place) => {
  const matches = [row(HOME, 7, more), ...others];
  expect(placeOf(withTies(listing(matches), []).matches[0]!)).toBe(place);
  expect(withTies(listing(matches, "own"), []).matches).toEqual(matches);
});

const tie = { ref: "t", leg: 1 };
const facts = { state: "final", score: [3, 1] };

test.each<[object, string, object]>([
  [{}, "series", {}],
  [{ stage: "league" }, "cup", {}],
  [{ state: "abandoned" }, "cup", {}],
  [{ round: "Final" }, "cup", {}],
  [{ startsAt: "1970-01-08" }, "cup", {}],
  [{ tie, stage: "league", round: "Final" }, "leg 2", {}],
  [{ tie, facts }, "leg 2", { lead: -2 }],
  [{ tie, facts: { ...facts, state: "halfTime" } }, "leg 2", {}],
  [{ tie, facts: { state: "final" } }, "leg 2", {}],
  [{ tie: { ...tie, leg: 2 }, facts }, "leg 1", {}],
  [{ tie: { ...tie, bestOf: 3 }, facts }, "series", {}],
  [{ stage: "knockOut", model: {} }, "series", { mistakenLeg: "first" }],
  [{ stage: "knockOut", model: {}, tie }, "leg 2", {}],
  [{ stage: "knockOut" }, "series", {}],
  [{ model: {} }, "series", {}],
])("after the book's reverse fixture %j, a match is: %s %j", (more, place, found) => {
  const first = {
    ref: "first",
    competition: "Cup",
    stage: "cup",
    participants: AWAY,
    startsAt: "1970-01-01",
    ...more,
  };
  const match = withTies(listing([row(HOME, 7)]), [first as unknown as Fixture]).matches[0]!;
  expect([placeOf(match), { lead: match.lead, mistakenLeg: match.mistakenLeg }]).toEqual([place, found]);
});

test.each<[object, object]>([
  [{ stageName: "series" }, { stage: "series" }],
  [{ stageName: "knockOut" }, { stage: "knockOut" }],
  [{ stageName: "Semi-final" }, { stage: "cup" }],
  [
    { stageName: "league", group: "Group A" },
    { stage: "league", group: "A" },
  ],
  [{ round: "Group A" }, {}],
  [{ stageName: "series", participants: ["Ash", "Elm", "Oak"] }, {}],
])("in the book's own format, %j means %j", (more, meant) => {
  const { stage, group } = withShape(listing([row(HOME, 7, { stage: undefined, ...more })], "own"), 0)
    .matches[0]!;
  expect({ stage, group }).toEqual(meant);
});
