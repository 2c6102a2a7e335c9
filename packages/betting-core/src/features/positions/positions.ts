// One list of everything that is at stake on a game: singles, legs of multiples, waiting requests and sales.
// Whatever protects the house or a customer reads this list, so that it cannot forget a way to stake.

import { countWhile } from "../../base/numbers/count-while.ts";
import type { BookState } from "../../state/book-state.ts";
import { stands } from "../../state/payouts/standing.ts";
import { decidedAtOf } from "../../state/results/count-result.ts";
import type { GameRecord } from "../../state/tables/game-record.ts";
import { gamesOfWaiting, type WaitingRecord } from "../../state/tables/waiting-table.ts";
import { HEAD, isChangeable, isVoidedIn, type MultipleRow, soldAtOf } from "../multiples/multiple-row.ts";
import { countUpTo } from "../multiples/multiples-index.ts";
import { spanOver } from "../multiples/voided-spans.ts";

/** Log times with `from` ≤ time < `until`. Without `until`, the span has no end. */
export interface Span {
  readonly from: number;
  readonly until?: number | undefined;
}

/** One span for all games, or one for each. */
export type Spans = Span | ((game: number) => Span);

export function spanIn(spans: Spans, game: number): Span {
  return typeof spans === "function" ? spans(game) : spans;
}

const ALL_TIME: Span = { from: 0 };

/** `at` is the time of the acceptance, of the sale, or of a waiting request's arrival. */
export type Position = { readonly game: number; readonly at: number } & (
  | { readonly kind: "single"; readonly bet: number }
  | { readonly kind: "sale"; readonly bet: number }
  | { readonly kind: "leg"; readonly multiple: number; readonly row: MultipleRow }
  | { readonly kind: "multipleSale"; readonly multiple: number; readonly row: MultipleRow }
  | { readonly kind: "waiting"; readonly record: WaitingRecord }
);

export type PositionOf<Kind extends Position["kind"]> = Extract<Position, { readonly kind: Kind }>;

/**
 * Lists the positions of these games in a span of time, by game and kind. What is void or final is no position. A sold
 * bet is two: the bet at its own time, and the sale. A multiple is listed for each of the games that it has picked.
 *
 * @param legsMax the list leaves out all legs after so many; `legsAfter` counts them
 */
export function* positionsOf(
  state: BookState,
  games: readonly GameRecord[],
  spans: Spans = ALL_TIME,
  legsMax = Number.POSITIVE_INFINITY,
): Generator<Position> {
  let legsLeft = legsMax;
  for (const game of games) {
    const span = spanIn(spans, game.text.id);
    yield* singlesOf(state, game, span);
    yield* salesOf(state, game, span);
    for (const leg of legsOf(state, game.text.id, span)) {
      if (legsLeft-- <= 0) break;
      yield leg;
    }
  }
  yield* waitingOf(state, new Set(games.map(({ text }) => text.id)), spans);
}

function* singlesOf(state: BookState, game: GameRecord, span: Span): Generator<Position> {
  const { bets, departures, games } = state;
  const { id } = game.text;
  for (const made of games.isArchived(id) ? archivedBetsIn(state, game, span) : betsIn(state, id, span)) {
    // A corrected bet counts at the time when its owner made it.
    if (departures.originalOf(made) !== made) continue;
    const bet = departures.successorOf(made);
    if (stands(state, game, bet) || departures.isSold(bet))
      yield { kind: "single", game: id, at: bets.at.get(made), bet };
  }
}

function* betsIn({ bets, order }: BookState, game: number, { from, until }: Span): Generator<number> {
  const placedBefore = (time: number): number =>
    countWhile(order.countOf(game), (place) => bets.at.get(order.betAt(game, place + 1)) < time);
  const last = placedBefore(until ?? Number.POSITIVE_INFINITY);
  for (let place = placedBefore(from) + 1; place <= last; place++) yield order.betAt(game, place);
}

/** An archived game has no list of its bets. This reads them from files, from the newest back to the span's start. */
function archivedBetsIn({ bets }: BookState, { lastBet }: GameRecord, span: Span): number[] {
  const found: number[] = [];
  for (let bet = lastBet; bet !== 0 && bets.at.get(bet) >= span.from; bet = bets.previousOfGame.get(bet))
    if (isIn(span, bets.at.get(bet))) found.push(bet);
  return found.reverse();
}

