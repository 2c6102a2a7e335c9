// Why a row waits for a person, and what they can do. docs/guides/teams.md lists the codes.
import type { Match } from "../match.ts";
import type { Fixture } from "../sync/book.ts";
import { nameOf, refusal, type Remark, timeInWords } from "../sync/preview.ts";

export const DOUBTS = {
  otherNames: ({ participants }: Match, fixture: Fixture): Remark =>
    refusal("names_differ", namesInWords(participants, fixture)),
  swapped: ({ participants }: Match, fixture: Fixture): Remark =>
    refusal("sides_swapped", `the sides are swapped: ${namesInWords(participants, fixture)}`),
  unknownCompetition: ({ competition }: Match, fixture: Fixture): Remark =>
    refusal(
      "competition_unknown",
      `the book does not know ${competition}, and has ${fixture.name} on that day in ${fixture.competition}. Say whether these are one competition`,
    ),
  whichCompetition: (fixtures: readonly Fixture[]): Remark =>
    refusal(
      "ambiguous",
      `these sides meet on that day in ${fixtures.map(({ competition }) => competition).join(" and in ")}. Name the competition`,
    ),
  whichToJoin: (competitions: readonly string[]): Remark =>
    refusal(
      "ambiguous",
      `it names no competition, and the book has the other rows in ${competitions.join(" and in ")}. Add a column for the competition`,
    ),
  maybeOf: (competitions: readonly string[]): Remark =>
    refusal(
      "ambiguous",
      `it names no competition, and may belong to ${competitions.join(" or to ")}. Fill in its competition`,
    ),
  whichOfId: (fixtures: readonly Fixture[]): Remark =>
    refusal(
      "ambiguous",
      `this id belongs to ${fixtures.map(({ name }) => name).join(" and to ")}. Add the sides`,
    ),
  secondMatch: (fixture: Fixture): Remark =>
    refusal(
      "ambiguous",
      `the book has these sides at ${timeInWords(fixture.startsAt)}, as ${fixture.ref}. This may be a second match, or a new start`,
    ),
  played: (fixture: Fixture): Remark =>
    refusal(
      "played",
      `it is listed as still to come, but ${fixture.ref} began at ${timeInWords(fixture.startsAt)}. It does not open again`,
    ),
  listedTwice: (other: Match): Remark =>
    refusal("listed_twice", `${other.place} has the same sides and start, or nearly`),
  secondId: (other: Match): Remark => ({ code: "second_id", text: `it is ${other.place} under another id` }),
};

function namesInWords(participants: readonly string[], fixture: Fixture): string {
  return `the source has ${nameOf({ participants })}, and the book ${nameOf({ participants: fixture.participants })}`;
}
