// What voiding the positions of some games in a span of time would do. It changes nothing, so the commands and their
// preview share it.

import { BET } from "../../kernel/base/codes.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { withoutCashOuts } from "../due/due.ts";
import { type Facts, factsOf } from "../due/facts.ts";
import { movesDue } from "../due/moves.ts";
import { plannedSpan, type VoidedSpan } from "../due/voided-spans.ts";
import { isVoid, type Move } from "../../kernel/bets/bet-history.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import type { WaitingRecord } from "../in-play/waiting-table.ts";
import { cashOutsUndoneBy, type Voiding } from "../corrections/voiding.ts";
import { asDue, repricedBy } from "../multiples/change-multiple.ts";
import type { MultipleRecord } from "../multiples/multiple-record.ts";
import { HEAD, type MultipleRow, recordOf } from "../multiples/multiple-row.ts";
import { isSpanNeeded } from "./is-span-needed.ts";
import {
  isIn,
  legsAfter,
  type Position,
  type PositionOf,
  positionsOf,
  type Span,
  spanIn,
  type Spans,
} from "./positions.ts";

/** One entry voids at most this many singles and sales. Legs have no limit. */
export const VOIDED_MAX = 1_000;
/** The entry itself brings this many multiples up to date, and ticks do the rest. */
const LEGS_AT_ONCE = 256;
/** It reads this many legs, in a few milliseconds. It only counts any further ones. */
export const LEGS_READ_MAX = 4_096;
/** A game remembers this many spans, and this many that have voided more than singles. */
const SPANS_MAX = 500;
const LARGE_SPANS_MAX = 100;

/** A long span that is voided in slices leaves one for each, so slices have their own bound. */
const SLICES_MAX = 2_000;

export const TOO_MANY = invalid(
  "from",
  `covers more than ${VOIDED_MAX} bets, of which a sale counts as four; name a shorter time`,
);

/** What is voided in one game. A multiple or a waiting request with several of the games counts in the first. */
export interface GameVoids extends Voiding {
  readonly span: Span;
  readonly bets: number[];
  /** These singles stay, and lose a cash-out. */
  readonly unsold: number[];
  readonly waiting: WaitingRecord[];
  legs: number;
  sales: number;
  /** Ticks bring this many of the legs' multiples up to date, which costs the fund at most `reserve`. */
  later: number;
  reserve: number;
}

export interface VoidsPlan {
  readonly games: readonly GameVoids[];
  /** The entry itself changes these multiples. */
  readonly multiples: readonly PlannedMultiple[];
  /** These are the first positions of the list, for people to read. */
  readonly listed: readonly Position[];
  /** The plan is a slice of its span, whose rest begins at this time. */
  readonly nextFrom?: number;
}

interface PlannedMultiple {
  readonly id: number;
  readonly before: MultipleRecord;
  readonly after: MultipleRecord;
  /** Version 4 undoes a sale for good, by a decision. */
  readonly undoesSale?: true;
}

/**
 * Plans an admin's void of a span.
 *
 * @param games all of them must take spans
 * @param sliceMax the span is a slice, with at most this many singles and sales
 */
export function planSpan(
  state: BookState,
  games: readonly GameRecord[],
  span: Span,
  sliceMax?: number,
): VoidsPlan | Rejection {
  const plan = planVoids(state, games, span, factsAfterVoid(state, games, span), sliceMax);
  if ("code" in plan || state.version < SINCE.dueFromFacts) return plan;
  // A span that voids nothing now is still kept if a corrected start could bring back what it covers.
  const all = games.flatMap((game): GameVoids | [] => {
    const voids = plan.games.find((each) => each.game.text.id === game.text.id);
    return voids ?? (isSpanNeeded(state, game, span) ? noVoids(game, span) : []);
  });
  return tooManySpans(state, all, sliceMax !== undefined) ?? { ...plan, games: all };
}

/** @param facts as they are with the spans */
export function planVoids(
  state: BookState,
  games: readonly GameRecord[],
  spans: Spans,
  facts: Facts,
  workMax = VOIDED_MAX,
): VoidsPlan | Rejection {
  const planner = new VoidsPlanner(state, games, spans, facts);
  for (const position of positionsOf(state, games, spans, LEGS_READ_MAX)) {
    planner.add(position);
    if (planner.work > workMax) return TOO_MANY;
  }
  planner.addUnreadLegs(workMax);
  if (planner.work > workMax) return TOO_MANY;
  const { plan } = planner;
  return (
    (state.version < SINCE.dueFromFacts
      ? tooManySpans(state, plan.games.filter(hasMoreThanSingles))
      : undefined) ?? plan
  );
}

