import type { Facts } from "@quorumbook/client";
import { result as words } from "../strings/desk.ts";
import { formText } from "./form-text.ts";
import { parseScore } from "./typed-figures.ts";

export const SCORES = ["score", "halfTime", "scoreAfterOvertime", "sets"] as const;

/** The facts in the result form, or a sentence that says what is missing. The book checks that they fit the markets. */
export function readFacts(form: FormData): Facts | string {
  const state = formText(form, "state") as Facts["state"];
  if (state === "postponed") return { state };
  const scores: { [Name in (typeof SCORES)[number]]?: number[] } & { winner?: number } = {};
  for (const name of state === "halfTime" ? (["halfTime"] as const) : SCORES) {
    const text = formText(form, name).trim();
    const score = parseScore(text);
    if (score) scores[name] = score;
    else if (text !== "") return words.needsScore;
  }
  const named = namedWinner(formText(form, "winner"));
  if (state === "final" && named.order) return { state, ...scores, ...named };
  if (state !== "halfTime" && named.winner) scores.winner = named.winner;
  if (state === "abandoned") return { state, ...scores };
  if (state === "halfTime") return scores.halfTime ? { state, ...scores } : words.needsScore;
  if (form.has("score") && (scores.score ?? scores.sets ?? scores.winner) === undefined)
    return words.needsScore;
  if (!form.has("place")) return { state, ...scores };
  const order = readOrder(form.getAll("place").map(Number));
  return typeof order === "string" ? order : { state, ...scores, order };
}

/** Adds what the form's boxes say of a final result. The book keeps `shortened` unless it is taken back. */
export function withMarks(facts: Facts, form: FormData | null, recorded: Facts | undefined): Facts {
  if (form === null || facts.state !== "final") return facts;
  const shortened = form.has("shortened");
  return {
    ...facts,
    ...(form.has("confirmed") && { confirmed: true }),
    ...((shortened || recorded?.shortened === true) && { shortened }),
  };
}

/** @param choice `1`, `2`, `draw`, or empty. In a draw, both sides share the first place. */
export function namedWinner(choice: string): Pick<Facts, "winner" | "order"> {
  if (choice === "draw") return { order: [[1, 2]] };
  return choice === "" ? {} : { winner: Number(choice) };
}

/** @param places one for each participant; 0 for those that were not placed */
function readOrder(places: readonly number[]): number[][] | string {
  if (places.some((place) => !Number.isInteger(place) || place < 0)) return words.needsPlaces;
  const order: number[][] = [];
  for (const place of [...new Set(places)].filter(Boolean).sort((a, b) => a - b)) {
    // After a tie for first comes third. Any other gap is a forgotten runner, and would pay the wrong one.
    const next = order.flat().length + 1;
    if (place !== next) return words.wrongPlace(next, place);
    order.push(places.flatMap((its, position) => (its === place ? [position + 1] : [])));
  }
  return order.length === 0 ? words.needsPlaces : order;
}

/** The place of a participant, numbered from 1, in an order of finish. */
export function placeOf(order: NonNullable<Facts["order"]>, participant: number): number | undefined {
  const group = order.findIndex((tied) => tied.includes(participant));
  return group < 0 ? undefined : order.slice(0, group).flat().length + 1;
}

/** Whether new facts replace the recorded ones, rather than follow them. That needs a reason. */
export function isCorrection(recorded: Facts | undefined, facts: Facts): boolean {
  if (!recorded || recorded.state === "postponed") return false;
  if (recorded.state !== "halfTime") return true;
  const halfTime = facts.halfTime ?? (facts.state === "final" ? recorded.halfTime : undefined);
  return halfTime?.join() !== recorded.halfTime?.join();
}

/** Whether new facts keep all that was recorded. They may have further fields, and further finishers. */
export function addsTo(recorded: Facts | undefined, facts: Facts): boolean {
  const kept: Facts = {
    ...facts,
    ...(facts.order && { order: facts.order.slice(0, recorded?.order?.length) }),
  };
  return Object.entries(recorded ?? {}).every(
    ([field, value]) => JSON.stringify(kept[field as keyof Facts]) === JSON.stringify(value),
  );
}
