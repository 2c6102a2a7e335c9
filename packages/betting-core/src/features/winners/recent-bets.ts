// Singles and multiples in one shape and one order.

import { BET, CAUSE } from "../../kernel/base/codes.ts";
import { countWhile } from "../../kernel/base/numbers/count-while.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { gradeOfLeg } from "../due/lines.ts";
import { payoutUnder } from "../../kernel/settlement/payout-rule.ts";
import { postedCashOutsOf } from "../../kernel/games/standing.ts";
import { betStatusOf, fateOf, gameOfBet } from "../../kernel/bets/bet-view.ts";
import type { TakenPrice } from "./market-course.ts";

export interface RecentBet {
  readonly kind: "single" | "leg";
  readonly id: number;
  readonly account: number;
  readonly at: number;
  readonly cost: number;
  /** It is 0 while the bet is open. */
  readonly profit: number;
  readonly picks: readonly (Omit<TakenPrice, "at"> & { readonly game: number })[];
}

/** Yields what was placed from that time on, newest first. It leaves out bets that arrive meanwhile. */
export function recentBets(state: BookState, from: number): Generator<RecentBet, void> {
  return newestFirst(
    walk(state.bets.count, (id) => singleOf(state, id, from)),
    walk(state.multiples.count, (id) => multipleOf(state, id, from)),
  );
}

/** The same for the accounts of one person. It follows their ledgers, and yields undefined for a row without a single. */
export function ownBets(
  state: BookState,
  person: number,
  from: number,
): Generator<RecentBet | undefined, void> {
  const { accounts, archive, ledger, multiples, newestMultiples, persons } = state;
  const own = persons.accountsOf(person);
  function* singles(): Generator<RecentBet | undefined, void> {
    const floor = (archive.floor.at < from ? archive.floor : archive.segment(archive.forgotten)).ledger;
    const rows = own.map((account) => accounts.lastPosting.get(account));
    for (let row; (row = Math.max(...rows)) > floor && ledger.at.get(row) >= from;) {
      rows[rows.indexOf(row)] = ledger.previous.get(row);
      yield ledger.cause.get(row) === CAUSE.stake
        ? singleOf(state, ledger.reference.get(row), from)
        : undefined;
    }
  }
  function* ownMultiples(): Generator<RecentBet, void> {
    const ids = own.map((account) => newestMultiples.get(account)?.id ?? 0);
    for (let bet; (bet = multipleOf(state, Math.max(...ids), from));) {
      ids[ids.indexOf(bet.id)] = multiples.read(bet.id)!.previous;
      yield bet;
    }
  }
  return newestFirst(singles(), ownMultiples());
}

/** The same for a span of time, with both ends. It passes over the bets in memory that have no pick in these games. */
export function betsBetween(
  state: BookState,
  from: number,
  until: number,
  games: ReadonlySet<number>,
): Generator<RecentBet, void> {
  const { archive, bets, multiples, multiplesIndex } = state;
  const legs = [...games].flatMap((game) => multiplesIndex.byGame.get(game)?.ids ?? []);
  const within = (
    count: number,
    read: (id: number) => RecentBet | undefined,
    mayMatter: (id: number) => boolean,
  ) => {
    const countUpTo = (time: number): number =>
      countWhile(count, (place) => (read(place + 1)?.at ?? -1) <= time);
    return walk(countUpTo(until), read, countUpTo(from - 1), mayMatter);
  };
  return newestFirst(
    within(
      bets.count,
      (id) => singleOf(state, id, from),
      (id) => id <= archive.floor.bets || games.has(bets.game.get(id)),
    ),
    within(
      multiples.count,
      (id) => multipleOf(state, id, from),
      (id) => multiples.isArchived(id) || legs.some((ids) => ids.has(id)),
    ),
  );
}

/** Goes back from the newest id, until one is too old to be read. */
function* walk(
  newest: number,
  read: (id: number) => RecentBet | undefined,
  floor = 0,
  mayMatter: (id: number) => boolean = () => true,
): Generator<RecentBet, void> {
  for (let id = newest; id > floor; id--) {
    if (!mayMatter(id)) continue;
    const bet = read(id);
    if (bet === undefined) return;
    yield bet;
  }
}

function* newestFirst<Single extends RecentBet | undefined>(
  singles: Iterable<Single>,
  multiples: Generator<RecentBet, void>,
): Generator<Single | RecentBet, void> {
  let multiple = multiples.next().value;
  for (const single of singles) {
    if (single) for (; multiple && multiple.at > single.at; multiple = multiples.next().value) yield multiple;
    yield single;
  }
  if (multiple) yield multiple;
  yield* multiples;
}

function singleOf(state: BookState, id: number, from: number): RecentBet | undefined {
  const { archive, bets, departures } = state;
  // A period that begins after the archive must not need a file to find its end.
  const floor = archive.floor.at < from ? archive.floor : archive.segment(archive.forgotten);
  if (id <= floor.bets) return undefined;
  const at = bets.at.get(id);
  if (at < from) return undefined;
  const cost = bets.stake.get(id);
  const pick = {
    game: bets.game.get(id),
    position: bets.outcome.get(id),
    odds: bets.odds.get(id),
    isComparable: betStatusOf(state, id) !== BET.void && departures.replaced(id) === undefined,
  };
  const profit = profitOf(state, id, cost);
  return { kind: "single", id, account: state.ownerOf(id), at, cost, profit, picks: [pick] };
}

function profitOf(state: BookState, bet: number, stake: number): number {
  const fate = fateOf(state, bet);
  if (fate === null) return 0;
  const cashOuts = postedCashOutsOf(state, bet);
  const unsold = cashOuts.reduce((left, sold) => left - sold.stake, stake);
  const paid = payoutUnder(state, gameOfBet(state, bet), fate, bet, unsold);
  return cashOuts.reduce((sum, { price }) => sum + price, paid) - stake;
}

function multipleOf({ archive, multiples }: BookState, id: number, from: number): RecentBet | undefined {
  if (id === 0) return undefined;
  if (multiples.isArchived(id) && (archive.floor.at < from || multiples.segmentOf(id) <= archive.forgotten))
    return undefined;
  const { account, placedAt: at, cost, status, payout, parts } = multiples.read(id)!;
  if (at < from) return undefined;
  const picks = parts[0]!.map((leg) => ({
    game: leg.picks[0]!.game,
    position: leg.picks[0]!.position,
    odds: leg.odds,
    isComparable: leg.picks.length === 1 && status !== "void" && gradeOfLeg(leg) !== "void",
  }));
  return { kind: "leg", id, account, at, cost, profit: status === "open" ? 0 : payout - cost, picks };
}
