// What voiding the positions of some games in a span of time would do. It changes nothing, so the commands and their
// preview share it.

import { BET } from "../../base/codes.ts";
import { invalid } from "../../base/rejected.ts";
import type { Rejection } from "../../base/rejections.ts";
import { TAG } from "../../base/tags.ts";
import { SINCE } from "../../base/versions.ts";
import type { BookState } from "../../state/book-state.ts";
import { freeMoneyOf } from "../../state/payouts/margin.ts";
import type { GameRecord } from "../../state/tables/game-record.ts";
import { resultNumber } from "../../state/tables/game-result.ts";
import type { WaitingRecord } from "../../state/tables/waiting-table.ts";
import { excessOfVoiding, type Voiding } from "../bets/voiding.ts";
import { gradedParts } from "../multiples/grade-picks.ts";
import type { MultipleRecord } from "../multiples/multiple-record.ts";
import { HEAD, type MultipleRow, recordOf } from "../multiples/multiple-row.ts";
import { standingOf } from "../multiples/payout.ts";
import { isSold, type Position, positionsOf, type Span } from "./positions.ts";

/** One entry voids at most this many singles and sales. Legs have no limit. */
export const VOIDED_MAX = 1_000;
/** The entry itself brings this many multiples up to date, and ticks do the rest. */
export const LEGS_AT_ONCE = 256;
/** A game remembers this many spans. */
const SPANS_MAX = 100;

/** What is voided in one game. A multiple or a waiting request with several of the games counts in the first. */
export interface GameVoids extends Voiding {
  readonly bets: number[];
  readonly waiting: WaitingRecord[];
  legs: number;
  sales: number;
  /** Ticks bring this many of the legs' multiples up to date, which costs the fund at most `reserve`. */
  later: number;
  reserve: number;
}

export interface VoidsPlan {
  readonly span: Span;
  readonly games: readonly GameVoids[];
  /** The entry itself changes these multiples. */
  readonly multiples: readonly PlannedMultiple[];
  /** These are the first positions of the list, for people to read. */
  readonly listed: readonly Position[];
}

export interface PlannedMultiple {
  readonly id: number;
  readonly before: MultipleRecord;
  readonly after: MultipleRecord;
}

/** @param games none of them may be closed to voids */
export function planVoids(state: BookState, games: readonly GameRecord[], span: Span): VoidsPlan | Rejection {
  const byGame = new Map(games.map((game) => [game.text.id, noVoids(game)]));
  const listed: Position[] = [];
  const late = new Set<number>();
  const atOnce = new Map<number, MultipleRow>();
  let count = 0;
  for (const position of positionsOf(state, games, span)) {
    if (!isVoidable(state, position)) continue;
    const voids = byGame.get(position.game)!;
    switch (position.kind) {
      case "single":
        voids.bets.push(position.bet);
        count++;
        break;
      case "leg": {
        const { multiple, row } = position;
        if (games.length > 1 && late.size === late.add(multiple).size) continue;
        voids.legs++;
        if (atOnce.size < LEGS_AT_ONCE) atOnce.set(multiple, row);
        else {
          voids.later++;
          voids.reserve += mostThatVoidCosts(row);
        }
        break;
      }
      case "waiting":
        voids.waiting.push(position.record);
        break;
      case "sale":
      case "multipleSale":
        break;
      default:
        position satisfies never;
    }
    if (count > VOIDED_MAX)
      return invalid("from", `covers more than ${VOIDED_MAX} bets; name a shorter time`);
    if (listed.length < VOIDED_MAX) listed.push(position);
  }
  const touched = [...byGame.values()].filter((voids) => voids.bets.length > 0 || needsSpan(voids));
  const full = touched.find(
    (voids) => needsSpan(voids) && state.voidedSpans.get(voids.game.text.id)?.length === SPANS_MAX,
  );
  if (full !== undefined) {
    const { id } = full.game.text;
    return invalid("from", `game ${id} has ${SPANS_MAX} voided spans of time; void its bets one by one`);
  }
  const voided = new Set(byGame.keys());
  const multiples = Array.from(atOnce, ([id, row]) => {
    const before = recordOf(row);
    const parts = gradedParts(state, before, { voided });
    return { id, before, after: { ...before, parts, ...standingOf({ ...before, parts }) } };
  });
  return { span, games: touched, multiples, listed };
}

function noVoids(game: GameRecord): GameVoids {
  return { game, bets: [], waiting: [], legs: 0, sales: 0, later: 0, reserve: 0 };
}

export function needsSpan({ legs, waiting, sales }: GameVoids): boolean {
  return legs + waiting.length + sales > 0;
}

/** An older book voids only singles that stand. */
function isVoidable(state: BookState, position: Position): boolean {
  if (position.kind === "single") return !isSold(state, position.bet);
  if (position.kind === "leg" && position.row.numbers[HEAD.status] === BET.cashedOut) return false;
  return state.version >= SINCE.positions && (position.kind === "leg" || position.kind === "waiting");
}

/**
 * Bounds what a voided leg adds to the fund's payouts and reserve, without unpacking the multiple. An open multiple may
 * lose its anchor, and one that has ended may win after all.
 */
function mostThatVoidCosts({ numbers }: MultipleRow): number {
  const isOpen = numbers[HEAD.status] === BET.open;
  return isOpen ? numbers[HEAD.ifVoid]! : Math.max(0, numbers[HEAD.potentialPayout]! - numbers[HEAD.payout]!);
}

/** Returns by how much the games and the fund could then lose more than they may. */
export function excessOfPlan(state: BookState, plan: VoidsPlan): number {
  return excessOfGames(state, plan) + excessOfFund(state, plan);
}

function excessOfGames(state: BookState, { games }: VoidsPlan): number {
  let excess = 0;
  let growth = 0;
  for (const voids of games.filter(hasSingles)) {
    const { game } = voids;
    excess += excessOfVoiding(state, voids);
    if (games.length > 1 && game.result === null)
      growth += excessOfVoiding(state, voids, game.text.pricing.margin);
  }
  // Each game was tested alone, but all their margins grow from the same free money.
  return Math.max(excess, growth - Math.max(0, freeMoneyOf(state)));
}

export function hasSingles({ bets }: GameVoids): boolean {
  return bets.length > 0;
}

/** Only what the voids add to a shortfall counts, so those that help the fund need no force. */
export function excessOfFund(state: BookState, { games, multiples }: VoidsPlan): number {
  const { reserves } = state.multiplesIndex;
  const count = (sign: 1 | -1): void => {
    for (const { before, after } of multiples) {
      if (before.status === "open") reserves.count(before, sign === 1 ? -1 : 1);
      if (after.status === "open") reserves.count(after, sign);
    }
  };
  const { free } = state.multiplesFund;
  count(1);
  let cost = free - state.multiplesFund.free;
  count(-1);
  for (const { before, after } of multiples) cost += after.payout - before.payout;
  for (const { reserve } of games) cost += reserve;
  return Math.max(0, cost - Math.max(0, free));
}

/** Sixteen hexadecimal digits over what the plan does to money. Waiting requests are left out: they last seconds. */
export function hashOfPlan({ hasher }: BookState, { games, multiples }: VoidsPlan): string {
  hasher.start(TAG.preview);
  for (const { game, bets, legs, sales, reserve } of games) {
    if (bets.length + legs + sales === 0) continue;
    hasher.word(game.text.id).integer(resultNumber(game.result)).word(legs).word(sales).integer(reserve);
    for (const bet of bets) hasher.integer(bet);
  }
  for (const { id, after } of multiples) hasher.integer(id).text(after.status).integer(after.payout);
  return hasher.finish().hex();
}
