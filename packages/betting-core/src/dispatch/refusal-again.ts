// Rebuilds a refusal for a repeat. The code is the first one's; the details are current.

import { betLimitReached, depositLimitReached, exclusionOf } from "../features/accounts/limits.ts";
import { balanceOrWelcome } from "../features/accounts/open-account.ts";
import { tooLittleToWithdraw } from "../features/accounts/withdraw.ts";
import { cashOutOffer } from "../features/bets/cash-out.ts";
import { tooSmall } from "../features/bets/decide-bet.ts";
import { excessOfVoiding } from "../features/bets/voiding.ts";
import type { ChangeFixture, Command, CreateGame, PutFixture, RecordFacts } from "../commands.ts";
import { capFor } from "../features/customers/terms.ts";
import { declarationOf, isDeclared } from "./declared.ts";
import { factsHash, withdrawnIn } from "../features/fixtures/plan-facts.ts";
import { freeMoneyOf } from "../features/games/create-game.ts";
import { decisionOf, resultOf } from "../state/payouts/decision.ts";
import { oddsFor, pricesOf, strategyOf } from "../state/payouts/market-prices.ts";
import { statusUnder } from "../state/payouts/payout-rule.ts";
import { previewHashOf } from "../state/settlements/game-settlement.ts";
import { isWithdrawn } from "../state/payouts/standing.ts";
import { statusAt } from "../features/games/stops.ts";
import { planWithdrawal } from "../features/games/withdraw-outcome.ts";
import { rulesOf } from "../features/house/rules.ts";
import { present } from "../base/present.ts";
import { fateOf } from "../state/views/bet-view.ts";
import { invalid } from "../base/rejected.ts";
import type { Rejection, RejectionCode, RejectionOf } from "../base/rejections.ts";
import type { BookState } from "../state/book-state.ts";
import { BET_STATUSES } from "../base/codes.ts";
import { fixtureStateOf } from "../state/tables/fixtures-table.ts";
import type { GameRecord } from "../state/tables/game-record.ts";
import {
  type BetId,
  type GameId,
  type MinorUnits,
  type Odds,
  outcomePosition,
  trusted,
  type UnixMillis,
} from "../base/units.ts";
import type { BetStatus } from "../views.ts";

export function refusalAgain(state: BookState, command: Command, code: RejectionCode): Rejection {
  const own = isDeclared(command) ? declarationOf(command.type).refusal?.(state, command, code) : undefined;
  if (own !== undefined) return own;
  if (command.type === "putFixture" || "fixtureId" in command)
    return replayFixtureRefusal(state, command, code);
  const gameId = gameOf(state, command);
  const game = state.games.get(gameId);
  const outcome = outcomeOf(command, game);
  const position = outcomePosition(outcome);
  const account = state.accounts.find(command.actor);
  switch (code) {
    case "idempotency_conflict":
      return { code };
    case "game_not_found":
      return { code, gameId };
    case "unknown_outcome":
    case "outcome_not_offered":
      return { code, outcome };
    case "betting_closed":
    case "wrong_status":
      return { code, gameStatus: game === undefined ? "closed" : statusAt(game, state.at) };
    case "excluded":
      return { code, excludedUntil: exclusionOf(state, account, state.at) ?? state.at };
    case "invalid_odds":
      return { code, tick: game?.text.pricing.tick ?? 0 };
    case "odds_changed": {
      const current = game === undefined ? 0 : oddsNow(game, position, command);
      return {
        code,
        currentOdds: current === 0 ? null : trusted<Odds>(current),
        version: game?.version ?? 0,
      };
    }
    case "stake_too_small":
      return tooSmall(state, game as GameRecord, "stake" in command ? command.stake : trusted(0));
    case "stake_above_cap":
      return { code, cap: trusted<MinorUnits>(capFor(state, account, openCap(game, position))) };
    case "limit_reached":
      return replayLimitRefusal(state, command);
    case "insufficient_balance":
      if (command.type === "withdraw") return tooLittleToWithdraw(state, account);
      return { code, balance: trusted<MinorUnits>(balanceOrWelcome(state, account)) };
    case "already_settled":
      return { code, ...(game === undefined ? {} : resultOf(state, game)) };
    case "preview_stale":
      return { code, previewHash: previewNow(state, game, command) };
    case "house_underfunded":
      return underfunded(state, command.type === "createGame" ? [command] : []);
    case "prices_changed":
      return { code, priceVersion: game?.desk?.priceVersion ?? 0 };
    case "bet_not_found":
      return { code, betId: betOf(command) };
    case "margin_exceeded":
      return { code, excess: trusted<MinorUnits>(game === undefined ? 0 : excessNow(state, game, command)) };
    case "outcome_withdrawn":
      return { code, outcome };
    case "bet_closed": {
      const fate = game === undefined ? null : fateOf(state, betOf(command));
      const status = game === undefined ? 0 : statusUnder(game, fate, state.bets.outcome.get(betOf(command)));
      return { code, betStatus: BET_STATUSES[status] as BetStatus };
    }
    case "no_cash_out":
      return { code };
    case "price_changed": {
      const offer = cashOutOffer(state, betOf(command), command.actor, state.at);
      return { code, currentPrice: "code" in offer ? null : trusted<MinorUnits>(offer.price) };
    }
    case "drawn_game":
    case "unknown_seed":
      return { code };
    case "reveal_too_late":
      return { code, revealBy: trusted<UnixMillis>(state.draws.get(gameId)?.revealBy ?? 0) };
    case "archived":
    case "book_version":
    case "fixture_not_found":
    case "invalid_request":
      return invalid("", "refused before with the same key");
    default:
      return code satisfies never;
  }
}

