// What voiding the positions of some games in a span of time would do. It changes nothing, so the commands and their
// preview share it.

import { BET } from "../../base/codes.ts";
import { invalid } from "../../base/rejected.ts";
import type { Rejection } from "../../base/rejections.ts";
import { SINCE } from "../../base/versions.ts";
import type { BookState } from "../../state/book-state.ts";
import { isWithdrawn } from "../../state/payouts/standing.ts";
import type { GameRecord } from "../../state/tables/game-record.ts";
import type { WaitingRecord } from "../../state/tables/waiting-table.ts";
import type { Voiding } from "../bets/voiding.ts";
import { gradedParts } from "../multiples/grade-picks.ts";
import type { MultipleRecord } from "../multiples/multiple-record.ts";
import { HEAD, type MultipleRow, recordOf } from "../multiples/multiple-row.ts";
import { standingOf } from "../multiples/payout.ts";
import { standingAfter } from "../multiples/sale-price.ts";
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
const LEGS_READ_MAX = 4_096;
/** A game remembers this many spans. */
const SPANS_MAX = 100;

const TOO_MANY = invalid(
  "from",
  `covers more than ${VOIDED_MAX} bets, of which a sale counts as four; name a shorter time`,
);

/** What is voided in one game. A multiple or a waiting request with several of the games counts in the first. */
export interface GameVoids extends Voiding {
  readonly span: Span;
  readonly bets: number[];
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
}

interface PlannedMultiple {
  readonly id: number;
  readonly before: MultipleRecord;
  readonly after: MultipleRecord;
}

/** @param games none of them may be closed to voids */
export function planVoids(
  state: BookState,
  games: readonly GameRecord[],
  span: Spans,
): VoidsPlan | Rejection {
  const planner = new VoidsPlanner(state, games, span);
  for (const position of positionsOf(state, games, span, LEGS_READ_MAX)) {
    planner.add(position);
    if (planner.work > VOIDED_MAX) return TOO_MANY;
  }
  planner.addUnreadLegs();
  if (planner.work > VOIDED_MAX) return TOO_MANY;
  const { plan } = planner;
  const full = plan.games.find(
    (voids) => needsSpan(voids) && state.voidedSpans.get(voids.game.text.id)?.length === SPANS_MAX,
  );
  if (full === undefined) return plan;
  return invalid("from", `game ${full.game.text.id} has ${SPANS_MAX} voided spans; void its bets one by one`);
}

/** Plans as many singles of a span as one entry takes. It notes no span, so the legs wait for a later entry. */
export function planFirstSingles(state: BookState, games: readonly GameRecord[], span: Spans): VoidsPlan {
  const planner = new VoidsPlanner(state, games, span);
  for (const position of positionsOf(state, games, span, 0)) {
    if (position.kind === "single" || position.kind === "sale") planner.add(position);
    if (planner.work >= VOIDED_MAX) break;
  }
  const { plan } = planner;
  for (const voids of plan.games) voids.sales = 0;
  return plan;
}

/** Sorts positions into a plan. It needs a game's singles before its sales, as `positionsOf` lists them. */
class VoidsPlanner {
  readonly #state: BookState;
  readonly #byGame: ReadonlyMap<number, GameVoids>;
  readonly #listed: Position[] = [];
  #soldSingles = 0;
  readonly #bets = new Set<number>();
  readonly #late = new Set<number>();
  readonly #multiples = new Map<number, PlannedMultiple>();
  /** Each game has the multiple of its last leg here. */
  readonly #lastLegs = new Map<number, number>();
  #legsRead = 0;
  #soldMultiples = 0;

  constructor(state: BookState, games: readonly GameRecord[], spans: Spans) {
    this.#state = state;
    this.#byGame = new Map(games.map((game) => [game.text.id, noVoids(game, spanIn(spans, game.text.id))]));
  }

  /** This many singles and sold multiples are planned. A sold one takes longer, so it counts four times. */
  get work(): number {
    return this.#bets.size + 3 * this.#soldSingles + 4 * this.#soldMultiples;
  }

  get plan(): VoidsPlan {
    const games = [...this.#byGame.values()].filter((voids) => hasSingles(voids) || needsSpan(voids));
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
  addUnreadLegs(): void {
    if (this.#legsRead < LEGS_READ_MAX) return;
    const { byGame, reserves } = this.#state.multiplesIndex;
    for (const [game, voids] of this.#byGame) {
      const { count, sold } = legsAfter(this.#state, game, voids.span, this.#lastLegs.get(game) ?? 0);
      for (const leg of sold) if (this.work <= VOIDED_MAX) this.add(leg);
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

  #takeBet({ kind, bet }: PositionOf<"single" | "sale">, voids: GameVoids): void {
    const { bets, departures } = this.#state;
    this.#bets.add(bet);
    if (departures.isSold(bet)) {
      voids.sales++;
      this.#soldSingles++;
    }
    // Without its sale, a bet on a withdrawn outcome is void already.
    const stays = kind === "sale" || isWithdrawn(voids.game, bets.outcome.get(bet));
    (stays ? voids.unsold : voids.bets).push(bet);
  }

  #takeLeg(position: PositionOf<"leg">, voids: GameVoids): boolean {
    const { game, multiple, row } = position;
    this.#legsRead++;
    this.#lastLegs.set(game, multiple);
    if (this.#byGame.size > 1 && this.#late.size === this.#late.add(multiple).size) return false;
    voids.legs++;
    const isSold = row.numbers[HEAD.status] === BET.cashedOut;
    if (!isSold && this.#multiples.size - this.#soldMultiples === LEGS_AT_ONCE) {
      voids.later++;
      voids.reserve += mostThatVoidCosts(row);
    } else if (!this.#multiples.has(multiple)) this.#takeMultiple(position, voids);
    return true;
  }

  /**
   * A sale outside the span stays, at the price that it has without the late leg. It is undone too if it has no such
   * price, or if no leg is left.
   */
  #takeMultiple({ multiple: id, row }: PositionOf<"leg" | "multipleSale">, voids: GameVoids): void {
    const before = recordOf(row);
    const late = [...this.#byGame].filter(([, { span }]) => isIn(span, before.placedAt));
    const parts = gradedParts(this.#state, before, { voided: new Set(late.map(([game]) => game)) });
    let standing: Pick<MultipleRecord, "status" | "payout"> = standingOf({ ...before, parts });
    if (before.status === "cashedOut") {
      this.#soldMultiples++;
      const stays =
        before.sale !== undefined && !isIn(voids.span, before.sale.at) && standing.status !== "void";
      if (stays) standing = standingAfter(before, parts);
      else voids.sales++;
    }
    this.#multiples.set(id, { id, before, after: { ...before, parts, ...standing } });
  }
}

function noVoids(game: GameRecord, span: Span): GameVoids {
  return { game, span, bets: [], unsold: [], waiting: [], legs: 0, sales: 0, later: 0, reserve: 0 };
}

export function needsSpan({ legs, waiting, sales }: GameVoids): boolean {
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
