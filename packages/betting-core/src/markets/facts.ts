// What happened in a fixture, and whether that is enough to grade its markets.

import { type FieldFault, type MarketKind, placesOf } from "./market-kind.ts";

/** Goals of the home side and of the away side. */
export type Score = readonly [number, number];

/** Commands store a state by its position: append, never reorder. */
export const FACTS_STATES = ["halfTime", "final", "abandoned", "postponed"] as const;

/** What happened in a fixture. */
export interface Facts {
  readonly state: (typeof FACTS_STATES)[number];
  readonly score?: Score;
  readonly halfTime?: Score;
  /** The order of finish: participants by their number from 1 on, with those who tie in one group. */
  readonly order?: readonly (readonly number[])[];
}

const GOALS_MAX = 999;
const FIELDS = ["score", "halfTime", "order"] as const;
type Field = (typeof FIELDS)[number];

const FIELDS_OF_STATE: Record<Facts["state"], readonly Field[]> = {
  halfTime: ["halfTime"],
  final: FIELDS,
  abandoned: ["score", "halfTime"],
  postponed: [],
};

/** A copy to store: `final` keeps a half-time score that was recorded before, unless it gives its own. */
export function completeFacts(facts: Facts, before: Facts | undefined): Facts {
  const { state, score, order, halfTime = state === "final" ? before?.halfTime : undefined } = facts;
  return {
    state,
    ...(score !== undefined && { score: [...score] }),
    ...(halfTime !== undefined && { halfTime: [...halfTime] }),
    ...(order !== undefined && { order: order.map((group) => [...group]) }),
  };
}

/** Such as `final, 2-1, half-time 1-0` or `final, order 3 1=5 2`. Facts that mean the same have the same text. */
export function factsText({ state, score, halfTime, order }: Facts): string {
  const parts: string[] = [state];
  if (score !== undefined) parts.push(score.join("-"));
  if (halfTime !== undefined) parts.push(`half-time ${halfTime.join("-")}`);
  if (order !== undefined)
    parts.push(`order ${order.map((group) => group.toSorted((a, b) => a - b).join("=")).join(" ")}`);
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

/** Why completed facts are refused. `markets` are those to grade: all that were not decided by hand. */
export function factsFault(
  facts: Facts,
  participants: number,
  markets: readonly MarketKind[],
): FieldFault | undefined {
  const extra = FIELDS.find(
    (field) => facts[field] !== undefined && !FIELDS_OF_STATE[facts.state].includes(field),
  );
  if (extra !== undefined) return fault(extra, `Facts with the state ${facts.state} take no ${extra}.`);
  return scoresFault(facts) ?? orderFault(facts.order ?? [], participants) ?? missingFault(facts, markets);
}

function scoresFault(facts: Facts): FieldFault | undefined {
  for (const field of ["score", "halfTime"] as const) {
    const goals: readonly number[] = facts[field] ?? [0, 0];
    if (goals.length !== 2 || !goals.every((count) => isWithin(count, 0, GOALS_MAX))) {
      return fault(field, `Must be two whole numbers from 0 to ${GOALS_MAX}.`);
    }
  }
  const { score, halfTime } = facts;
  if (score !== undefined && halfTime !== undefined && (halfTime[0] > score[0] || halfTime[1] > score[1])) {
    return fault(
      "halfTime",
      `The half-time score ${halfTime.join("-")} is above the score ${score.join("-")}.`,
    );
  }
  return undefined;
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

function missingFault(facts: Facts, markets: readonly MarketKind[]): FieldFault | undefined {
  const { state, score, halfTime, order = [] } = facts;
  if (state === "halfTime" && halfTime === undefined) return fault("halfTime", "Give the half-time score.");
  if (state === "abandoned" && halfTime !== undefined && score === undefined) {
    return fault("score", "Give the score at which play was broken off.");
  }
  if (state !== "final") return undefined;
  const finishers = order.flat().length;
  for (const market of markets) {
    const missing = fieldsNeeded(market).find((field) => facts[field] === undefined);
    if (missing !== undefined) {
      return fault(
        missing,
        `The ${market.period === undefined ? "" : "first-half "}market ${market.type} needs ${missing}.`,
      );
    }
    if (market.type === "outright" && finishers < placesOf(market)) {
      return fault(
        "order",
        `Name at least ${placesOf(market)} of the participants, not ${finishers}. If fewer finished, settle that market by hand first.`,
      );
    }
  }
  return undefined;
}

function fieldsNeeded({ type, period }: MarketKind): readonly Field[] {
  if (type === "outright") return ["order"];
  if (type === "halfFull") return ["score", "halfTime"];
  return period === undefined ? ["score"] : ["halfTime"];
}

function isWithin(value: number, least: number, most: number): boolean {
  return Number.isInteger(value) && value >= least && value <= most;
}

function fault(field: Field, message: string): FieldFault {
  return { path: `facts.${field}`, message };
}
