// Lists and sums that follow from the stored multiples.

import { BET } from "../../kernel/base/codes.ts";
import { IdList, NO_IDS } from "../../kernel/base/columns/id-list.ts";
import { IdSet } from "../../kernel/base/columns/id-set.ts";
import type { Image } from "../../kernel/base/columns/image.ts";
import { DigestSum } from "../../kernel/base/hash/digest-sum.ts";
import { Hasher } from "../../kernel/base/hash/hasher.ts";
import { eachOf, eachRow, type Steps } from "../../kernel/base/steps.ts";
import { TAG } from "../../kernel/base/tags.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { StoredIndex } from "../../kernel/snapshot/book-image.ts";
import { openCostOf, unsoldOf } from "../due/unsold.ts";
import { loadsFreedBy, storeFreedLoads } from "./loads.ts";
import { type MultipleRecord, picksOf } from "./multiple-record.ts";
import { packedPick } from "./multiple-row.ts";
import { OpenMultiples } from "./open-multiples.ts";
import { anchorPick, Reserves } from "./reserves.ts";

/**
 * The passes over a queued game's multiples, the most urgent first. A correction, a void or a non-runner takes one pass
 * over all of them. A first result takes the other three: those that it pays, those that are open, and those that
 * have ended and only lack the grade.
 */
export const PASS = { correction: 0, winners: 1, open: 2, ended: 3 } as const;

/** A game that multiples have picked has this row, until it is archived. A correction after that makes it again. */
export interface MultipleGameRecord {
  /** Each outcome has its load here, by position. The list is empty once the game has been in the archive. */
  readonly loads: readonly number[];
  /** This is null unless the game's multiples wait for a visit. */
  readonly queued: {
    /** Games are visited in the order of their tickets. */
    readonly ticket: number;
    /** This is the id of the last multiple that was visited, or 0. */
    readonly after: number;
    /** The fund reserves this much more until the visit is over, for voided legs that it has not reached yet. */
    readonly reserved?: number;
    /** See `PASS`. It is absent for a correction, and before version 8. */
    readonly pass?: number;
  } | null;
}

/** The multiples with a pick in one game. The list lasts as long as one of them is in memory, even if the game is not. */
export class GameLegs {
  /** Some of these multiples may have left memory. */
  readonly ids = new IdList();
  /** The places in `ids` of those that have left. */
  readonly gone = new IdSet();
  /** These of them have a cash-out in their record. */
  readonly sold = new IdList();
  /** Those that have ended could win this much more, if their lost legs were void. */
  unpaid = 0;
  /** By position: the part of the stored load that belongs to those which are lost or void. */
  readonly freedLoads: number[] = [];
  /** This sum changes whenever one of them comes, goes, or gets other grades or another payout. */
  readonly mark = new DigestSum();
  /** By position: a sum that changes when one of them comes, goes, is cashed out or is voided, but with no result. */
  readonly terms: DigestSum[] = [];

  /** This many of them are in memory. */
  get held(): number {
    return this.ids.length - this.gone.size;
  }

  termsOn(position: number): DigestSum {
    while (this.terms.length <= position) this.terms.push(new DigestSum());
    return this.terms[position]!;
  }

  transfer(image: Image): void {
    image.all(this.ids, this.gone, this.sold, this.mark);
    for (let at = 0, count = image.value(this.terms.length); at < count; at++) image.all(this.termsOn(at));
    this.unpaid = image.value(this.unpaid);
    const freed = this.freedLoads;
    for (let at = 0, count = image.value(freed.length); at < count; at++)
      freed[at] = image.value(freed[at] ?? 0);
  }
}

const hasher = new Hasher();
/** What one change adds to the mark of each of its games. */
const markChange = new DigestSum();
const termsChange = new DigestSum();

export class MultiplesIndex implements StoredIndex {
  readonly name = "the index of multiples";
  readonly reserves = new Reserves();
  /** This has the ids of each account's open multiples. `count` is their number in all, and `cost` what they cost. */
  readonly open = new OpenMultiples();
  count = 0;
  cost = 0;
  readonly byGame = new Map<number, GameLegs>();
  /** The multiples of these games wait for a visit, in this order. */
  queue: number[] = [];

  readonly #state: BookState;

  constructor(state: BookState) {
    this.#state = state;
  }

