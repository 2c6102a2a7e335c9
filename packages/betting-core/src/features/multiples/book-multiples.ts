// Multiples as users of the library read them.

import type { SumColumn } from "../../kernel/base/columns/sum-column.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { ArchiveError } from "../../kernel/base/errors.ts";
import { toBase64 } from "../../kernel/base/hash/base64.ts";
import { bytesOf } from "../../kernel/base/hash/sha256.ts";
import { countWhile } from "../../kernel/base/numbers/count-while.ts";
import { present } from "../../kernel/base/present.ts";
import type { SlipLeg } from "../../kernel/base/refusal-details.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import {
  AMOUNT_MAX,
  type GameId,
  type MinorUnits,
  outcomeKey,
  trusted,
  type UnixMillis,
  type UserId,
} from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { partsSoldOf } from "../../kernel/bets/bet-view.ts";
import type { BetStatus } from "../../kernel/views.ts";
import { NO_ITEMS, type Page, pageOf, type PageQuery } from "../lists/paging.ts";
import { type GradedPick, linesOf, openPick, potentialPayoutOf } from "../due/lines.ts";
import { multipleLeaf } from "../history/multiple-leaf.ts";
import { openedNames } from "../history/named-leaf.ts";
import { hashHistory, inclusionPath } from "../history/tree.ts";
import type { Receipt } from "../receipts/verify-receipt.ts";
import { BuilderPricer } from "./builder-price.ts";
import { Risk } from "./cap.ts";
import { loadsIn } from "./loads.ts";
import { type MultipleRecord, picksOf } from "./multiple-record.ts";
import { type MultipleRow, recordOf } from "./multiple-row.ts";
import { Offer } from "./offer.ts";
import { saleOf } from "./sale-price.ts";
import { type BuilderPrice, foldsOf, type Slip, slipFault } from "./slip.ts";
import type {
  LegView,
  MultiplePreview,
  MultiplesExposureView,
  MultiplesTotalsView,
  MultipleView,
  PickFacts,
} from "./views.ts";

/** Says which multiples to list. */
export interface MultiplesQuery extends PageQuery {
  readonly userId?: UserId;
  readonly gameId?: GameId;
  readonly status?: BetStatus;
}

/** The exposure lists this many results, and as many customers. */
const LARGEST = 20;

/** The queries about multiples. Those that take a time use the book's own by default, and never an earlier one. */
export class BookMultiples {
  readonly #state: BookState;
  readonly #pricer: BuilderPricer;

  constructor(state: BookState) {
    this.#state = state;
    this.#pricer = new BuilderPricer(state);
  }

  /** Returns how many multiples were ever placed. */
  count(): number {
    return this.#state.multiples.count;
  }

  /** Returns one multiple of any customer, or undefined if there is none. */
  get(id: number): MultipleView | undefined {
    const record = this.#recordOf(id);
    return record && this.#viewOf(id, record);
  }

  /** Returns the multiple as it was accepted, whatever became of it since. */
  asPlaced(id: number): MultipleView | undefined {
    const record = this.#recordOf(id);
    if (record === undefined) return undefined;
    const parts = record.parts.map((part) =>
      part.map(({ odds, picks }) => ({
        odds,
        picks: picks.map(({ game, position }) => openPick(game, position)),
      })),
    );
    return this.#viewOf(id, { ...record, parts, status: "open", corrections: [], cashOuts: [] });
  }

  /** Shows the multiple that an event carries. */
  viewOf(id: number, record: MultipleRow): MultipleView {
    return this.#viewOf(id, recordOf(record));
  }

  /**
   * Says whether the multiple has left memory. A command about it then gets `bet_not_found`, because `apply` reads no
   * file.
   */
  isArchived(id: number): boolean {
    return this.#state.multiples.isArchived(id);
  }

