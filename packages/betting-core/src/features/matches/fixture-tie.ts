// Gives an imported fixture its place in a tie, and marks the markets that the tie will grade.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { MarketKind } from "../../kernel/games/market-kind.ts";
import { sportOf } from "../../markets/sport.ts";
import { asksWhoQualifies, type Tie, tieFault } from "../../markets/tie.ts";
import { amended, type FixtureRecord } from "../fixtures/fixtures-table.ts";
import { sidesOrder } from "../fixtures/shared-sides.ts";
import { resultOfTie } from "./market-grades.ts";

/** The nine games of the longest series leave room for some that are played again. */
const FIXTURES_MAX = 16;

/**
 * Returns the same record if nothing changes.
 *
 * @param planned the fixtures that earlier commands of a dry run have made or changed
 */
export function withTie(
  state: BookState,
  fixture: FixtureRecord,
  asked: Tie | undefined,
  planned: () => readonly FixtureRecord[],
): FixtureRecord | Rejection {
  const stored = state.fixtures.get(fixture.id);
  if (stored?.tie !== undefined && sportOf(stored) !== sportOf(fixture))
    return invalid("sport", "cannot change in a fixture of a tie");
  if (asked === undefined || tieText(asked) === tieText(fixture.tie)) return fixture;
  const wrong = tieFault(asked);
  if (wrong !== undefined) return invalid(wrong.path, wrong.message);
  if (fixture.participants.length !== 2) return invalid("tie", "is for matches of two sides only");
  const newest = new Map([...state.fixtures.ofTie(asked.ref), ...planned()].map((each) => [each.id, each]));
  const others = [...newest.values()].filter(({ id, tie }) => id !== fixture.id && tie?.ref === asked.ref);
  if (others.length >= FIXTURES_MAX)
    return invalid("tie.ref", `names a tie that has ${FIXTURES_MAX} fixtures already`);
  const misfit = others
    .map((other) => misfitOf(state, fixture, asked, other))
    .find((each) => each !== undefined);
  const tie = { ref: asked.ref, ...present("leg", asked.leg), ...present("bestOf", asked.bestOf) };
  return misfit ?? amended(fixture, { tie });
}

/** @param markets what the fixture's `gameIds` stand for, in their order */
export function withTieMarkets(
  fixture: FixtureRecord,
  markets: readonly { readonly kind: MarketKind; readonly byModel?: boolean }[],
): FixtureRecord | Rejection {
  const { tie, gameIds } = fixture;
  if (tie === undefined) return fixture;
  const follows = markets.map(({ kind }) => asksWhoQualifies(kind, tie, sportOf(fixture)));
  const modelled = markets.find(({ byModel }, place) => byModel === true && follows[place]);
  return modelled === undefined
    ? amended(fixture, { tieMarkets: gameIds.filter((_, place) => follows[place]) })
    : invalid("tie", `is not priced by the model, so the market ${modelled.kind.type} needs odds by hand`);
}

/** No result is left that would stop or settle a market which joins a tie after its end. */
export function decidedTieFault(
  state: BookState,
  before: FixtureRecord | undefined,
  fixture: FixtureRecord,
): Rejection | undefined {
  const { tie, tieMarkets = [], participants } = fixture;
  const had = before?.tie?.ref === tie?.ref ? (before?.tieMarkets ?? []) : [];
  if (tieMarkets.every((id) => had.includes(id))) return undefined;
  const side = resultOfTie(state, fixture, fixture);
  return typeof side === "number"
    ? invalid(
        "tie",
        `has been won by ${participants[side - 1]}, so it takes no new market on who goes through`,
      )
    : undefined;
}

/** Such as `semi-1, leg 2` or `finals, leg 3, best of 7`. */
export function tieText(tie: Tie | undefined): string | undefined {
  if (tie === undefined) return undefined;
  const { ref, leg, bestOf } = tie;
  return [ref, leg === undefined ? [] : `leg ${leg}`, bestOf === undefined ? [] : `best of ${bestOf}`]
    .flat()
    .join(", ");
}

function misfitOf(
  state: BookState,
  fixture: FixtureRecord,
  tie: Tie,
  other: FixtureRecord,
): Rejection | undefined {
  if (sportOf(other) !== sportOf(fixture) || sidesOrder(state, fixture, other) === undefined)
    return invalid("tie.ref", `names the tie of ${other.ref}, which has other sides or another sport`);
  if (other.tie?.bestOf !== tie.bestOf)
    return invalid("tie.bestOf", `must be ${other.tie?.bestOf ?? "left out"}, as in ${other.ref}`);
  return other.tie?.leg === tie.leg && other.facts?.state !== "abandoned"
    ? invalid("tie.leg", `is that of ${other.ref} already. A tie of another season needs another ref`)
    : undefined;
}