function replayFixtureRefusal(
  state: BookState,
  command: PutFixture | ChangeFixture | RecordFacts,
  code: RejectionCode,
): Rejection {
  const fixtureId =
    command.type === "putFixture" ? (state.fixtures.find(command.ref)?.id ?? 0) : command.fixtureId;
  const fixture = state.fixtures.get(fixtureId);
  if (command.type === "putFixture" && code === "house_underfunded")
    return underfunded(state, command.markets);
  if (fixture === undefined || code === "fixture_not_found") return { code: "fixture_not_found", fixtureId };
  if (command.type !== "recordFacts" || code === "wrong_status")
    return { code: "wrong_status", state: fixtureStateOf(fixture) };
  if (code === "preview_stale") return { code, previewHash: factsHash(state, fixture, command.facts) };
  if (code === "outcome_withdrawn")
    return { code, outcome: withdrawnIn(state, fixture, command.facts) ?? "" };
  return { code: "already_settled", ...present("facts", fixture.facts ?? undefined) };
}

function underfunded(state: BookState, games: readonly Pick<CreateGame, "pricing">[]): Rejection {
  const margin = games.reduce(
    (sum, { pricing }) => sum + (pricing.margin ?? rulesOf(state).pricing.margin),
    0,
  );
  return { code: "house_underfunded", house: freeMoneyOf(state), margin: trusted(margin) };
}

function excessNow(state: BookState, game: GameRecord, command: Command): number {
  if (command.type === "voidBet") {
    // Version 1 tests the outcomes, also once there is a result.
    const tested = state.version === 1 ? { ...game, result: null } : game;
    return excessOfVoiding(state, { game: tested, bets: [command.betId], odds: command.odds });
  }
  if (command.type !== "withdrawOutcome" || isWithdrawn(game, outcomePosition(command.outcome))) return 0;
  return planWithdrawal(state, game, command).excess;
}

function betOf(command: Command): BetId {
  return "betId" in command ? command.betId : trusted<BetId>(0);
}

function gameOf({ bets }: BookState, command: Command): GameId {
  if ("gameId" in command) return command.gameId;
  const bet = betOf(command);
  return trusted<GameId>(bet >= 1 && bet <= bets.count ? bets.game.get(bet) : 0);
}

/** The outcome that the command names; of several, the first that the game does not have, or that is withdrawn. */
function outcomeOf(command: Command, game: GameRecord | undefined): string {
  if ("outcome" in command) return command.outcome;
  if (command.type !== "settleGame" && command.type !== "resettleGame") return "";
  const keys = command.winners ?? [command.winner ?? ""];
  const has = (key: string): boolean => outcomePosition(key) >= 0 && outcomePosition(key) < outcomesOf(game);
  const gone = keys.find((key) => game !== undefined && isWithdrawn(game, outcomePosition(key)));
  return keys.find((key) => !has(key)) ?? gone ?? keys[0] ?? "";
}

function outcomesOf(game: GameRecord | undefined): number {
  return game?.staked.length ?? 0;
}

function previewNow(state: BookState, game: GameRecord | undefined, command: Command): string {
  if (game === undefined || (command.type !== "settleGame" && command.type !== "resettleGame")) return "";
  const decision = decisionOf(game, command);
  return "code" in decision ? "" : previewHashOf(state, game, decision);
}

/** What the bet's stake would get. */
function oddsNow(game: GameRecord, position: number, command: Command): number {
  const shown = pricesOf(game).odds[position] ?? 0;
  if (shown === 0 || command.type !== "placeBet") return shown;
  return oddsFor(game, strategyOf(game), position, command.stake, shown);
}

function openCap(game: GameRecord | undefined, position: number): number {
  return game === undefined || game.status !== "open" ? 0 : (pricesOf(game).caps[position] ?? 0);
}

/** The limit that is reached now. If none is, `remaining` is the amount itself. */
function replayLimitRefusal(state: BookState, command: Command): RejectionOf<"limit_reached"> {
  const account = state.accounts.find(command.actor);
  const code = "limit_reached";
  if (command.type === "deposit") {
    const { amount } = command;
    const reached = depositLimitReached(state, account, amount);
    return reached ?? { code, limit: "deposit", window: "day", remaining: amount };
  }
  const stake = command.type === "placeBet" ? command.stake : trusted<MinorUnits>(0);
  return (
    betLimitReached(state, account, stake, state.at) ?? {
      code,
      limit: "stake",
      window: "day",
      remaining: stake,
    }
  );
}
