// How a file's result relates to the one that the book has, which a person has often typed with fewer details.
import type { Facts } from "@quorumbook/client";
import { winnerOf } from "../formats/json.ts";
import type { Fixture } from "./book.ts";

/** Picks follow the result itself, so another one is a correction even if it changes no market. */
export function replacesResult({ facts: known }: Fixture, facts: Facts): boolean {
  return (
    known?.state === "final" &&
    facts.state === "final" &&
    (["score", "scoreAfterOvertime", "sets", "winner"] as const).some(
      (field) =>
        known[field] !== undefined &&
        facts[field] !== undefined &&
        String(known[field]) !== String(facts[field]),
    )
  );
}

/** A source names no winner where the score tells it. Without the book's winner, the same result would be a correction. */
export function withKnownWinner(fixture: Fixture, facts: Facts): Facts {
  const [home = 0, away = 0] = facts.sets ?? facts.scoreAfterOvertime ?? facts.score ?? [];
  const winner = winnerOf([home, away]);
  const isKnown = winner !== undefined && winner === fixture.facts?.winner;
  // The winner of a leg need not be the side that goes through.
  const isImplied = facts.state === "final" && facts.winner === undefined && fixture.tie?.leg === undefined;
  return isKnown && isImplied && !replacesResult(fixture, facts) ? { ...facts, winner } : facts;
}

/** Whether the facts say all that the book's do. They may add details, such as the half-time score. */
export function keepsResult({ facts: known }: Fixture, facts: Facts): boolean {
  return (
    known?.state === "final" &&
    Object.entries(known).every(
      ([field, value]) => JSON.stringify(facts[field as keyof Facts]) === JSON.stringify(value),
    )
  );
}