function* salesOf(state: BookState, game: GameRecord, span: Span): Generator<Position> {
  const { departures, multiples, multiplesIndex } = state;
  const { id } = game.text;
  const left = departures.ofGame(id);
  const first = countWhile(left.length, (place) => left[place]!.at < span.from);
  for (let place = first; place < left.length && isIn(span, left[place]!.at); place++) {
    const { bet, at, index } = left[place]!;
    if (departures.isSold(bet) && departures.of(bet).index === index)
      yield { kind: "sale", game: id, at, bet };
  }
  // A multiple that was sold after the game's result had nothing at stake on that game any more.
  const decidedAt = decidedAtOf(game) ?? Number.POSITIVE_INFINITY;
  // A restore fills the set in another order, so it is sorted.
  for (const multiple of Uint32Array.from(multiplesIndex.byGame.get(id)?.sold ?? []).toSorted()) {
    const row = multiples.inMemory(multiple)!;
    const at = soldAtOf(row);
    if (isIn(span, at) && at <= decidedAt && isLeg(state, id, row))
      yield { kind: "multipleSale", game: id, at, multiple, row };
  }
}

/** Lists only the legs, oldest first. It unpacks no row. */
export function* legsOf(state: BookState, game: number, span: Span = ALL_TIME): Generator<PositionOf<"leg">> {
  for (const multiple of idsIn(state, game, span)) {
    const leg = legOf(state, game, multiple);
    if (leg !== undefined) yield leg;
  }
}

/**
 * Counts the multiples of a span that come after this one, without reading their rows. So the count includes those that
 * are void or final. The sold ones are listed, and not counted.
 */
export function legsAfter(
  state: BookState,
  game: number,
  span: Span,
  last: number,
): { readonly count: number; readonly sold: PositionOf<"leg">[] } {
  const ids = idsIn(state, game, span);
  const rest = ids.slice(countUpTo(ids, last));
  if (rest.length === 0) return { count: 0, sold: [] };
  const legs = state.multiplesIndex.byGame.get(game)!;
  const [first, newest] = [rest[0]!, rest.at(-1)!];
  const gone = countUpTo(legs.gone, newest) - countUpTo(legs.gone, first - 1);
  const sold = [...legs.sold].filter((id) => id >= first && id <= newest).sort((one, other) => one - other);
  return {
    count: rest.length - gone - sold.length,
    sold: sold.flatMap((id) => legOf(state, game, id) ?? []),
  };
}

/** Returns the ids of the game's multiples that were placed in the span. Some may have left memory. */
function idsIn({ multiples, multiplesIndex }: BookState, game: number, { from, until }: Span): number[] {
  const ids = multiplesIndex.byGame.get(game)?.ids ?? [];
  // A multiple that has left memory has no time, so the next one in memory stands in for it.
  const timeFrom = (start: number): number => {
    for (let place = start; place < ids.length; place++) {
      const row = multiples.inMemory(ids[place]!);
      if (row !== undefined) return row.numbers[HEAD.placedAt]!;
    }
    return Number.POSITIVE_INFINITY;
  };
  const placedBefore = (time: number): number => countWhile(ids.length, (place) => timeFrom(place) < time);
  return ids.slice(placedBefore(from), placedBefore(until ?? Number.POSITIVE_INFINITY));
}

function legOf(state: BookState, game: number, multiple: number): PositionOf<"leg"> | undefined {
  const row = state.multiples.inMemory(multiple);
  if (row === undefined || !isLeg(state, game, row)) return undefined;
  return { kind: "leg", game, at: row.numbers[HEAD.placedAt]!, multiple, row };
}

function isLeg(state: BookState, game: number, row: MultipleRow): boolean {
  const { numbers } = row;
  return (
    isChangeable(row, state.at) &&
    // A builder's leg may have been voided in another of its games, and a span may not have reached the row yet.
    !isVoidedIn(row, game) &&
    spanOver(state, game, numbers[HEAD.placedAt]!, numbers[HEAD.index]!) === undefined
  );
}

/** A request is in the span if it waits during any part of it. */
function* waitingOf({ waiting }: BookState, games: ReadonlySet<number>, spans: Spans): Generator<Position> {
  for (const record of waiting.all()) {
    const game = gamesOfWaiting(record).find((id) => games.has(id));
    if (game === undefined || record.voidedIn !== undefined) continue;
    const span = spanIn(spans, game);
    // An older book did not note when a request arrived, so it may have been at any time before its decision.
    if (record.decideAt >= span.from && (record.at ?? 0) < (span.until ?? Number.POSITIVE_INFINITY))
      yield { kind: "waiting", game, at: record.at ?? record.decideAt, record };
  }
}

export function isIn({ from, until }: Span, at: number): boolean {
  return at >= from && (until === undefined || at < until);
}
