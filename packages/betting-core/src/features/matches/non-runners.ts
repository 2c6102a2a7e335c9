// A runner that does not start leaves all markets of its fixture, also those that are added later.

import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { type GameId, trusted, type UserId } from "../../kernel/base/units.ts";
import { rule4Deduction } from "../../kernel/settlement/deduction.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { marginFor } from "../../kernel/games/margin.ts";
import { pricesOf } from "../../kernel/games/market-prices.ts";
import { worstCaseOf } from "../../kernel/games/risk.ts";
import { isWithdrawn } from "../../kernel/games/standing.ts";
import { explainRulings } from "../../kernel/settlement/rulings.ts";
import { amended, type FixtureRecord, fixtureStateOf, isOver } from "../fixtures/fixtures-table.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { storeFixture } from "../fixtures/follow-fixture.ts";
import {
  deductionFault,
  dropOutcome,
  hasTooFew,
  planWithdrawal,
  takesDeductions,
  type WithdrawalPlan,
  type WithdrawalRequest,
  withdrawFrom,
} from "./take-out-outcome.ts";
import { giveVoid } from "../../kernel/settlement/void-game.ts";
import { type MarketRecord, marketsOf } from "./markets-of.ts";
import { isGradedByOrder } from "../../markets/market-kind.ts";

/** What a withdrawal does to one game. */
export interface GameWithdrawal {
  readonly game: GameRecord;
  /** Absent if the game is left with too few outcomes, and is voided. */
  readonly plan?: WithdrawalPlan;
}

export interface RunnerPlan {
  /** The runner's position, from 0. */
  readonly position: number;
  /** In percent. */
  readonly deduction: number;
  readonly games: readonly GameWithdrawal[];
  /** By how much the games could then lose more than they may. */
  readonly excess: number;
}

export function planRunner(
  state: BookState,
  fixture: FixtureRecord,
  position: number,
  asked: WithdrawalRequest["deduction"],
): RunnerPlan | Rejection {
  if (isOver(fixture)) return { code: "wrong_status", state: fixtureStateOf(fixture) };
  const markets = marketsOf(state, fixture);
  const running = markets.filter((game) => game.result === null && !hasLeft(game, position));
  const isOut = fixture.withdrawn?.find(({ participant }) => participant === position + 1);
  const deduction = isOut === undefined ? deductionFor(markets, position, asked) : (isOut.deduction ?? 0);
  if (typeof deduction !== "number") return deduction;
  let spent = 0;
  const games = running.map((game): GameWithdrawal => {
    if (hasTooFew(game)) return { game };
    const plan = planWithdrawal(state, game, position, takesDeductions(game) ? deduction : 0, spent);
    spent += marginFor(state, game, worstCaseOf(plan.after)) - game.text.pricing.margin;
    return { game, plan };
  });
  const excess = games.reduce((sum, { plan }) => sum + (plan?.excess ?? 0), 0);
  return { position, deduction, games, excess };
}

/** Carries the plan out, with an audit row for the fixture and one for each market. @returns whether anything changed */
export function takeRunnerOut(
  state: BookState,
  fixture: FixtureRecord,
  { position, deduction, games }: RunnerPlan,
  asked: WithdrawalRequest & { readonly actor: UserId },
): boolean {
  const { withdrawn = [], id: fixtureId } = fixture;
  const participant = position + 1;
  if (withdrawn.some((each) => each.participant === participant)) return false;
  for (const { game, plan } of games) if (plan !== undefined) withdrawFrom(state, game, plan, asked);
  // A margin that has grown has its own audit row. This one has what the voided markets give back.
  const before = { participant, name: fixture.participants[position] as string, house: state.counters.house };
  for (const { game, plan } of games) if (plan === undefined) giveVoid(state, trusted<GameId>(game.text.id));
  explainRulings(state, fixture.gameIds, asked.publicReason);
  const taken = present("deduction", deduction === 0 ? undefined : deduction);
  const next = amended(fixture, { withdrawn: [...withdrawn, { participant, ...taken }] });
  // Odds that follow the stakes need no trader.
  storeFixture(state, next, ({ quotes }) => quotes !== null);
  state.events.push({ type: "fixtureChanged", fixtureId });
  const voided = games.filter(({ plan }) => plan === undefined).length;
  const after = { markets: games.length, voided, ...taken, house: state.counters.house };
  state.note("withdrawRunner", { actor: asked.actor, fixtureId, reason: asked.reason, before, after });
  state.emitBook();
  return true;
}

/** Takes the fixture's non-runners out of a new market. It has no bets, and its prices are new. */
export function leaveOutNonRunners(state: BookState, fixture: FixtureRecord, { text }: GameRecord): void {
  for (const position of nonRunnersOf(state, fixture)) {
    const game = state.games.get(text.id) as GameRecord;
    if (hasTooFew(game)) return giveVoid(state, trusted<GameId>(text.id));
    dropOutcome(state, game, planWithdrawal(state, game, position, 0));
  }
}

/** Returns the positions of the non-runners, from 0. A book of version 2 has stored them in single markets only. */
export function nonRunnersOf(state: BookState, fixture: FixtureRecord): Set<number> {
  const ofMarkets = fixture.gameIds.flatMap((id) => state.games.get(id)?.withdrawn ?? []);
  const ofFixture = (fixture.withdrawn ?? []).map(({ participant }) => participant - 1);
  return new Set([...ofFixture, ...ofMarkets.map(({ outcome }) => outcome)]);
}

function hasLeft(game: MarketRecord, position: number): boolean {
  return isGradedByOrder(game.trading.kind) && isWithdrawn(game, position);
}

/** Rule 4 goes by the price to win, also for bets on a place. */
function deductionFor(
  markets: readonly MarketRecord[],
  position: number,
  asked: WithdrawalRequest["deduction"] = 0,
): number | Rejection {
  if (asked !== "rule4") return deductionFault(asked) ?? asked;
  const toWin = markets.find(({ trading }) => isGradedByOrder(trading.kind) && trading.places === 1);
  const odds = toWin === undefined ? 0 : (pricesOf(toWin).odds[position] as number);
  return odds === 0
    ? invalid("deduction", "rule4 needs the runner's price to win, and it has none; give a percent")
    : rule4Deduction(odds);
}
