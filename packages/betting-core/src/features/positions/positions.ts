// One list of everything that is at stake on a game: singles, legs of multiples, waiting requests and sales.
// Whatever protects the house or a customer reads this list, so that it cannot forget a way to stake.

import { countWhile } from "../../kernel/base/numbers/count-while.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { gamesOpenAt } from "../due/read-multiple.ts";
import { spanOverLeg } from "../due/voided-spans.ts";
import { postedCashOutsOf, stands } from "../../kernel/games/standing.ts";
import { decidedAtOf } from "../results/count-result.ts";
import { cashOutsIn, type SingleCashOut } from "../../kernel/bets/bet-history.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { gamesOfWaiting, type WaitingRecord } from "../in-play/waiting-table.ts";
import type { MultipleCashOut } from "../multiples/multiple-record.ts";
import {
  cashOutTimesOf,
  HEAD,
  isChangeable,
  isVoidedIn,
  type MultipleRow,
  placingOf,
  recordOf,
} from "../multiples/multiple-row.ts";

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
  | { readonly kind: "sale"; readonly bet: number; readonly price: number }
  | { readonly kind: "leg"; readonly multiple: number; readonly row: MultipleRow }
  | {
      readonly kind: "multipleSale";
      readonly multiple: number;
      readonly row: MultipleRow;
      readonly price: number;
    }
  | { readonly kind: "waiting"; readonly record: WaitingRecord }
);

export type PositionOf<Kind extends Position["kind"]> = Extract<Position, { readonly kind: Kind }>;

/**
 * Lists the positions of these games in a span of time, by game and kind. What is void or final is no position. A sold
 * bet is several: the bet at its own time, and each cash-out. A multiple is listed for each of the games that it has picked.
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

/** Counts up to `most` positions, without waiting requests. */
export function countPositions(
  state: BookState,
  games: readonly GameRecord[],
  span: Span,
  most: number,
  legsMax?: number,
): number {
  let count = 0;
  for (const { kind } of positionsOf(state, games, span, legsMax))
    if (kind !== "waiting" && ++count === most) break;
  return count;
}

function* singlesOf(state: BookState, game: GameRecord, span: Span): Generator<Position> {
  for (const { bet, at } of betsMadeIn(state, game, span))
    if (stands(state, game, bet) || postedCashOutsOf(state, bet).length > 0)
      yield { kind: "single", game: game.text.id, at, bet };
}

/** Lists the singles that customers made in a span, also void ones. A bet with corrected odds has the time of the original. */
export function* betsMadeIn(
  state: BookState,
  game: GameRecord,
  span: Span,
): Generator<{ bet: number; at: number }> {
  const { bets, departures, games } = state;
  const { id } = game.text;
  for (const made of games.isArchived(id) ? archivedBetsIn(state, game, span) : betsIn(state, id, span))
    if (departures.originalOf(made) === made)
      yield { bet: departures.successorOf(made), at: bets.at.get(made) };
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
  const { id } = game.text;
  for (const { bet, cashOut } of cashOutsMadeIn(state, id, span))
    if (cashOut.isPosted) yield { kind: "sale", game: id, at: cashOut.at, bet, price: cashOut.price };
  for (const { multiple, row, cashOut } of multipleCashOutsMadeIn(state, game, span)) {
    const { at, price } = cashOut;
    if (price !== null) yield { kind: "multipleSale", game: id, at, multiple, row, price };
  }
}

/** Lists the cash-outs of singles that customers made in a span, whether or not they count. */
export function* cashOutsMadeIn(
  { bets, departures }: BookState,
  game: number,
  span: Span,
): Generator<{ bet: number; cashOut: SingleCashOut }> {
  const records = departures.ofGame(game);
  const first = countWhile(records.length, (place) => records[place]!.at < span.from);
  for (let place = first; place < records.length && isIn(span, records[place]!.at); place++) {
    const { bet, index, cashOut: sale, posted } = records[place]!;
    if (sale === undefined) continue;
    // A cash-out that counts again has a second record, at a later index.
    const cashOut = cashOutsIn(departures.historyOf(bet), bets.stake.get(bet)).find(
      (each) => each.index === index && each.number === (posted?.cashOut ?? each.number),
    );
    if (cashOut !== undefined) yield { bet, cashOut };
  }
}

