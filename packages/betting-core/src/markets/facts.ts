// What happened in a fixture, and whether that is enough to grade its markets.

import { present } from "../kernel/base/present.ts";
import { type Facts, FACTS_STATES, type Score } from "../kernel/base/refusal-details.ts";
import type { FieldFault } from "../kernel/base/rejected.ts";
import type { UnixMillis } from "../kernel/base/units.ts";
import type { MarketKind, Period } from "../kernel/games/market-kind.ts";
import { isGradedByOrder, placesOf } from "./market-kind.ts";
import { MARKETS } from "./market-types.ts";
import { type Sport, SPORT } from "./sport.ts";

/** Facts that a correction replaced, and the time of that correction. */
export interface ReplacedFacts {
  readonly at: UnixMillis;
  readonly facts: Facts;
}

/** Facts as somebody reports them. */
export interface ReportedFacts extends Facts {
  /** With `postponed`: the start that was postponed. If the fixture has another one by now, nothing changes. */
  readonly startsAt?: UnixMillis;
  /** With `final`: settles the markets that these facts decide, and lets the others wait. Otherwise they are refused. */
  readonly partial?: boolean;
}

const GOALS_MAX = 999;
const SCORES = ["score", "halfTime", "scoreAfterOvertime", "sets"] as const;
const FIELDS = ["score", "halfTime", "order", "scoreAfterOvertime", "sets", "winner"] as const;
type Field = (typeof FIELDS)[number];

/** A field of final facts that a market can need. */
export type NeededField = Exclude<Field, "scoreAfterOvertime">;

const FIELDS_OF_STATE: Record<Facts["state"], readonly Field[]> = {
  halfTime: ["halfTime"],
  final: FIELDS,
  abandoned: [...SCORES, "winner"],
  postponed: [],
};

/** A copy to store. Facts without a half-time score get the one that is known, if they can have it. */
export function completeFacts(facts: Facts, known: Score | undefined): Facts {
  const { state, score, order, scoreAfterOvertime, sets, winner } = facts;
  const canKeep = state === "final" || (state === "abandoned" && !isAbove(known, score));
  const halfTime = facts.halfTime ?? (canKeep ? known : undefined);
  return {
    state,
    ...(score !== undefined && { score: [...score] }),
    ...(halfTime !== undefined && { halfTime: [...halfTime] }),
    ...(order !== undefined && { order: order.map((group) => [...group]) }),
    ...(scoreAfterOvertime !== undefined && { scoreAfterOvertime: [...scoreAfterOvertime] }),
    ...(sets !== undefined && { sets: [...sets] }),
    ...(winner !== undefined && { winner }),
    ...(facts.confirmed === true && { confirmed: true }),
    ...(facts.shortened === true && { shortened: true }),
  };
}

/** The score that says who won, unless a shoot-out or a retirement followed. */
export function lastScore({ sets, scoreAfterOvertime, score }: Facts): Score | undefined {
  return sets ?? scoreAfterOvertime ?? score;
}

/** Whether a side has more goals in the earlier score than in the later one. */
export function isAbove(earlier: Score | undefined, later: Score | undefined): boolean {
  return earlier !== undefined && later !== undefined && (earlier[0] > later[0] || earlier[1] > later[1]);
}

/** Why this is not a score. */
export function scoreFault(path: string, goals: readonly number[] = [0, 0]): FieldFault | undefined {
  if (goals.length === 2 && goals.every((count) => isWithin(count, 0, GOALS_MAX))) return undefined;
  return { path, message: `Must be two whole numbers from 0 to ${GOALS_MAX}.` };
}

/** Such as `final, 2-1, half-time 1-0` or `final, order 3 1=5 2`. Facts that mean the same have the same text. */
export function factsText({
  state,
  score,
  halfTime,
  order,
  scoreAfterOvertime,
  sets,
  winner,
  confirmed,
  shortened,
}: Facts): string {
  const parts: string[] = [state];
  if (score !== undefined) parts.push(score.join("-"));
  if (halfTime !== undefined) parts.push(`half-time ${halfTime.join("-")}`);
  if (order !== undefined)
    parts.push(`order ${order.map((group) => group.toSorted((a, b) => a - b).join("=")).join(" ")}`);
  if (scoreAfterOvertime !== undefined && scoreAfterOvertime.join() !== score?.join())
    parts.push(`after overtime ${scoreAfterOvertime.join("-")}`);
  if (sets !== undefined) parts.push(`sets ${sets.join("-")}`);
  if (winner !== undefined) parts.push(`winner ${winner}`);
  if (shortened === true) parts.push("shortened");
  if (confirmed === true) parts.push("confirmed");
  return parts.join(", ");
}