  #viewOf(id: number, record: MultipleRecord): MultipleView {
    const { stake, folds, parts, status, corrections } = record;
    const legs = parts[0]!.map(({ odds, picks }, leg): LegView => {
      const place = parts[1]?.[leg];
      return {
        picks: picks.map((pick) => ({ ...this.#factsOf(pick), outcome: outcomeKey(pick.position) })),
        odds: trusted(odds),
        ...(place && { place: { ...this.#factsOf(place.picks[0]!), odds: trusted(place.odds) } }),
      };
    });
    return {
      id,
      userId: this.#state.accounts.nameOf(record.account),
      stake: trusted(stake),
      folds,
      lines: linesOf(legs.length, folds) * parts.length,
      cost: trusted(record.cost),
      potentialPayout: trusted(record.potentialPayout),
      placedAt: trusted(record.placedAt),
      index: trusted(record.index),
      status,
      payout: status === "open" ? null : trusted(record.payout),
      settledAt: status === "open" ? null : trusted(record.changedAt!),
      legs,
      ...partsSoldOf(
        stake,
        record.cashOuts.flatMap((each) => (each.price === null ? [] : [{ ...each, price: each.price }])),
        (left) =>
          potentialPayoutOf(
            left,
            record.folds,
            record.parts.map((part) => part.map(({ odds }) => odds)),
          ),
      ),
      ...(record.keyId !== null && { keyId: record.keyId }),
      ...(corrections.length > 0 && { corrections }),
      ...(this.#isFrozen(id, record) && { underReview: true }),
    };
  }

  #isFrozen(id: number, record: MultipleRecord): boolean {
    const { freezes, games } = this.#state;
    if (freezes.isEmpty) return false;
    const isOnFrozen = ({ game }: { readonly game: number }): boolean =>
      !games.isArchived(game) && freezes.hasGame(games.get(game)!);
    return freezes.hasId("multiple", id) || picksOf(record).some(isOnFrozen);
  }

  /** Lists multiples, newest first. */
  list(query: MultiplesQuery = {}): Page<MultipleView> {
    const { accounts, files, multiples, multiplesIndex, newestMultiples } = this.#state;
    const { userId, gameId, status } = query;
    const view = (id: number): MultipleView | undefined => {
      // An open multiple is in memory, so that search reads no file.
      const record = status === "open" ? multiples.held(id) : this.#recordOf(id);
      if (record === undefined || (status !== undefined && record.status !== status)) return undefined;
      return gameId === undefined || picksOf(record).some(({ game }) => game === gameId)
        ? this.#viewOf(id, record)
        : undefined;
    };
    if (userId === undefined) {
      const before = (id: number): number => Math.min(id - 1, multiples.count);
      return pageOf(files, query, multiples.count, before, view, before);
    }
    const account = accounts.find(userId);
    if (account === 0) return NO_ITEMS;
    if (status === "open") {
      const ids = multiplesIndex.open.of(account);
      const before = (id: number): number =>
        ids[countWhile(ids.length, (place) => ids[place]! < id) - 1] ?? 0;
      return pageOf(files, query, ids.at(-1) ?? 0, before, view, before);
    }
    // A cursor of somebody else's list must not lead into it.
    const before = (id: number): number => {
      const record = this.#recordOf(id);
      return record?.account === account ? record.previous : 0;
    };
    return pageOf(files, query, newestMultiples.get(account)?.id ?? 0, before, view, before);
  }

  /** Lists the user's multiples that wait in play, oldest first. */
  waiting(userId: UserId): { readonly key?: string; readonly decideAt: UnixMillis }[] {
    const { accounts, waiting } = this.#state;
    const own = [...waiting.ofAccount(accounts.find(userId))].filter(({ type }) => type === "placeMultiple");
    return own.map(({ key, decideAt }) => Object.assign(present("key", key), { decideAt }));
  }

  /** Returns the prices that a `placeMultiple` of this slip must carry for its builders. This runs the match model. */
  priceBuilders(slip: Slip, at = 0): BuilderPrice[] {
    return slipFault(slip) === undefined ? this.#pricer.pricesOf(slip, Math.max(at, this.#state.at)) : [];
  }

  /**
   * Returns what the book offers this user for the slip, or a refusal. It tests neither the odds seen nor the user's
   * money.
   */
  preview(userId: UserId, slip: Slip, time = 0): MultiplePreview | Rejection {
    const state = this.#state;
    const at = Math.max(time, state.at);
    const fault = slipFault(slip);
    if (fault !== undefined) return fault;
    if (state.version < SINCE.multiples)
      return { code: "book_version", version: state.version, needs: SINCE.multiples };
    const account = state.accounts.find(userId);
    const offer = new Offer(state, { ...slip, builders: this.priceBuilders(slip, at) }, at);
    const refusal = offer.refusal(account);
    if (refusal !== undefined) return refusal;
    const risk = new Risk(state, { folds: foldsOf(slip), parts: offer.parts });
    const { lines } = risk;
    const preview = {
      legs: offer.legs as SlipLeg[],
      lines,
      cap: trusted<MinorUnits>(risk.cap(account, offer.delayMs > 0, at)),
    };
    if (slip.stake === undefined) return preview;
    const payout = risk.potentialPayout(slip.stake);
    return {
      ...preview,
      cost: trusted(slip.stake * lines),
      potentialPayout: payout > AMOUNT_MAX ? null : trusted(payout),
    };
  }

  /** Returns the price for which the user can sell the multiple, or why there is none. `gainMax` and `stake` are those of the command. */
  cashOutPrice(
    id: number,
    userId: UserId,
    at = 0,
    gainMax?: MinorUnits,
    stake?: MinorUnits,
  ): { readonly price: MinorUnits } | Rejection {
    const state = this.#state;
    const asked = { id, multiple: this.#recordOf(id), account: state.accounts.find(userId), stake };
    const sale = saleOf(state, asked, Math.max(at, state.at), gainMax);
    return "code" in sale ? sale : { price: trusted(sale.price) };
  }

  /**
   * An outcome's load is what the lines on it would win as single bets. The list is empty if no multiple picked the
   * game.
   */
  loads(game: GameId): readonly number[] {
    return loadsIn(this.#state, game) ?? [];
  }

  /** Returns the sums of the fund, in constant time. */
  totals(): MultiplesTotalsView {
    const { amount, free, sums } = this.#state.multiplesFund;
    const { reserves, count, queue } = this.#state.multiplesIndex;
    return {
      fund: trusted(amount),
      reserved: trusted(reserves.total),
      free: trusted(free),
      open: count,
      staked: trusted(sums.staked),
      paid: trusted(sums.paid),
      pending: queue.length,
    };
  }

  /** Returns what ties up most of the fund. It looks at all customers, and at the games that anchor multiples. */
  exposure(): MultiplesExposureView {
    const { accounts, multiplesIndex } = this.#state;
    const { reserves, open, cost } = multiplesIndex;
    const results = largest(reserves.byGame, ({ greatest }) => greatest).map(
      ([game, { outcomes, greatest }]) => {
        const position = outcomes.indexOf(greatest);
        const { gameId, question, label } = this.#factsOf(openPick(game, position));
        const result =
          position < 0 ? { outcome: null, label: null } : { outcome: outcomeKey(position), label };
        return { gameId, question, ...result, reserved: trusted<MinorUnits>(greatest) };
      },
    );
    const customers = largestSums(reserves.byAccount, accounts.count).map(([account, sum]) => ({
      userId: accounts.nameOf(account),
      open: open.of(account).length,
      potentialPayout: trusted<MinorUnits>(sum),
    }));
    return { staked: trusted(cost), worst: trusted(cost - reserves.total), results, customers };
  }

  /** Returns the place of the multiple's leaf in the history. */
  leafIndexOf(id: number): number | undefined {
    return this.#recordOf(id)?.leaf;
  }

  /**
   * Proves that the multiple is in the history. The result is undefined if it is not among the first `size` leaves.
   *
   * @param checkpoint the signed root of the history at that size
   */
  receipt(id: number, size: number, checkpoint: string): Receipt | undefined {
    const state = this.#state;
    const record = this.#recordOf(id);
    if (record === undefined || record.leaf >= size) return undefined;
    hashHistory(state, Math.max(0, size - state.history.hashed));
    const { leaf, games } = multipleLeaf(state, id, record);
    const names = openedNames(state, record.leaf, games);
    const path = inclusionPath(state, record.leaf, size).map((hash) => toBase64(bytesOf(hash)));
    return {
      leaf: toBase64(leaf),
      leafIndex: record.leaf,
      path,
      checkpoint,
      ...(names && { names: toBase64(names) }),
    };
  }

  #recordOf(id: number): MultipleRecord | undefined {
    return Number.isInteger(id) && id >= 1 ? this.#state.multiples.read(id) : undefined;
  }

  #factsOf({ game, position, grade, deduction }: GradedPick): PickFacts {
    const { question, labels } = this.#textOf(game);
    return {
      gameId: trusted(game),
      question,
      label: labels[position] ?? outcomeKey(position),
      ...(grade !== undefined && { grade }),
      ...(deduction > 0 && { deduction }),
    };
  }

  /** A multiple can outlive the records of its first games. Without their file it shows ids in place of names. */
  #textOf(game: number): { readonly question: string; readonly labels: readonly string[] } {
    try {
      return this.#state.games.get(game)!.text;
    } catch (error) {
      if (!(error instanceof ArchiveError)) throw error;
      return { question: `Game ${game}`, labels: [] };
    }
  }
}

/** Works like `largest` for the sums above 0 in the rows up to `last`, without making a list of them all. */
function largestSums(sums: SumColumn, last: number): [number, number][] {
  const top: [number, number][] = [];
  for (let row = 1; row <= last; row++) {
    const sum = sums.get(row);
    if (sum <= (top[LARGEST - 1]?.[1] ?? 0)) continue;
    top.splice(top.findLastIndex(([, other]) => other >= sum) + 1, 0, [row, sum]);
    top.splice(LARGEST);
  }
  return top;
}

/** Returns the entries with the largest sizes. At a tie, the lower key comes first. */
function largest<Value>(
  map: ReadonlyMap<number, Value>,
  sizeOf: (value: Value) => number,
): [number, Value][] {
  return [...map]
    .sort((one, other) => sizeOf(other[1]) - sizeOf(one[1]) || one[0] - other[0])
    .slice(0, LARGEST);
}
