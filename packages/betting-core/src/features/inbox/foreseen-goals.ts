// Finds the customers who may have seen a goal coming. The wait of a bet rests on the source's lag, so this looks back
// further, or the guard and its alarm would fail together. Honest customers are lucky there all the time, so it names only
// those whose deals are large, or who are lucky too often. docs/reference/in-play.md has the rule.

import type { BookState } from "../../all-features/book-state.ts";
import type { Score } from "../../kernel/base/refusal-details.ts";
import type { UserId } from "../../kernel/base/units.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { isAbove } from "../../markets/facts.ts";
import { effectOfGoal } from "../../markets/goal-effect.ts";
import type { ReportedGoal } from "../../markets/live-score.ts";
import { type Sport, sportOf } from "../../markets/sport.ts";
import { spanBeforeGoal } from "../fixtures/deciding-matches.ts";
import { halfTimeOf } from "../fixtures/fixture-life.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { isIn, positionsOf, type Span } from "../positions/positions.ts";
import { filledRiskRules } from "../risk/rules.ts";
import { type Deal, dealOf, latestDealsOf } from "./deals.ts";

/** Where points fall every few minutes, most bets come just before one. */
const FEW_GOALS: readonly Sport[] = ["football", "iceHockey"];
/** Luck recurs with so many goals among a person's last deals in play. An honest deal has about one chance in fifty. */
const [GOALS_MIN, AMONG_DEALS] = [4, 12];
/** These bound the work for one goal. */
const [POSITIONS_A_MARKET_MAX, HISTORIES_MAX, ROWS_A_HISTORY_MAX, NAMED_MAX] = [5_000, 100, 200, 10];

/** A customer whose bets or cash-outs a goal has favoured. */
export interface FavouredCustomer {
  readonly userId: UserId;
  readonly why: "large" | "recurring";
}

interface Suspect {
  readonly deals: readonly Deal[];
  readonly why: FavouredCustomer["why"];
}

/** Staff ask every few seconds, and no deal can join a goal's span after its report. */
const suspectsByGoal = new WeakMap<ReportedGoal, readonly Suspect[]>();
const effectsByGoal = new WeakMap<ReportedGoal, Map<number, readonly number[]>>();

/** Names the suspects of a goal who still have a deal from that time on, those with the largest deals first. */
export function favouredBy(
  state: BookState,
  fixture: FixtureRecord,
  goal: ReportedGoal,
  since: number,
): FavouredCustomer[] {
  if (!FEW_GOALS.includes(sportOf(fixture))) return [];
  if (!suspectsByGoal.has(goal)) suspectsByGoal.set(goal, suspectsOf(state, fixture, goal));
  const named: FavouredCustomer[] = [];
  for (const { deals, why } of suspectsByGoal.get(goal)!) {
    const deal = deals.find((each) => each.at >= since && stands(state, each));
    if (deal !== undefined) named.push({ userId: state.accounts.nameOf(deal.account), why });
    if (named.length === NAMED_MAX) break;
  }
  return named;
}

function suspectsOf(state: BookState, fixture: FixtureRecord, goal: ReportedGoal): Suspect[] {
  const span = spanBeforeGoal(fixture, goal)!;
  const favoured = fixture.gameIds
    .flatMap((game) => dealsIn(state, game, span))
    .filter((deal) => isFavoured(state, fixture, goal, deal));
  const byPerson = Map.groupBy(favoured, ({ account }) => state.persons.accountsOf(account)[0]);
  const large = filledRiskRules(state.rules?.risk ?? {}).personMax / 4;
  return [...byPerson.values()]
    .map((deals) => ({ deals, size: deals.reduce((sum, { size }) => sum + size, 0) }))
    .sort((one, other) => other.size - one.size)
    .slice(0, HISTORIES_MAX)
    .flatMap(({ deals, size }): Suspect[] => {
      if (size >= large) return [{ deals, why: "large" }];
      return recurs(state, deals, span.until) ? [{ deals, why: "recurring" }] : [];
    });
}

/** Much smaller deals than these are passed over, so that they cannot hide the others. */
function recurs(state: BookState, deals: readonly Deal[], until: number): boolean {
  const amountMin = deals.reduce((most, { amount }) => Math.max(most, amount), 0) / 4;
  const earlier = state.persons
    .accountsOf(deals[0]!.account)
    .flatMap((account) => [...latestDealsOf(state, account, ROWS_A_HISTORY_MAX)])
    .filter(({ at, amount }) => at < until && amount >= amountMin)
    .sort((one, other) => other.at - one.at);
  const goals = new Set<ReportedGoal>();
  let unlucky = 0;
  for (const deal of earlier) {
    const game = inMemory(state, deal.game);
    const fixture = game && state.fixtures.of(game);
    if (fixture === undefined || !FEW_GOALS.includes(sportOf(fixture))) continue;
    const goal = fixture.goals?.find((each) => isFavoured(state, fixture, each, deal));
    if (goal !== undefined) goals.add(goal);
    else if (deal.at >= (fixture.noticedAt ?? fixture.startsAt)) unlucky++;
    if (goals.size === GOALS_MIN || goals.size + unlucky === AMONG_DEALS) break;
  }
  return goals.size === GOALS_MIN;
}

function isFavoured(state: BookState, fixture: FixtureRecord, goal: ReportedGoal, deal: Deal): boolean {
  const span = spanBeforeGoal(fixture, goal);
  if (span === undefined || !isIn(span, deal.at)) return false;
  const effects = effectsByGoal.get(goal) ?? new Map<number, readonly number[]>();
  effectsByGoal.set(goal, effects);
  if (!effects.has(deal.game)) effects.set(deal.game, effectOn(state.games.get(deal.game)!, fixture, goal));
  return effects.get(deal.game)![deal.outcome] === (deal.isCashOut ? -1 : 1);
}

function effectOn({ trading, staked }: GameRecord, fixture: FixtureRecord, goal: ReportedGoal): number[] {
  const { goals = [] } = fixture;
  const scoreAfter = (count: number): Score => {
    const home = goals.slice(0, count).filter(({ side }) => side === 1).length;
    return [home, count - home];
  };
  const [before, after] = [scoreAfter(goals.indexOf(goal)), scoreAfter(goals.indexOf(goal) + 1)];
  const halfTime = halfTimeOf(fixture);
  const known = isAbove(halfTime, before) ? undefined : halfTime;
  return effectOfGoal(trading!.kind!, staked.length, [before, after], known);
}

function stands(state: BookState, { account, at, game, outcome }: Deal): boolean {
  return dealsIn(state, game, { from: at, until: at + 1 }).some(
    (deal) => deal.account === account && deal.outcome === outcome,
  );
}

function dealsIn(state: BookState, id: number, span: Span): Deal[] {
  const game = inMemory(state, id);
  const deals: Deal[] = [];
  for (const position of positionsOf(state, game === undefined ? [] : [game], span)) {
    const deal = dealOf(state, position);
    if (deal !== undefined && deals.push(deal) === POSITIONS_A_MARKET_MAX) break;
  }
  return deals;
}

function inMemory({ games }: BookState, id: number): GameRecord | undefined {
  return games.isArchived(id) ? undefined : games.get(id);
}