  /** Fills an empty index from the book's tables. */
  *fill(): Steps<this> {
    const { multiples, multipleGames, waiting } = this.#state;
    yield* eachOf(multiples.allHeld(), ([id, multiple]) => this.add(id, multiple));
    for (const record of waiting.all())
      if (record.type === "placeMultiple") this.reserves.count(record.claim, 1);
    const queued = [...multipleGames.entries()].filter(([, row]) => row.queued !== null);
    queued.sort(([, one], [, other]) => one.queued!.ticket - other.queued!.ticket);
    for (const [game, row] of queued) {
      this.queue.push(game);
      this.reserves.total += row.queued!.reserved ?? 0;
    }
    return this;
  }

  transfer(image: Image): void {
    [this.count, this.cost, this.queue] = image.value([this.count, this.cost, this.queue] as const);
    image.all(this.reserves, this.open);
    image.map(this.byGame, () => new GameLegs());
  }

  *verify(): Steps<boolean> {
    const fresh = yield* new MultiplesIndex(this.#state).fill();
    return (yield* this.#checksum()) === (yield* fresh.#checksum());
  }

  /** A hash of all that the rows determine, whatever the order in which they changed. */
  *#checksum(): Steps<string> {
    const { open, reserves } = this;
    const sum = new DigestSum();
    const add = (kind: string, key: number, values: readonly number[]): void => {
      for (const [place, value] of values.entries())
        if (value) sum.add(hasher.start(key).text(kind).word(place).integer(value).finish());
    };
    add("totals", 0, [this.count, this.cost, reserves.total, ...this.queue]);
    for (const [game, sums] of reserves.byGame)
      add("anchor", game, [sums.greatest, sums.ifVoid, ...sums.outcomes]);
    yield* eachRow(1, this.#state.accounts.count, (account) => {
      const ids = open.of(account).filter((id) => open.revisionOf(id) !== 0);
      add("account", account, [reserves.byAccount.get(account), ...ids]);
    });
    for (const [game, { ids, gone, sold, held, unpaid, mark, terms, freedLoads }] of this.byGame) {
      add(
        "terms",
        game,
        terms.flatMap(({ low, high }) => [low, high]),
      );
      add("game", game, [held, unpaid, mark.low, mark.high, ...freedLoads]);
      yield* eachOf(sold.all, (id) => add("sold", game, [id]));
      yield* eachRow(0, ids.length - 1, (place) => {
        if (!gone.has(place)) sum.add(hasher.start(game).word(ids.at(place)).finish());
      });
    }
    return sum.hex();
  }

  /** Adds a multiple, which must be the newest one. */
  add(id: number, multiple: MultipleRecord): void {
    for (const { game } of picksOf(multiple)) {
      const legs = this.byGame.get(game) ?? new GameLegs();
      if (legs.ids.length === 0) this.byGame.set(game, legs);
      legs.ids.add(id);
    }
    this.change(id, undefined, multiple);
  }

  /** Moves all sums from one state of a multiple to the next. It has none before it comes, and none once it has left. */
  change(id: number, before: MultipleRecord | undefined, after: MultipleRecord | undefined): void {
    const multiple = (after ?? before)!;
    markChange.reset();
    if (before !== undefined) markChange.remove(markOf(id, before));
    if (after !== undefined) markChange.add(markOf(id, after));
    termsChange.reset();
    if (before !== undefined) termsChange.remove(termsOf(id, before));
    if (after !== undefined) termsChange.add(termsOf(id, after));
    const unpaid = unpaidOf(after) - unpaidOf(before);
    const sold = Number(isSold(after)) - Number(isSold(before));
    for (const { game, position } of picksOf(multiple)) {
      const legs = this.byGame.get(game)!;
      legs.mark.add(markChange);
      legs.termsOn(position).add(termsChange);
      legs.unpaid += unpaid;
      if (sold > 0) legs.sold.add(id);
      if (sold < 0) legs.sold.remove(id);
    }
    this.open.follow(multiple.account, id, after?.status === "open");
    if (before !== undefined && after !== undefined && countsAlike(before, after)) return;
    if (before !== undefined) this.#count(before, -1);
    if (after !== undefined) this.#count(after, 1);
  }

