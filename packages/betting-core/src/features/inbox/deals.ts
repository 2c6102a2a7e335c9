// Bets and cash-outs, of singles and multiples, in one form. All of this reads only what is in memory.

import type { BookState } from "../../all-features/book-state.ts";
import { CAUSE } from "../../kernel/base/codes.ts";
import { ODDS_SCALE } from "../../kernel/base/units.ts";
import type { Position } from "../positions/positions.ts";

/** A customer has backed an outcome, or has got out of it by a cash-out. A multiple has a deal for each pick. */
export interface Deal {
  readonly account: number;
  readonly at: number;
  readonly game: number;
  readonly outcome: number;
  readonly isCashOut: boolean;
  /** The stake, or the price of the cash-out. */
  readonly amount: number;
  /** What it can bring: the stake times the odds of this leg, or the price again. */
  readonly size: number;
}

export function dealOf(state: BookState, position: Position): Deal | undefined {
  if (position.kind === "waiting") return undefined;
  const { at, game } = position;
  const price = "price" in position ? position.price : undefined;
  if ("bet" in position) return ofSingle(state, position.bet, at, price);
  return ofMultiple(state, position.multiple, at, price).find((deal) => deal.game === game);
}

/** The deals in so many of the account's latest ledger rows, newest first. */
export function* latestDealsOf(state: BookState, account: number, rowsMax: number): Generator<Deal> {
  const { accounts, archive, ledger } = state;
  let row = accounts.lastPosting.get(account);
  for (let left = rowsMax; left > 0 && row > archive.floor.ledger; left--, row = ledger.previous.get(row))
    yield* dealsInRow(state, row);
}

function dealsInRow(state: BookState, row: number): Deal[] {
  const { archive, departures, ledger, multiples } = state;
  const [cause, id, at] = [ledger.cause.get(row), ledger.reference.get(row), ledger.at.get(row)];
  const isOfRow = ({ index }: { readonly index: number }): boolean => index === ledger.index.get(row);
  if (cause === CAUSE.stake) return [ofSingle(state, id, at)];
  if (cause === CAUSE.payout && !archive.isArchived(id) && departures.historyOf(id).some(isOfRow))
    return [ofSingle(state, id, at, ledger.amountOf(row))];
  if ((cause !== CAUSE.multipleStake && cause !== CAUSE.multiplePayout) || multiples.isArchived(id))
    return [];
  if (cause === CAUSE.multipleStake) return ofMultiple(state, id, at);
  return multiples.read(id)!.cashOuts.some(isOfRow) ? ofMultiple(state, id, at, ledger.amountOf(row)) : [];
}

function ofSingle({ bets }: BookState, bet: number, at: number, price?: number): Deal {
  return {
    account: bets.account.get(bet),
    at,
    game: bets.game.get(bet),
    outcome: bets.outcome.get(bet),
    isCashOut: price !== undefined,
    amount: price ?? bets.stake.get(bet),
    size: price ?? (bets.stake.get(bet) * bets.odds.get(bet)) / ODDS_SCALE,
  };
}

function ofMultiple({ multiples }: BookState, id: number, at: number, price?: number): Deal[] {
  const { account, cost, parts } = multiples.read(id)!;
  return parts[0]!.flatMap(({ odds, picks }) =>
    picks.map(({ game, position }) => ({
      account,
      at,
      game,
      outcome: position,
      isCashOut: price !== undefined,
      amount: price ?? cost,
      size: price ?? (cost * odds) / ODDS_SCALE,
    })),
  );
}
