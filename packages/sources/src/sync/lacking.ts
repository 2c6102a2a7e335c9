// Markets that a result leaves open, in words.
import type { Fixture } from "./book.ts";

type Lack = NonNullable<Fixture["lacking"]>[number]["lacks"];

const LACKS: Readonly<Record<Lack | "confirmation", string>> = {
  score: "the score",
  halfTime: "the half-time score",
  order: "more of the order of finish",
  sets: "the sets",
  winner: "the winner",
  tie: "the rest of the tie",
  confirmation: "a person to correct or confirm a score that the sport does not allow",
};

/** Such as `6 markets wait for the half-time score`. Undefined if none does. */
export function lackingInWords(
  markets: readonly { readonly lacks?: Lack; readonly unconfirmed?: true }[] = [],
): string | undefined {
  const lacks = markets.flatMap((market) => (market.unconfirmed ? "confirmation" : (market.lacks ?? [])));
  if (lacks.length === 0) return undefined;
  const things = [...new Set(lacks)].map((lack) => LACKS[lack]).join(" and ");
  return `${lacks.length === 1 ? "1 market waits" : `${lacks.length} markets wait`} for ${things}`;
}
