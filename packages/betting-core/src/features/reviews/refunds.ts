// What anybody got back on some matches by a void, or by a cash-out at prices that a person has touched. One friend may
// win while another's loss is refunded, and the second one makes no profit that a review would meet.

import type { BookState } from "../../all-features/book-state.ts";
import { betView } from "../../kernel/bets/bet-view.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { gamesOpenAt } from "../due/read-multiple.ts";
import { gameView } from "../fixtures/game-view.ts";
import { pricersOf } from "../pricers/pricers-table.ts";
import { type MultipleRecord, picksOf } from "../multiples/multiple-record.ts";
import { recordOf } from "../multiples/multiple-row.ts";
import type { Steps } from "../positions/steps.ts";
import { decidedAtOf } from "../results/count-result.ts";
import { countBefore, type Reading } from "./reading.ts";
import type { RefundEvidence } from "./views.ts";

interface Market {
  readonly game: GameRecord;
  readonly isHandPriced: boolean;
  readonly grades: readonly string[];
  /** It has returned stakes otherwise than by a final score, as a level handicap does. */
  readonly isVoided: boolean;
  /** The refunds of its whole match, by customer and kind. */
  readonly refunds: Map<string, RefundEvidence>;
}

/** @param matches the markets of each match @returns the refunds of each, with the largest on losing picks first */
export function* refundsOn(
  state: BookState,
  matches: readonly (readonly GameRecord[])[],
  reading: Reading,
): Steps<RefundEvidence[][]> {
  const all = matches.map(() => new Map<string, RefundEvidence>());
  const markets = new Map<number, Market>();
  for (const [place, games] of matches.entries()) {
    for (const game of games) markets.set(game.text.id, marketOf(state, game, all[place]!));
    yield;
  }
  yield* reading.walk(singlesToRead(state, markets.values()), ([market, bet]) =>
    noteSingle(state, market, bet),
  );
  yield* reading.walk(multiplesDuring(state, matches.flat()), (multiple) =>
    noteMultiple(state, markets, multiple),
  );
  return all.map((refunds) =>
    [...refunds.values()].sort((one, other) => other.onLosers - one.onLosers || other.paid - one.paid),
  );
}

function marketOf(state: BookState, game: GameRecord, refunds: Market["refunds"]): Market {
  const { grades = [], status } = gameView(state, game);
  const isByScore = game.trading?.byFacts === true && state.fixtures.of(game)?.facts?.state === "final";
  const isVoided =
    status === "voided" || game.withdrawn.length > 0 || (grades.includes("void") && !isByScore);
  return { game, isHandPriced: pricersOf(state, game.text.id)?.length !== 0, grades, isVoided, refunds };
}

function* singlesToRead(
  { bets, departures }: BookState,
  markets: Iterable<Market>,
): Generator<[Market, number]> {
  for (const market of markets) {
    const { game, isVoided } = market;
    if (isVoided)
      for (let bet = game.lastBet; bet !== 0; bet = bets.previousOfGame.get(bet)) yield [market, bet];
    else
      for (const bet of new Set(departures.ofGame(game.text.id).map((each) => each.bet))) yield [market, bet];
  }
}

function noteSingle(state: BookState, { isHandPriced, grades, refunds }: Market, bet: number): void {
  const { userId, status, payout, cashOuts = [], replacedBy } = betView(state, bet);
  const hasLost = isLost(grades[state.bets.outcome.get(bet)]);
  const sold = status === "cashedOut" ? payout! : cashOuts.reduce((sum, { price }) => sum + price, 0);
  if (isHandPriced) add(refunds, { userId, kind: "cashOut", paid: sold }, hasLost);
  if (status === "void" && replacedBy === undefined)
    add(refunds, { userId, kind: "void", paid: payout! - sold }, hasLost);
}

/** The archive has no list of a market's multiples. So this reads all that were placed while one of the markets was open. */
function* multiplesDuring(
  { multiples, at }: BookState,
  games: readonly GameRecord[],
): Generator<MultipleRecord> {
  const read = (id: number): MultipleRecord => recordOf(multiples.get(id)!);
  const from = Math.min(...games.map(({ text }) => text.createdAt));
  const until = Math.max(...games.map((game) => decidedAtOf(game) ?? at));
  const older = countBefore(multiples.count, (id) => read(id).placedAt < from);
  for (let id = countBefore(multiples.count, (each) => read(each).placedAt <= until); id > older; id--)
    yield read(id);
}

function noteMultiple(
  state: BookState,
  markets: ReadonlyMap<number, Market>,
  multiple: MultipleRecord,
): void {
  const { account, parts, cashOuts, status, payout } = multiple;
  const userId = state.accounts.nameOf(account);
  const counted = new Set<Market["refunds"]>();
  for (const { game, position, grade } of picksOf(multiple)) {
    const market = markets.get(game);
    if (market === undefined || counted.has(market.refunds)) continue;
    const { isHandPriced, isVoided, grades, refunds } = market;
    const sold = cashOuts
      .filter((cashOut) => isHandPriced && gamesOpenAt(parts, cashOut).includes(game))
      .reduce((sum, { price }) => sum + (price ?? 0), 0);
    const isVoid = status === "void" || (grade === "void" && (isVoided || grades[position] !== "void"));
    if (sold === 0 && !isVoid) continue;
    counted.add(refunds);
    add(
      refunds,
      sold > 0 ? { userId, kind: "cashOut", paid: sold } : { userId, kind: "void", paid: payout },
      isLost(grades[position]),
    );
  }
}

function isLost(grade: string | undefined): boolean {
  return grade === "lost" || grade === "halfLost";
}

function add(
  refunds: Market["refunds"],
  refund: Pick<RefundEvidence, "userId" | "kind" | "paid">,
  hasLost: boolean,
): void {
  if (refund.paid === 0) return;
  const key = `${refund.kind} ${refund.userId}`;
  const { bets = 0, paid = 0, onLosers = 0 } = refunds.get(key) ?? {};
  refunds.set(key, {
    ...refund,
    bets: bets + 1,
    paid: paid + refund.paid,
    onLosers: onLosers + (hasLost ? refund.paid : 0),
  });
}