/** Plans as many singles of a span as one entry takes, and no legs. `hasAll` says whether that was all of them. */
export function planFirstSingles(
  state: BookState,
  games: readonly GameRecord[],
  spans: Spans,
  facts: Facts,
): VoidsPlan & { readonly hasAll: boolean } {
  const planner = new VoidsPlanner(state, games, spans, facts);
  for (const position of positionsOf(state, games, spans, 0)) {
    if (position.kind === "single" || position.kind === "sale") planner.add(position);
    if (planner.work >= VOIDED_MAX) break;
  }
  const { plan } = planner;
  for (const voids of plan.games) voids.sales = 0;
  return { ...plan, hasAll: planner.work < VOIDED_MAX };
}

function tooManySpans(
  { voidedSpans }: BookState,
  games: readonly GameVoids[],
  isSlice = false,
): Rejection | undefined {
  for (const voids of games) {
    const { id } = voids.game.text;
    const spans = voidedSpans.get(id) ?? [];
    const large = spans.filter(
      ({ legs, waiting, sales, byStart }) => byStart === true || legs + waiting + sales > 0,
    );
    const isFull =
      spans.length >= SPANS_MAX || (hasMoreThanSingles(voids) && large.length >= LARGE_SPANS_MAX);
    if (isSlice ? spans.length >= SLICES_MAX : isFull)
      return invalid("from", `game ${id} has ${spans.length} voided spans; void its bets one by one`);
  }
  return undefined;
}

/** Returns the facts as they are once an admin has voided the span. */
export function factsAfterVoid(state: BookState, games: readonly GameRecord[], span: Span): Facts {
  return factsWithSpan(state, games, () => ({ ...plannedSpan(span), coversAll: true }));
}

function factsWithSpan(
  state: BookState,
  games: readonly GameRecord[],
  spanOf: (game: number) => VoidedSpan,
): Facts {
  const spans = games.map(
    ({ text: { id } }) => [id, [...(state.voidedSpans.get(id) ?? []), spanOf(id)]] as const,
  );
  return factsOf(state, { spans: new Map(spans) });
}

/** Sorts positions into a plan. It needs a game's singles before its sales, as `positionsOf` lists them. */
class VoidsPlanner {
  readonly #state: BookState;
  readonly #facts: Facts;
  /** The spans of version 4 reach a multiple only through its legs. */
  readonly #oldFacts: Facts;
  readonly #byGame: ReadonlyMap<number, GameVoids>;
  readonly #listed: Position[] = [];
  #soldSingles = 0;
  readonly #bets = new Map<number, readonly Move[]>();
  readonly #late = new Set<number>();
  readonly #multiples = new Map<number, PlannedMultiple>();
  /** Each game has the multiple of its last leg here. */
  readonly #lastLegs = new Map<number, number>();
  #legsRead = 0;
  #plainMultiples = 0;
  #soldMultiples = 0;

  constructor(state: BookState, games: readonly GameRecord[], spans: Spans, facts: Facts) {
    this.#state = state;
    this.#facts = facts;
    this.#oldFacts = factsWithSpan(state, games, (game) => plannedSpan(spanIn(spans, game)));
    this.#byGame = new Map(games.map((game) => [game.text.id, noVoids(game, spanIn(spans, game.text.id))]));
  }

  /** This many singles and sold multiples are planned. A sold one takes longer, so it counts four times. */
  get work(): number {
    return this.#bets.size + 3 * this.#soldSingles + 4 * this.#soldMultiples;
  }

