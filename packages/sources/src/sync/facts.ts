// A source's result as the facts of one fixture, or the reason why it cannot be those.
import { SPORT } from "@quorumbook/betting-core/internal";
import type { Commands, Facts } from "@quorumbook/client";
import { winnerOf } from "../formats/json.ts";
import type { Match, Result } from "../match.ts";
import { resultInSport } from "../sports/in-sport.ts";
import { namesKnockOut } from "../text/knock-outs.ts";
import { nameKey } from "../text/names.ts";
import { isSameDay } from "../pairing/evidence.ts";
import { ask, type Fixture, isOver, wireTime } from "./book.ts";
import { refusal, type Remark, resultInWords } from "./preview.ts";
import { cardNumbersOf } from "./card-numbers.ts";

export interface FactsOptions {
  /** A person vouches that scores which may count extra time do not. */
  readonly regularTime?: boolean | undefined;
}

/** The facts, and what they say in words. Runners appear by name, so that a wrong number shows. */
export async function factsOf(
  commands: Commands,
  match: Match,
  written: Result,
  fixture: Fixture,
  { regularTime = false }: FactsOptions = {},
): Promise<{ facts: Facts; words: string } | Remark> {
  const result = resultInSport(withRain(written, fixture), fixture);
  if ("code" in result) return result;
  const shootOut = shootOutDoubt(match, result, fixture);
  if (shootOut !== undefined) return shootOut;
  const counts = countsOf(match, result, fixture, regularTime);
  if (result.state === "final" && counts === "perhapsExtraTime") {
    const score = result.score?.join("-");
    const regular = (fixture.sport ?? "football") === "football" ? "90 minutes" : "regular time";
    const columns = match.place.startsWith("row")
      ? `. Write the score after ${regular} as the result, the one after extra time in a column Overtime, and who won in a column Winner`
      : "";
    return refusal(
      "extra_time",
      `the source does not say whether ${score} counts extra time; markets count ${regular}${columns}`,
    );
  }
  const isOvertimeOnly = result.state === "final" && counts === "overtime";
  if (isOvertimeOnly) {
    const { games } = await ask(() => commands.fixture(fixture.id));
    const regular = games.find(({ type, period }) => type !== "winner" && period !== "withOvertime");
    if (regular !== undefined) {
      return refusal(
        "extra_time",
        `the source has only the score after overtime, which does not decide "${regular.question}"`,
      );
    }
  }
  const unknown = result.order?.flat().find((runner) => positionOf(runner, fixture) === 0);
  if (unknown !== undefined)
    return refusal("unknown_runner", `no participant has the number or name "${unknown}"`);
  const order = result.order?.map((tied) => tied.map((runner) => positionOf(runner, fixture)));
  const names = order?.map((tied) => tied.map((position) => fixture.participants[position - 1] ?? ""));
  const facts = {
    ...result,
    order,
    winner: winnerFor(match, result, fixture),
    ...(result.state === "final" && { partial: true }),
    ...(result.state === "postponed" && { startsAt: postponedStart(match, fixture) }),
  };
  return {
    facts: JSON.parse(JSON.stringify(facts)) as Facts,
    words: resultInWords({ ...result, order: names }, fixture.participants),
  };
}

/** A file's note on rain is no reason to correct a result that the book has already. */
function withRain({ byRainRule, ...result }: Result, { sport, state }: Fixture): Result {
  const isNews = result.state === "final" && state !== "final";
  return byRainRule && sport === "cricket" && isNews ? { ...result, shortened: true } : result;
}

/** Only a second leg can have a shoot-out after a match that one side has won. */
function shootOutDoubt({ shootOutWinner }: Match, result: Result, fixture: Fixture): Remark | undefined {
  const last = result.scoreAfterOvertime ?? result.score;
  const isSecondLeg = fixture.tie?.leg === 2 && fixture.tie.bestOf === undefined;
  if (shootOutWinner === undefined || result.state !== "final" || winnerOf(last) === undefined || isSecondLeg)
    return undefined;
  const text = `the source has ${last?.join("-")}, and a shoot-out that ${fixture.participants[shootOutWinner - 1]} won. It may be a second leg, but the book has no first`;
  // A person has decided it by now.
  return isOver(fixture) ? { code: "settled", text } : refusal("contradiction", text);
}

/** In a second leg of football, the book's `winner` is the side that goes through. */
export function winnerFor(
  match: Match,
  result: Result,
  { tie, stage, sport = "football" }: Fixture,
): Result["winner"] {
  const { state, winner, score, scoreAfterOvertime = score } = result;
  if (state !== "final" || sport !== "football" || tie?.leg !== 2 || tie.bestOf !== undefined) return winner;
  // A sheet that knows no ties may name the winner of each match, who can still lose the shoot-out.
  const isOfMatch = stage === "series" && match.tie === undefined && winner === winnerOf(scoreAfterOvertime);
  return match.shootOutWinner ?? (isOfMatch ? undefined : winner);
}

/** Outside football, a score that may count overtime still tells who won, and often no market asks more. */
function countsOf(
  match: Match,
  { score, winner }: Result,
  fixture: Fixture,
  isVouched: boolean,
): Match["counts"] {
  const { sport = "football" } = fixture;
  const form = SPORT[sport].score;
  if (match.counts === "overtime") return match.counts;
  if (isVouched || form.decidedBy !== "score" || form.counts === "sets" || form.counts === "maps")
    return undefined;
  const counts = match.counts === "unsaid" ? countsIn(fixture) : match.counts;
  const hasWinner = winner !== undefined || score?.[0] !== score?.[1];
  return counts === "perhapsExtraTime" && sport !== "football" && hasWinner ? "overtime" : counts;
}

/** What a bare score of this fixture may count. A league match of football has no extra time. */
function countsIn({ sport, competition, round, tie, stage = "league" }: Fixture): Match["counts"] {
  if (tie !== undefined || stage !== "league" || namesKnockOut(competition, round)) return "perhapsExtraTime";
  return sport !== undefined && SPORT[sport].score.withOvertime ? "overtime" : undefined;
}

/** From 1; 0 if there is none. */
function positionOf(runner: string, fixture: Fixture): number {
  const { participants } = fixture;
  const cards = cardNumbersOf(fixture);
  if (/^\d+$/.test(runner) && cards.includes(Number(runner))) return cards.indexOf(Number(runner)) + 1;
  const spellings = (name: string) => [name, name.replace(/^\d+[.)] /, "")].map(nameKey);
  return participants.findIndex((name) => spellings(name).includes(nameKey(runner))) + 1;
}

/** A postponement names its start, so that an old file does not stop a match that has a new date. */
function postponedStart({ start }: Match, fixture: Fixture): string | undefined {
  return start && (isSameDay(start, fixture) ? fixture.startsAt : wireTime(start.at));
}
