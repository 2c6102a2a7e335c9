// Withdraws an outcome of a game. From version 3 on, a runner leaves all markets of its fixture with it.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type GameChanged, gameChanged } from "../../kernel/apply/answers.ts";
import type { Body } from "../../kernel/apply/declaration.ts";
import { force, secondField, someGame, twoParts } from "../../kernel/base/bytes/first-layouts.ts";
import { fieldsOf, publicReason, reason, word } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { type GameId, outcomePosition, trusted } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { type GameRecord, placesIn } from "../../kernel/games/game-record.ts";
import { pricesOf } from "../../kernel/games/market-prices.ts";
import { isWithdrawn } from "../../kernel/games/standing.ts";
import { rule4Deduction } from "../../kernel/settlement/deduction.ts";
import { explainRulings } from "../../kernel/settlement/rulings.ts";
import { isGradedByOrder } from "../../markets/market-kind.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { isSubsidised } from "../subsidies/subsidies-table.ts";
import { planRunner, type RunnerPlan, takeRunnerOut } from "./non-runners.ts";
import {
  deductionFault,
  deductionLayout,
  hasTooFew,
  planWithdrawal,
  takesDeductions,
  type WithdrawalPlan,
  type WithdrawalRequest,
  withdrawFrom,
} from "./take-out-outcome.ts";

/** Takes an outcome out of a game that has no result yet. Bets on it are void. */
export interface WithdrawOutcome extends Envelope, WithdrawalRequest {
  readonly type: "withdrawOutcome";
  readonly gameId: GameId;
  readonly outcome: string;
}

const deductionOrNone = secondField(deductionLayout);

export const withdrawOutcome: Declaration<WithdrawOutcome, GameChanged> = {
  type: "withdrawOutcome",
  since: 1,
  actor: "any",
  body: twoParts<
    Body<WithdrawOutcome>,
    Omit<Body<WithdrawOutcome>, "deduction" | "publicReason">,
    Pick<WithdrawOutcome, "deduction" | "publicReason">
  >(
    fieldsOf({ gameId: someGame, outcome: word, reason, force }),
    fieldsOf({ deduction: deductionOrNone, publicReason }),
    ({ deduction }) => deduction !== undefined,
  ),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  ifArchived: "unchanged",
  subjects: ({ gameId }) => [{ gameId }],

  decide(state, command) {
    const planned = planWithdrawOutcome(state, command);
    if ("code" in planned) return planned;
    const { excess, games } = planned;
    const [first] = games;
    // A creator answers for no more than the subsidy.
    const isForced = command.force === true && !(first && isSubsidised(state, first.game));
    if (excess > 0 && !isForced) return { code: "margin_exceeded", excess: trusted(excess) };
    if (first === undefined) return 0;
    const fixture = raceOf(state, first.game);
    if (fixture !== undefined) return takeRunnerOut(state, fixture, planned, command) ? 1 : 0;
    withdrawFrom(state, first.game, first.plan as WithdrawalPlan, command);
    explainRulings(state, [command.gameId], command.publicReason);
    state.emitBook();
    return 1;
  },

  answer: gameChanged,

  refusal(state, command, code) {
    if (code === "unknown_outcome") return { code, outcome: command.outcome };
    const game = state.games.get(command.gameId);
    if (code !== "margin_exceeded" || game === undefined) return undefined;
    const position = outcomePosition(command.outcome);
    if (isWithdrawn(game, position)) return { code, excess: trusted(0) };
    const planned = planFor(state, game, position, command);
    return { code, excess: trusted("code" in planned ? 0 : planned.excess) };
  },
};

/** The plan has no games if the outcome is withdrawn already. */
export function planWithdrawOutcome(state: BookState, command: WithdrawOutcome): RunnerPlan | Rejection {
  const { gameId, outcome } = command;
  if (state.draws.get(gameId) !== undefined) return { code: "drawn_game" };
  const game = state.games.get(gameId);
  if (game === undefined) return { code: "game_not_found", gameId };
  const position = outcomePosition(outcome);
  if (position < 0 || position >= game.staked.length) return { code: "unknown_outcome", outcome };
  if (isWithdrawn(game, position)) return { position, deduction: 0, games: [], excess: 0 };
  if (game.result !== null) return { code: "wrong_status", gameStatus: game.status };
  if (!isGradedByOrder(game.trading?.kind))
    return invalid("outcome", "cannot be withdrawn: of markets, only an outright can lose an outcome");
  return (
    faultOf(game, position, command, raceOf(state, game) !== undefined) ??
    planFor(state, game, position, command)
  );
}

function planFor(
  state: BookState,
  game: GameRecord,
  position: number,
  command: WithdrawOutcome,
): RunnerPlan | Rejection {
  const fixture = raceOf(state, game);
  if (fixture !== undefined) return planRunner(state, fixture, position, command.deduction);
  const { deduction: asked = 0 } = command;
  const deduction = asked === "rule4" ? rule4Deduction(pricesOf(game).odds[position] as number) : asked;
  const plan = planWithdrawal(state, game, position, deduction);
  return { position, deduction, games: [{ game, plan }], excess: plan.excess };
}

/** The fixture whose other markets lose the outcome too. */
function raceOf({ version, fixtures }: BookState, game: GameRecord): FixtureRecord | undefined {
  return version < SINCE.nonRunnersLeaveRace ? undefined : fixtures.of(game);
}

/** A market of a race is voided if too few are left, and gets Rule 4 from the market to win. */
function faultOf(
  game: GameRecord,
  position: number,
  { deduction = 0 }: WithdrawOutcome,
  isOfRace: boolean,
): Rejection | undefined {
  const least = placesIn(game) + 1;
  if (hasTooFew(game) && !isOfRace)
    return invalid("outcome", `must leave ${least === 2 ? "two" : least} others`);
  if (deduction === 0) return undefined;
  if (!takesDeductions(game))
    return invalid("deduction", "is for games priced by quoted, ratio/pre or ratio/post");
  if (deduction !== "rule4") return deductionFault(deduction);
  return pricesOf(game).odds[position] === 0 && !isOfRace
    ? invalid("deduction", "rule4 needs odds, and the outcome has none; give a percent")
    : undefined;
}