/** How completed facts relate to those before. A `correction` needs a reason; `impossible` would turn time back. */
export function factsStep(
  facts: Facts,
  before: Facts | undefined,
): "same" | "next" | "correction" | "impossible" {
  if (before === undefined) return "next";
  if (factsText(facts) === factsText(before)) return "same";
  if (before.state === "postponed") return "next";
  if (facts.state === "postponed") return "impossible";
  if (before.state !== "halfTime") return facts.state === "halfTime" ? "impossible" : "correction";
  return facts.halfTime?.join() === before.halfTime?.join() ? "next" : "correction";
}

/** Whether final facts say all that the earlier ones did. They may have further fields, and further finishers. */
export function keepsAllOf(facts: Facts, before: Facts): boolean {
  const kept = { ...facts, ...present("order", facts.order?.slice(0, before.order?.length)) };
  const only = (from: Facts, field: Field): string => factsText({ state: from.state, [field]: from[field] });
  return (
    before.state === "final" &&
    FIELDS.every((field) => before[field] === undefined || only(kept, field) === only(before, field))
  );
}

/** Whether facts say how the fixture ended. */
export function hasResult({ score, sets, order = [], winner }: Facts): boolean {
  return (score ?? sets ?? order[0] ?? winner) !== undefined;
}

/** What facts must fit. */
export interface GradedFixture {
  readonly participants: number;
  readonly sport: Sport;
  /** The markets to grade: all that were not decided by hand. */
  readonly markets: readonly MarketKind[];
  /** The half-time score that the book knows. */
  readonly halfTime: Score | undefined;
  /** The `winner` is that of a tie, and so may have lost this match. */
  readonly namesQualifier?: boolean;
}

/** Why facts are refused. */
export function factsFault(asked: ReportedFacts, fixture: GradedFixture): FieldFault | undefined {
  const facts = completeFacts(asked, fixture.halfTime);
  // An early book takes words from plain JavaScript unchecked.
  if (!FACTS_STATES.includes(facts.state))
    return { path: "facts.state", message: `Must be one of ${FACTS_STATES.join(", ")}.` };
  const extra = FIELDS.find(
    (field) => facts[field] !== undefined && !FIELDS_OF_STATE[facts.state].includes(field),
  );
  if (extra !== undefined) return fault(extra, `Facts with the state ${facts.state} take no ${extra}.`);
  if (asked.startsAt !== undefined && asked.state !== "postponed")
    return { path: "facts.startsAt", message: `Facts with the state ${asked.state} take no startsAt.` };
  return (
    marksFault(facts, fixture.sport) ??
    scoresFault(facts) ??
    tooHighFault(facts, fixture.sport) ??
    orderFault(facts.order ?? [], fixture.participants) ??
    winnerFault(facts, fixture) ??
    (facts.state === "final" ? missingFault(facts, fixture) : unfinishedFault(asked))
  );
}

function marksFault(facts: Facts, sport: Sport): FieldFault | undefined {
  const mark = (["confirmed", "shortened"] as const).find((each) => facts[each] === true);
  if (mark !== undefined && facts.state !== "final")
    return { path: `facts.${mark}`, message: `Only a final result can be ${mark}.` };
  return facts.shortened === true && sport !== "cricket"
    ? {
        path: "facts.shortened",
        message: "Only a cricket match can be shortened. Record this one as abandoned.",
      }
    : undefined;
}

function scoresFault(facts: Facts): FieldFault | undefined {
  for (const field of SCORES) {
    const wrong = scoreFault(`facts.${field}`, facts[field]);
    if (wrong !== undefined) return wrong;
  }
  const { score, halfTime, scoreAfterOvertime } = facts;
  if (isAbove(halfTime, score)) {
    return fault(
      "halfTime",
      `The half-time score ${halfTime?.join("-")} is above the score ${score?.join("-")}.`,
    );
  }
  if (scoreAfterOvertime !== undefined && score === undefined)
    return fault("score", "Give the score of regular time too.");
  if (!isAbove(score, scoreAfterOvertime)) return undefined;
  return fault("scoreAfterOvertime", `Must include the goals of regular time, ${score?.join("-")}.`);
}

function tooHighFault({ score }: Facts, sport: Sport): FieldFault | undefined {
  const { counts, most } = SPORT[sport].score;
  return isAbove(score, [most, most])
    ? fault("score", `The score counts ${counts} in this sport, so a side can have at most ${most}.`)
    : undefined;
}

function winnerFault(
  facts: Facts,
  { participants, sport, namesQualifier = false }: GradedFixture,
): FieldFault | undefined {
  const { state, winner, order = [] } = facts;
  if (winner === undefined) return undefined;
  if (participants !== 2) return fault("winner", "Only a match has a winner. Give the order of finish.");
  if (!isWithin(winner, 1, 2)) return fault("winner", "Must be 1 for the home side or 2 for the away side.");
  if (order[0] !== undefined && order[0].join() !== String(winner))
    return fault("winner", `Side ${winner} is not first in the order of finish.`);
  if (SPORT[sport].score.decidedBy === "winner") return undefined;
  const [home, away] = lastScore(facts) ?? [0, 0];
  const hasLost = winner === 1 ? home < away : away < home;
  if (state !== "final" || !hasLost || namesQualifier) return undefined;
  // Without the sets, tables and points would go by the games.
  if (SPORT[sport].score.decidedBy === "sets" && facts.sets === undefined)
    return fault("winner", `Side ${winner} has won fewer games, at ${home}-${away}. Give the sets too.`);
  return fault(
    "winner",
    `Side ${winner} cannot have won a match that ended ${home}-${away}. For a second leg, import the fixture with its tie first.`,
  );
}

