// A person's winning bets. They are found in the ledger, so no way of being paid can be missed.

import { type Odds, trusted, type UserId } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { betView } from "../../kernel/bets/bet-view.ts";
import { strategyOf } from "../../kernel/games/market-prices.ts";
import type { TransactionView } from "../../kernel/views.ts";
import { transactionsPage } from "../lists/transactions-page.ts";
import { recordOf } from "../multiples/multiple-row.ts";
import type { Steps } from "../positions/steps.ts";
import { MarketCourse, type TakenPrice } from "../winners/market-course.ts";
import type { Reading } from "./reading.ts";
import type { WinEvidence } from "./views.ts";

const FAR_PERCENT = 20;

interface Result {
  readonly userId: UserId;
  readonly kind: WinEvidence["kind"];
  readonly id: number;
  /** Its newest ledger row came after the last approval. */
  readonly isNew: boolean;
  profit: number;
}

/** Returns the result of each bet, and what the house has given besides. */
export function* resultsOfPerson(
  state: BookState,
  account: number,
  reading: Reading,
): Steps<{ results: Result[]; given: number }> {
  const results = new Map<string, Result>();
  let given = 0;
  const accounts = new Set([account, ...state.persons.accountsOf(account)]);
  yield* reading.walk(ledgersOf(state, accounts), ([owner, { betId, multipleId, cause, amount, index }]) => {
    const id = multipleId ?? betId;
    if (id === undefined) {
      if (cause !== "deposit" && cause !== "withdrawal") given += amount;
      return;
    }
    const kind = multipleId === undefined ? "single" : "multiple";
    const isNew = index > (state.profits.get(owner)?.reviewedIndex ?? 0);
    const result = results.get(kind + id) ?? {
      userId: state.accounts.nameOf(owner),
      kind,
      id,
      isNew,
      profit: 0,
    };
    result.profit += amount;
    results.set(kind + id, result);
  });
  return { results: [...results.values()], given };
}

/** Takes the largest new win and the largest older one in turn. An approval may have left most of an older one in the balance. */
export function winsToShow(results: readonly Result[]): Result[] {
  const wins = results.filter(({ profit }) => profit > 0).sort((one, other) => other.profit - one.profit);
  const lists = [wins.filter(({ isNew }) => isNew), wins.filter(({ isNew }) => !isNew)];
  return wins.flatMap((_, place) => lists.flatMap((list) => list[place] ?? []));
}

function* ledgersOf(state: BookState, accounts: Iterable<number>): Generator<[number, TransactionView]> {
  for (const account of accounts) {
    let cursor: number | null = null;
    do {
      const page = transactionsPage(state, state.accounts.nameOf(account), cursor === null ? {} : { cursor });
      for (const row of page.items) yield [account, row];
      cursor = page.nextCursor;
    } while (cursor !== null);
  }
}

/** One item for each pick of a winning bet, with its market. */
export function picksOfWin(
  state: BookState,
  { userId, kind, id, profit }: Result,
): [game: number, WinEvidence][] {
  const { picks, ...bet } = kind === "single" ? singleOf(state, id) : multipleOf(state, id);
  return picks.map((pick) => {
    const game = state.games.get(pick.game)!;
    const { question, labels } = game.text;
    const { closingOdds } = new MarketCourse(state, game, state.at).judge(pick);
    const win: WinEvidence = {
      userId,
      kind,
      id,
      question,
      label: labels[pick.position]!,
      ...bet,
      profit,
      odds: trusted(pick.odds),
      ...(strategyOf(game).pool && { isPool: true }),
    };
    const isFar = closingOdds !== null && pick.odds * 100 >= closingOdds * (100 + FAR_PERCENT);
    return [pick.game, isFar ? { ...win, farAbove: trusted<Odds>(closingOdds) } : win];
  });
}

interface Bet extends Pick<WinEvidence, "stake" | "isCashedOut"> {
  readonly picks: readonly (TakenPrice & { readonly game: number })[];
}

function singleOf(state: BookState, id: number): Bet {
  const { gameId: game, stake, odds, placedAt: at, status, cashOuts } = betView(state, id);
  const pick = { game, position: state.bets.outcome.get(id), odds, at, isComparable: true };
  return { stake, isCashedOut: status === "cashedOut" || cashOuts !== undefined, picks: [pick] };
}

function multipleOf({ multiples }: BookState, id: number): Bet {
  const { cost, parts, placedAt: at, cashOuts } = recordOf(multiples.get(id)!);
  return {
    stake: cost,
    isCashedOut: cashOuts.some(({ price }) => price !== null),
    // The odds of a builder belong to all of its picks together.
    picks: parts
      .flat()
      .flatMap(({ picks, odds }) =>
        picks.map(({ game, position }) => ({ game, position, odds, at, isComparable: picks.length === 1 })),
      ),
  };
}