  /** Takes out a multiple that leaves memory. */
  remove(id: number, multiple: MultipleRecord): void {
    this.change(id, multiple, undefined);
    storeFreedLoads(this.#state, multiple);
    for (const { game } of picksOf(multiple)) {
      const { ids, gone } = this.byGame.get(game)!;
      gone.add(ids.countUpTo(id) - 1);
      if (gone.size === ids.length) this.byGame.delete(game);
    }
  }

  /**
   * Queues a game whose grades have changed, in constant time. If it is queued already, its list starts again.
   *
   * @param reserve what the fund is to reserve more until the visit is over
   */
  enqueue(game: number, reserve = 0, isFirstResult = false): void {
    const { multipleGames, version } = this.#state;
    if (!this.follows(game)) return;
    const { loads, queued } = multipleGames.get(game) ?? { loads: [], queued: null };
    const ticket = queued?.ticket ?? (multipleGames.get(this.queue.at(-1) ?? 0)?.queued?.ticket ?? 0) + 1;
    const reserved = (queued?.reserved ?? 0) + reserve;
    if (queued === null) this.queue.push(game);
    this.reserves.total += reserve;
    const hasPasses = isFirstResult && queued === null && version >= SINCE.winnersFirst;
    multipleGames.put(game, {
      loads,
      queued: {
        ticket,
        after: 0,
        ...(reserved > 0 && { reserved }),
        ...(hasPasses && { pass: PASS.winners }),
      },
    });
  }

  /** Lists the queued games that are in this pass. */
  queuedIn(pass: number): number[] {
    const { multipleGames } = this.#state;
    return this.queue.filter((game) => (multipleGames.get(game)!.queued!.pass ?? PASS.correction) === pass);
  }

  /** Whether a new result of the game reaches multiples. In an older book it does not once the game was archived. */
  follows(game: number): boolean {
    const { multipleGames, version } = this.#state;
    return multipleGames.get(game) !== undefined || (version >= SINCE.positions && this.byGame.has(game));
  }

  /** Returns the ascending ids of the game's multiples, or of those after this one. Some may have left memory. */
  idsIn(game: number, after = 0): Uint32Array {
    const ids = this.byGame.get(game)?.ids;
    return ids?.all.subarray(ids.countUpTo(after)) ?? NO_IDS;
  }

  /** Returns the ascending ids of those that have a cash-out in their record. */
  soldIn(game: number): number[] {
    return [...(this.byGame.get(game)?.sold.all ?? [])];
  }

  /** Counts a multiple into the loads and reserves, or takes it out with a sign of −1. */
  #count(multiple: MultipleRecord, sign: 1 | -1): void {
    for (const { game, position, load } of loadsFreedBy(multiple)) {
      const { freedLoads } = this.byGame.get(game)!;
      freedLoads[position] = (freedLoads[position] ?? 0) + sign * load;
    }
    if (multiple.status !== "open") return;
    this.count += sign;
    this.cost += sign * openCostOf(multiple);
    this.reserves.count(multiple, sign);
  }
}

function markOf(id: number, multiple: MultipleRecord): Hasher {
  const { status, payout, parts } = multiple;
  hasher.start(TAG.preview).integer(id).word(BET[status]).integer(payout);
  for (const part of parts)
    for (const { picks } of part) for (const pick of picks) hasher.word(packedPick(pick));
  if (isSold(multiple) && status !== "cashedOut") hasher.integer(unsoldOf(multiple).stake);
  return hasher.finish();
}

/** Stake, odds and picks never change, so the id stands for them. The price of a cash-out follows the results. */
function termsOf(id: number, { isVoidedByHand, cashOuts }: MultipleRecord): Hasher {
  hasher.start(TAG.preview).integer(id).word(Number(isVoidedByHand));
  for (const { index, stake } of cashOuts) hasher.integer(index).integer(stake);
  return hasher.finish();
}

function unpaidOf(multiple: MultipleRecord | undefined): number {
  const hasResult = multiple?.status === "won" || multiple?.status === "lost";
  return hasResult ? multiple.potentialPayout - multiple.payout : 0;
}

function isSold(multiple: MultipleRecord | undefined): boolean {
  return multiple !== undefined && multiple.cashOuts.length > 0;
}

/** Most changes only grade a leg, which moves no load and no reserve. */
function countsAlike(before: MultipleRecord, after: MultipleRecord): boolean {
  if (before.status !== after.status || isSold(before) || isSold(after)) return false;
  const { anchor } = before;
  return anchor === null || anchorPick(before, anchor).isVoided === anchorPick(after, anchor).isVoided;
}
