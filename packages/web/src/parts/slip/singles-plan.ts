// Each pick becomes a bet of its own, with its own key.
import { account, breakUntil, limits, preferences, rules, slip } from "../../page/client.ts";
import { leastStake, slipSinglesReturn } from "../../betting/potential-return.ts";
import { type StakeLimit, stakeLimit } from "../../betting/stake-limit.ts";
import { isPool, stakeMovesOdds } from "../../betting/strategy.ts";
import { hasOwnStake } from "../../stores/slip.ts";
import { strings } from "../../strings/strings.ts";
import { placeEntry } from "../../sync/send-slip.ts";
import { isolate } from "../../text/isolate.ts";
import { formatOdds } from "../../text/odds.ts";
import type { CheckedPick } from "./checked-picks.ts";
import { type Plan, type Price, whyWrong } from "./plan.ts";
import { oddsOfStake, stakeOf } from "./stake-odds.ts";
import { ownCapOf } from "./use-caps.ts";

/** A stake is marked if it leaves less than this share of the profit that the pick's button shows. */
const MARKED_BELOW = 0.9;

/** @param isPricing the odds of the typed stake are not known yet */
export function singlesPlan(picks: readonly CheckedPick[], isPricing: boolean): Plan {
  const words = strings.slip;
  const lines = Math.max(1, picks.length);
  const obstacle = obstacleOf(picks);
  const own = picks.filter(({ entry }) => hasOwnStake(entry));
  const shared = picks.filter(({ entry }) => !hasOwnStake(entry));
  const termsOf = (group: readonly CheckedPick[], spent: number) => ({
    sharing: group.length,
    limit: obstacle || group.length === 0 ? undefined : limitOf(group, picks, spent),
    stakeMin: Math.max(1, ...group.map(stakeMinOf)),
  });
  const terms = termsOf(shared, stakesOn(own));
  const wrongOwn = own.flatMap((pick, at) => {
    const wrong = whyWrong(slip.stakeTextOf(pick.entry), termsOf([pick], stakesOn(own.slice(0, at))));
    return wrong === undefined ? [] : `${isolate(pick.outcome.label)}: ${wrong}`;
  });
  const hasStakes = picks.length > 0 && picks.every(({ entry }) => stakeOf(entry) !== null);
  const { amount, isUpTo } = slipSinglesReturn(
    picks.map(({ game, entry, odds }) => ({
      game,
      outcome: entry.outcome,
      stake: stakeOf(entry) ?? 0,
      odds,
    })),
  );
  const hasPool = picks.some(({ game }) => isPool(game));
  const returnsName = hasPool ? strings.bets.estimatedReturns : words.returnIf(lines);
  const lowered = picks.flatMap(loweredOddsOf);
  return {
    ...terms,
    lines,
    cost: hasStakes ? stakesOn(picks) : null,
    sentence: lines > 1 ? [words.betCount(lines), words.eachAlone] : undefined,
    warnings: lowered.filter(({ isMarked }) => isMarked).map(({ text }) => text),
    hints: [
      ...(picks.some(({ game }) => stakeMovesOdds(game)) && lowered.length === 0
        ? [words.stakeMovesOdds]
        : []),
      ...lowered.filter(({ isMarked }) => !isMarked).map(({ text }) => text),
      ...(hasStakes ? leastOddsHint(picks) : []),
      ...(hasPool ? [words.pool] : []),
    ],
    obstacle,
    wrongStake: wrongOwn[0] ?? (shared.length > 0 ? whyWrong(slip.stakeText.value, terms) : undefined),
    isPricing,
    prices: picks.map(priceOf),
    returns: [[isUpTo ? words.returnAtMost : returnsName, hasStakes && !isPricing ? amount : undefined]],
    place: () => {
      for (const { id, odds, minOdds, outcome } of picks) {
        // Pressing the button accepts the odds that the slip shows.
        slip.acceptOdds(id, odds, outcome.odds ?? undefined);
        void placeEntry(id, minOdds);
      }
    },
  };
}

/** The largest stake for each pick of the group. @param spent what other bets of the slip cost */
function limitOf(group: readonly CheckedPick[], all: readonly CheckedPick[], spent: number): StakeLimit {
  const bettor = {
    balance: account.money.value?.balance,
    limits: limits.value,
    shareBp: rules.value?.shareBp,
    ownCap: ownCapOf(group, all),
    spent,
  };
  const limit = stakeLimit(Math.min(...group.map(({ outcome }) => outcome.cap)), bettor, group.length);
  // Where a stake moves its own odds, the largest one does not get the price that is shown.
  const isAtOnePrice = limit.setBy !== "price" || !group.some(({ game }) => stakeMovesOdds(game));
  return isAtOnePrice ? limit : { ...limit, setBy: "game" };
}

function stakeMinOf({ game, odds, minOdds }: CheckedPick): number {
  return Math.max(game.stakeMin ?? 1, isPool(game) ? 1 : leastStake(minOdds ?? odds));
}

function stakesOn(picks: readonly CheckedPick[]): number {
  return picks.reduce((sum, { entry }) => sum + (stakeOf(entry) ?? 0), 0);
}

/** Says why the slip has lower odds than the button that was pressed. */
function loweredOddsOf({ entry, outcome }: CheckedPick): { text: string; isMarked: boolean }[] {
  const [shown, got] = [outcome.odds, oddsOfStake(entry)];
  if (!shown || !got || got > shown || oddsText(got) === oddsText(shown)) return [];
  const text = strings.slip.lowersOdds(isolate(outcome.label), oddsText(shown), oddsText(got));
  return [{ text, isMarked: got - 1 < MARKED_BELOW * (shown - 1) }];
}

function leastOddsHint(picks: readonly CheckedPick[]): string[] {
  const least = picks.flatMap(({ minOdds, outcome }) => {
    if (minOdds === undefined) return [];
    return picks.length > 1 ? `${oddsText(minOdds)} (${isolate(outcome.label)})` : oddsText(minOdds);
  });
  return least.length === 0 ? [] : [strings.slip.downTo(least.join(", "))];
}

function oddsText(odds: number): string {
  return formatOdds(odds, preferences.oddsFormat.value);
}

/** Why these picks cannot be placed now, as one sentence for the slip. */
export function obstacleOf(picks: readonly CheckedPick[]): string | undefined {
  if (breakUntil.value !== null) return strings.problems.excluded;
  if (picks.length < slip.picks.value.length) return strings.loading;
  return picks.some(({ closed }) => closed !== null) ? strings.slip.pickClosed : undefined;
}

export function priceOf({ id, odds, hasMoved }: CheckedPick): Price {
  return { name: id, odds, hasMoved };
}