/** Lists the cash-outs of multiples that were made in a span and priced by this game, whether or not they count. */
export function* multipleCashOutsMadeIn(
  state: BookState,
  game: GameRecord,
  span: Span,
): Generator<{ multiple: number; row: MultipleRow; cashOut: MultipleCashOut }> {
  const { id } = game.text;
  const decidedAt = decidedAtOf(game) ?? Number.POSITIVE_INFINITY;
  for (const multiple of state.multiplesIndex.soldIn(id)) {
    const row = state.multiples.inMemory(multiple)!;
    if (!isChangeable(row, state.at) || !cashOutTimesOf(row).some((at) => isIn(span, at))) continue;
    const { parts, cashOuts } = recordOf(row);
    for (const cashOut of cashOuts) {
      const wasOpen =
        state.version >= SINCE.dueFromFacts
          ? gamesOpenAt(parts, cashOut).includes(id)
          : cashOut.at <= decidedAt && isLeg(state, id, row);
      if (wasOpen && isIn(span, cashOut.at)) yield { multiple, row, cashOut };
    }
  }
}

/** Lists only the legs, oldest first. */
export function* legsOf(state: BookState, game: number, span: Span = ALL_TIME): Generator<PositionOf<"leg">> {
  for (const multiple of multiplesMadeIn(state, game, span)) {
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
  const ids = multiplesMadeIn(state, game, span);
  const rest = ids.subarray(countWhile(ids.length, (place) => ids[place]! <= last));
  if (rest.length === 0) return { count: 0, sold: [] };
  const legs = state.multiplesIndex.byGame.get(game)!;
  const [first, newest] = [rest[0]!, rest.at(-1)!];
  const gone =
    legs.gone.countBelow(legs.ids.countUpTo(newest)) - legs.gone.countBelow(legs.ids.countUpTo(first - 1));
  const sold = state.multiplesIndex.soldIn(game).filter((id) => id >= first && id <= newest);
  return {
    count: rest.length - gone - sold.length,
    sold: sold.flatMap((id) => legOf(state, game, id) ?? []),
  };
}

/** Returns the ids of the game's multiples that were placed in the span. Some may have left memory. */
export function multiplesMadeIn(
  { multiples, multiplesIndex }: BookState,
  game: number,
  { from, until }: Span,
): Uint32Array {
  const ids = multiplesIndex.idsIn(game);
  // A multiple that has left memory has no time, so the next one in memory stands in for it.
  const timeFrom = (start: number): number => {
    for (let place = start; place < ids.length; place++) {
      const row = multiples.inMemory(ids[place]!);
      if (row !== undefined) return row.numbers[HEAD.placedAt]!;
    }
    return Number.POSITIVE_INFINITY;
  };
  const placedBefore = (time: number): number => countWhile(ids.length, (place) => timeFrom(place) < time);
  return ids.subarray(placedBefore(from), placedBefore(until ?? Number.POSITIVE_INFINITY));
}

function legOf(state: BookState, game: number, multiple: number): PositionOf<"leg"> | undefined {
  const row = state.multiples.inMemory(multiple);
  if (row === undefined || !isLeg(state, game, row)) return undefined;
  return { kind: "leg", game, at: row.numbers[HEAD.placedAt]!, multiple, row };
}

function isLeg(state: BookState, game: number, row: MultipleRow): boolean {
  return (
    isChangeable(row, state.at) &&
    // A builder's leg may have been voided in another of its games, and a span may not have reached the row yet.
    !isVoidedIn(row, game) &&
    spanOverLeg(state.voidedSpans.get(game) ?? [], placingOf(row)) === undefined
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
