// What voids, undone sales and corrected results have done to a bet, and what one would take back.

import { IdSet } from "../base/columns/id-set.ts";
import type { Steps } from "../base/steps.ts";
import { trusted } from "../base/units.ts";
import { SINCE } from "../base/versions.ts";
import type { GameRecord, Ruled } from "../games/game-record.ts";
import type { Decision } from "../games/game-result.ts";
import { isWithdrawn, standingStakeOf, stands } from "../games/standing.ts";
import {
  paidByRule,
  type PayoutRule,
  payoutRuleOf,
  payoutUnder,
  statusUnder,
} from "../settlement/payout-rule.ts";
import type { KernelState } from "../state.ts";
import type { BetView, CorrectionView, TakenBackView } from "../views.ts";
import { cashOutsIn } from "./bet-history.ts";

/** Adds a bet's corrections to its view. @param upTo the log index of the last entry that counts */
export function withCorrections(state: KernelState, view: BetView, upTo = Number.POSITIVE_INFINITY): BetView {
  if (state.version < SINCE.shownCorrections) return view;
  const isDecided = view.status !== "open" && view.status !== "cashedOut";
  if (!isDecided && state.departures.historyOf(view.id).length === 0) return view;
  const changes = [
    ...changesByMoves(state, view),
    ...(isDecided ? changesByRulings(state, view) : []),
  ].filter(([{ index }]) => index <= upTo);
  const corrections = changes
    .toSorted(([one], [other]) => one.index - other.index)
    .map(
      ([{ at, reason }, amount]): CorrectionView => ({
        at: trusted(at),
        amount: trusted(amount),
        reason: reason ?? null,
      }),
    );
  return corrections.length === 0 ? view : { ...view, corrections };
}

/** An entry, and by how much it changed the balance. */
type Change = readonly [Pick<Ruled, "index" | "at" | "reason">, number];

/** A stake that came back is a correction, and so is a cash-out that counts again. */
function changesByMoves({ departures }: KernelState, { id, stake }: BetView): Change[] {
  const history = departures.historyOf(id);
  const made = cashOutsIn(history, stake);
  return history.flatMap((record): Change[] => {
    const { undoes, cashOut, posted, index } = record;
    if (undoes !== undefined) return [[record, 0 - undoes.price]];
    const isAgain = posted?.cashOut !== undefined && made[posted.cashOut]!.index < index;
    return isAgain ? [[record, cashOut!.price]] : [];
  });
}

function changesByRulings(state: KernelState, view: BetView): Change[] {
  const { departures } = state;
  const { id: bet, stake } = view;
  const game = state.games.get(view.gameId) as GameRecord;
  const position = state.bets.outcome.get(bet);
  const left = departures.has(bet) && !departures.isSold(bet) ? departures.of(bet) : undefined;
  const changes: Change[] = [];
  const add = (...change: Change): void => void changes.push(change);

  for (const ruled of game.rulings) {
    const { index, before, after } = ruled;
    if (index < view.index) continue;
    if (index > (left?.index ?? index)) break;
    const standing = standingStakeOf(state, bet, index);
    if (before === null) {
      if (after.type === "void" || (after.type === "withdrawn" && after.outcome === position))
        add(ruled, view.stakeLeft ?? stake);
      if (after.type === "withdrawn" && after.outcome === position) break;
    } else if (!isWithdrawn(game, position) && standing > 0) {
      const amount =
        payoutUnder(state, game, after, bet, standing) - payoutUnder(state, game, before, bet, standing);
      if (amount !== 0 || statusUnder(game, before, position) !== statusUnder(game, after, position))
        add(ruled, amount);
    }
  }
  if (left !== undefined) {
    const result = game.rulings.find(({ index }) => index > left.index)?.before ?? game.result;
    add(left, left.late === true ? stake - payoutUnder(state, game, result, bet, stake) : stake);
  }
  return changes;
}

/** A step over this many bets takes about a millisecond. */
const BETS_PER_STEP = 2_048;

/** What new results would take from the bets of games that have another one. O(bets of these games). */
export function* takenBackBy(
  state: KernelState,
  changes: readonly { game: GameRecord; decision?: Decision }[],
): Steps<TakenBackView> {
  const corrected = changes.filter(({ game, decision }) => game.result !== null && decision !== undefined);
  if (state.version < SINCE.shownCorrections || corrected.length === 0) return {};
  const owners = new IdSet();
  let takenBack = 0;
  let read = 0;
  for (const { game, decision = null } of corrected) {
    const rules = game.staked.map(
      (_, position) =>
        [payoutRuleOf(game, game.result, position), payoutRuleOf(game, decision, position)] as const,
    );
    for (let bet = game.lastBet; bet !== 0; bet = state.bets.previousOfGame.get(bet)) {
      if (++read % BETS_PER_STEP === 0) yield;
      const [before, after] = rules[state.bets.outcome.get(bet)] as readonly [PayoutRule, PayoutRule];
      if (before.pays === "nothing" || !stands(state, game, bet)) continue;
      const stake = standingStakeOf(state, bet);
      const less = paidByRule(state, before, bet, stake) - paidByRule(state, after, bet, stake);
      if (less <= 0) continue;
      takenBack += less;
      owners.add(state.ownerOf(bet));
    }
  }
  return { takenBack: trusted(takenBack), takenFrom: owners.size };
}