  get plan(): VoidsPlan {
    const games = [...this.#byGame.values()]
      .filter((voids) => hasSingles(voids) || hasMoreThanSingles(voids))
      .map((voids) => ({
        ...voids,
        moves: [...voids.unsold, ...voids.bets].flatMap((bet) => this.#bets.get(bet)!),
      }));
    return { games, multiples: [...this.#multiples.values()], listed: this.#listed };
  }

  add(position: Position): void {
    const { departures, version } = this.#state;
    // An older book voids only singles that stand.
    if (version < SINCE.positions && (position.kind !== "single" || departures.isSold(position.bet))) return;
    if (this.#take(position, this.#byGame.get(position.game)!) && this.#listed.length < VOIDED_MAX)
      this.#listed.push(position);
  }

  /** Adds the legs that the list has left out. The fund must then cover the most that all legs of their games can cost. */
  addUnreadLegs(workMax: number): void {
    if (this.#legsRead < LEGS_READ_MAX) return;
    const { byGame, reserves } = this.#state.multiplesIndex;
    for (const [game, voids] of this.#byGame) {
      const { count, sold } = legsAfter(this.#state, game, voids.span, this.#lastLegs.get(game) ?? 0);
      for (const leg of sold) if (this.work <= workMax) this.add(leg);
      if (count === 0) continue;
      voids.legs += count;
      voids.later += count;
      voids.reserve = (reserves.byGame.get(game)?.ifVoid ?? 0) + byGame.get(game)!.unpaid;
    }
  }

  /** @returns false if another of the games had the same multiple */
  #take(position: Position, voids: GameVoids): boolean {
    switch (position.kind) {
      case "single":
      case "sale":
        if (!this.#bets.has(position.bet)) this.#takeBet(position, voids);
        return true;
      case "multipleSale":
        if (this.#multiples.has(position.multiple)) return false;
        this.#takeMultiple(position, voids);
        return true;
      case "leg":
        return this.#takeLeg(position, voids);
      case "waiting":
        voids.waiting.push(position.record);
        return true;
      default:
        return position satisfies never;
    }
  }

  #takeBet({ bet }: PositionOf<"single" | "sale">, voids: GameVoids): void {
    const moves = movesDue(this.#state, bet, this.#facts);
    const sales = cashOutsUndoneBy(moves).length;
    this.#bets.set(bet, moves);
    voids.sales += sales;
    this.#soldSingles += sales;
    (moves.some(isVoid) ? voids.bets : voids.unsold).push(bet);
  }

  #takeLeg(position: PositionOf<"leg">, voids: GameVoids): boolean {
    const { game, multiple, row } = position;
    this.#legsRead++;
    this.#lastLegs.set(game, multiple);
    if (this.#byGame.size > 1 && this.#late.size === this.#late.add(multiple).size) return false;
    voids.legs++;
    const isSold = row.numbers[HEAD.status] === BET.cashedOut || row.cashOuts !== undefined;
    if (!isSold && this.#plainMultiples === LEGS_AT_ONCE) {
      voids.later++;
      voids.reserve += mostThatVoidCosts(row);
    } else if (!this.#multiples.has(multiple)) this.#takeMultiple(position, voids);
    return true;
  }

  #takeMultiple({ multiple: id, row }: PositionOf<"leg" | "multipleSale">, voids: GameVoids): void {
    const before = recordOf(row);
    const planned =
      this.#state.version >= SINCE.dueFromFacts
        ? { after: asDue(before, this.#facts) }
        : decideAsVersion4(before, voids.span, this.#oldFacts);
    if (before.cashOuts.length === 0) this.#plainMultiples++;
    this.#soldMultiples += before.cashOuts.length;
    voids.sales += repricedBy(before, planned.after).filter(({ after }) => after === null).length;
    this.#multiples.set(id, { id, before, ...planned });
  }
}

/**
 * A sale outside the span stays, at the price that it has without the late leg. It is undone too if it has no such
 * price, or if no leg is left.
 */
function decideAsVersion4(
  before: MultipleRecord,
  span: Span,
  facts: Facts,
): Omit<PlannedMultiple, "id" | "before"> {
  const [sale] = before.cashOuts;
  const unsold = asDue(withoutCashOuts(before), facts);
  if (sale === undefined) return { after: unsold };
  const stays = sale.fixedPrice === undefined && !isIn(span, sale.at) && unsold.status !== "void";
  return stays ? { after: asDue(before, facts) } : { after: unsold, undoesSale: true };
}

function noVoids(game: GameRecord, span: Span): GameVoids {
  return {
    game,
    span,
    bets: [],
    unsold: [],
    moves: [],
    waiting: [],
    legs: 0,
    sales: 0,
    later: 0,
    reserve: 0,
  };
}

/** Before version 5, only such voids leave a span. */
export function hasMoreThanSingles({ legs, waiting, sales }: GameVoids): boolean {
  return legs + waiting.length + sales > 0;
}

function hasSingles({ bets, unsold }: GameVoids): boolean {
  return bets.length + unsold.length > 0;
}

/**
 * Returns the games with singles to void, in the order in which the entry takes them. A margin that grows has its own row
 * in the audit log. So open games come first, and the house's money in the row of the void covers only the others.
 */
export function singlesInTurn({ games }: VoidsPlan): GameVoids[] {
  const isDecided = ({ game }: GameVoids): number => Number(game.result !== null);
  return games.filter(hasSingles).toSorted((one, other) => isDecided(one) - isDecided(other));
}

/**
 * Bounds what a voided leg adds to the fund's payouts and reserve, without unpacking the multiple. An open multiple may
 * lose its anchor, and one that has ended may win after all.
 */
function mostThatVoidCosts({ numbers }: MultipleRow): number {
  const isOpen = numbers[HEAD.status] === BET.open;
  return isOpen ? numbers[HEAD.ifVoid]! : Math.max(0, numbers[HEAD.potentialPayout]! - numbers[HEAD.payout]!);
}
