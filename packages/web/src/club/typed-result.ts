// A result as the organiser types it into a row, and the facts that it stands for.
import { SPORT } from "@quorumbook/betting-core/internal";
import type { Facts, Fixture } from "@quorumbook/client";
import { namedWinner, SCORES } from "../input/typed-facts.ts";
import { decidesTie, sportOf } from "../matches/play.ts";

export type ScoreName = (typeof SCORES)[number];

export interface TypedResult extends Readonly<Record<ScoreName, readonly [string, string]>> {
  /** `1`, `2`, `draw`, or empty. */
  readonly winner: string;
  /** When a postponed match began, as the value of a `datetime-local` input. */
  readonly startsAt: string;
}

export type ResultField = keyof TypedResult;

export function typedOf(facts: Facts | undefined): TypedResult {
  const known = facts?.state === "final" || facts?.state === "halfTime" ? facts : undefined;
  const pair = (name: ScoreName) =>
    [String(known?.[name]?.[0] ?? ""), String(known?.[name]?.[1] ?? "")] as const;
  const first = known?.order?.[0];
  return {
    score: pair("score"),
    halfTime: pair("halfTime"),
    scoreAfterOvertime: pair("scoreAfterOvertime"),
    sets: pair("sets"),
    winner: String(known?.winner ?? (first?.length === 2 ? "draw" : (first?.[0] ?? ""))),
    startsAt: "",
  };
}

export function hasScore(match: Fixture): boolean {
  return SPORT[sportOf(match)].score.decidedBy === "score";
}

/** The figures that stand between the names. Members who pick scores pick these. */
export function mainScoreOf(match: Fixture): ScoreName | undefined {
  const { decidedBy } = SPORT[sportOf(match)].score;
  return decidedBy === "winner" ? undefined : decidedBy;
}

/** The fields that this result needs or allows. @param hasBets bets can also depend on the half-time and extra time */
export function fieldsOf(match: Fixture, typed: TypedResult, hasBets: boolean): ResultField[] {
  if (mainScoreOf(match) === "sets") return setsTellWinner(match, typed) ? ["sets"] : ["sets", "winner"];
  if (!hasScore(match)) return ["winner"];
  const [home, away] = typed.score;
  const isLevel = home !== "" && away !== "" && Number(home) === Number(away);
  const hasSideMarkets = hasBets && sportOf(match) === "football" && match.gameIds.length > 1;
  const isUndecided = decidesTie(match) && (isLevel || match.tie?.leg !== undefined);
  const { score, winner } = match.facts ?? {};
  const wasDecidedLater = winner !== undefined && score?.[0] === score?.[1];
  const fields: (ResultField | false)[] = [
    "score",
    (hasSideMarkets || match.facts?.halfTime !== undefined) && "halfTime",
    ((hasSideMarkets && isUndecided) ||
      ((isLevel || isUndecided) && match.facts?.scoreAfterOvertime !== undefined)) &&
      "scoreAfterOvertime",
    (isUndecided || (isLevel && wasDecidedLater)) && "winner",
  ];
  return fields.filter((field) => field !== false);
}

/** A player who retires may be ahead. */
function setsTellWinner({ facts }: Fixture, { sets: [home, away] }: TypedResult): boolean {
  const [won = 0, lost = 0] = (facts?.winner === 2 ? facts.sets?.toReversed() : facts?.sets) ?? [];
  const wasRetirement = facts?.winner !== undefined && won < lost;
  return home !== "" && away !== "" && Number(home) !== Number(away) && !wasRetirement;
}

/** @returns the first field that is incomplete, if there is one */
export function factsOf(match: Fixture, typed: TypedResult, hasBets: boolean): Facts | ResultField {
  const fields = fieldsOf(match, typed, hasBets);
  const facts: Facts = { state: "final" };
  for (const name of SCORES.filter((each) => fields.includes(each))) {
    if (name !== "score" && typed[name].join("") === "") continue;
    if (!typed[name].every((text) => /^\d{1,3}$/.test(text.trim()))) return name;
    Object.assign(facts, { [name]: typed[name].map(Number) });
  }
  if (fields.includes("winner"))
    return typed.winner === "" ? "winner" : { ...facts, ...namedWinner(typed.winner) };
  const [home = 0, away = 0] = facts.score ?? facts.sets ?? [];
  return decidesTie(match) ? { ...facts, winner: home > away ? 1 : 2 } : facts;
}

/** Whether the row says no more than these facts do. */
export function saysSame(match: Fixture, typed: TypedResult, facts: Facts | undefined): boolean {
  const known = typedOf(facts);
  if (facts?.state !== "final" && hasScore(match))
    return typed.score.join("") === "" && typed.halfTime.join() === known.halfTime.join();
  return fieldsOf(match, typed, true).every((field) => String(typed[field]) === String(known[field]));
}