function orderFault(order: NonNullable<Facts["order"]>, participants: number): FieldFault | undefined {
  if (order.some((group) => group.length === 0))
    return fault("order", "Each group needs at least one participant.");
  const seen = new Set<number>();
  for (const number of order.flat()) {
    if (!isWithin(number, 1, participants)) {
      return fault("order", `Participants have the numbers 1 to ${participants}, not ${number}.`);
    }
    if (seen.has(number)) return fault("order", `Participant ${number} is named twice.`);
    seen.add(number);
  }
  return undefined;
}

function unfinishedFault({ state, score, halfTime }: Facts): FieldFault | undefined {
  if (state === "halfTime" && halfTime === undefined) return fault("halfTime", "Give the half-time score.");
  return state === "abandoned" && halfTime !== undefined && score === undefined
    ? fault("score", "Give the score at which play was broken off.")
    : undefined;
}

function missingFault(facts: Facts, { markets, sport }: GradedFixture): FieldFault | undefined {
  for (const market of markets) {
    const field = fieldLacked(market, facts, sport);
    if (field !== undefined) return lackFault(market, field, facts);
  }
  return undefined;
}

/** The first field that a market needs, and that final facts lack. An order of finish can also be too short. */
export function fieldLacked(market: MarketKind, facts: Facts, sport: Sport): NeededField | undefined {
  if (followsNamedWinner(market, sport)) return leadByName(facts) === undefined ? "winner" : undefined;
  const isShort = isGradedByOrder(market) && (facts.order?.flat().length ?? Infinity) < placesOf(market);
  return (
    fieldsNeeded(market, facts, sport).find((field) => facts[field] === undefined) ??
    (isShort ? "order" : undefined)
  );
}

/**
 * The final facts that grade a market. Where the score does not tell who won, the named winner takes its place. The runs of
 * a shortened match count like those of an abandoned one.
 */
export function factsForMarket(market: MarketKind, facts: Facts, sport: Sport): Facts {
  const score = facts.state === "final" && followsNamedWinner(market, sport) ? leadByName(facts) : undefined;
  if (score !== undefined) return { state: "final", score };
  return facts.shortened === true && !isGradedByOrder(market) ? { ...facts, state: "abandoned" } : facts;
}

function followsNamedWinner({ type, period }: MarketKind, sport: Sport): boolean {
  const { lines, followsGoals, gradedBy } = MARKETS[type];
  const asksWhoLeads = lines === "none" && !followsGoals && gradedBy !== "bothScores";
  return SPORT[sport].score.decidedBy === "winner" && asksWhoLeads && period === undefined;
}

/** 1-0 or 0-1 for a winner, and 1-1 if both sides share the first place. */
function leadByName({ winner, order }: Facts): Score | undefined {
  const first = winner === undefined ? order?.[0] : [winner];
  return first && [Number(first.includes(1)), Number(first.includes(2))];
}

/** Says that a market needs this field. */
export function lackFault(market: MarketKind, field: NeededField, { order }: Facts): FieldFault {
  if (field === "order" && order !== undefined) {
    return fault(
      field,
      `Name at least ${placesOf(market)} of the participants, not ${order.flat().length}. If fewer finished, settle that market by hand first.`,
    );
  }
  const half = market.period === "firstHalf" ? "first-half " : "";
  return fault(field, `The ${half}market ${market.type} needs ${field}.`);
}

const FIELD_OF_PERIOD: Record<Period, NeededField> = {
  firstHalf: "halfTime",
  withOvertime: "score",
  sets: "sets",
};

function fieldsNeeded({ type, period }: MarketKind, facts: Facts, sport: Sport): readonly NeededField[] {
  const { gradedBy } = MARKETS[type];
  if (gradedBy === "order") return facts.winner === undefined ? ["order"] : [];
  if (gradedBy === "bothScores") return ["score", "halfTime"];
  if (gradedBy === "score") return [period === undefined ? "score" : FIELD_OF_PERIOD[period]];
  // A cup match always has a winner. In tennis, the loser may have won more games.
  const last = SPORT[sport].score.decidedBy === "sets" ? facts.sets : lastScore(facts);
  return last === undefined || (sport === "football" && last[0] === last[1]) ? ["winner"] : [];
}

function isWithin(value: number, least: number, most: number): boolean {
  return Number.isInteger(value) && value >= least && value <= most;
}

function fault(field: Field, message: string): FieldFault {
  return { path: `facts.${field}`, message };
}
