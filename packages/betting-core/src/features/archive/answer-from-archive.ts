// Answers commands about archived things. Only the corrections that are listed here recall a game, and only if they
// may change it. So no customer, and no feed that sends an old file again, can fill the memory with old games.

import type { BookState } from "../../all-features/book-state.ts";
import type { Command, CommandOf } from "../../all-features/commands.ts";
import type { DeclaredCommand } from "../../all-features/declared.ts";
import type { Applied, Outcome } from "../../all-features/outcomes.ts";
import { accepted } from "../../kernel/apply/applied.ts";
import { shortKeyOf } from "../../kernel/archive/old-keys.ts";
import { invariant } from "../../kernel/base/errors.ts";
import { isRefusal, rejected } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { gameOfBet } from "../../kernel/bets/bet-view.ts";
import { decideBet } from "../../kernel/bets/decide-bet.ts";
import { numberedOf } from "../../kernel/bets/numbered-bet.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { hashCommand } from "../../kernel/keys/hash-command.ts";
import type { RequestHash } from "../../kernel/keys/hash-request.ts";
import { replayOf } from "../../kernel/keys/replay-outcome.ts";
import type { RequestRecord } from "../../kernel/keys/requests-table.ts";
import { decisionOf, sameResult } from "../../kernel/settlement/decision.ts";
import { cashOutOffer } from "../cash-outs/cash-out.ts";
import { closedToVoidOf } from "../corrections/void-bet.ts";
import { beingDrawn, closedToVoids } from "../corrections/voiding.ts";
import { whatCanCount } from "../corrections/what-can-count.ts";
import { marketsOf } from "../matches/markets-of.ts";
import { checkFacts } from "../matches/plan-facts.ts";
import { previewFixtures } from "../matches/put-fixture.ts";
import { factsUnchanged } from "../matches/record-facts.ts";
import { answerAboutOldPayment, isPaymentCommand } from "../payments/archived-payments.ts";
import { planFor } from "../positions/void-bets.ts";
import { changesBook, planStart } from "../starts/plan-start.ts";
import { findBetByKey } from "./find-bet-by-key.ts";
import { archivedGamesOf, isPayment, needsArchive } from "./needs-archive.ts";

/** Yields between the steps of a long search. @returns undefined if the command needs its games in memory */
export function* answerFromArchive(
  state: BookState,
  command: Command,
): Generator<undefined, Applied | undefined> {
  const { requests, index, at } = state;
  const answer = (outcome: Outcome): Applied => ({
    outcome,
    replayed: false,
    commandIndex: index,
    events: [],
  });
  if (command.key !== undefined) {
    const request = hashCommand(state, command, command.key);
    const slot = requests.find(request.low, request.high, request.fingerprint, at);
    const record = slot === 0 ? yield* archivedRecord(state, command, request) : requests.recordOf(slot);
    if (record !== undefined) return replayOf(state, record, command) as Applied;
    // The archive has no record of this key, but an old key has the same short hash.
    if (isPayment(state, command) && state.archive.keys.find(shortKeyOf(request)) !== undefined)
      return answer(rejected({ code: "idempotency_conflict" }));
  }
  const outcome = outcomeWithoutChange(state, command);
  return outcome === undefined ? undefined : answer(outcome);
}

function outcomeWithoutChange(state: BookState, command: Command): Outcome | undefined {
  const { at } = state;
  if (command.type === "placeBet") return refusedOrAgain(decideBet(state, numberedOf(state, command), at));
  if (command.type === "cashOut" || command.type === "requestCashOut")
    return refusedOrAgain(cashOutOffer(state, command, at));
  if (command.type === "resettleGame")
    return mayResettle(state, command) ? undefined : decidedUnchanged(state, command);
  if (command.type === "voidBet" || command.type === "voidBets")
    return mayVoid(state, command) ? undefined : decidedUnchanged(state, command);
  if (command.type === "voidFixtureBets")
    return mayVoidInFixture(state, command) ? undefined : decidedUnchanged(state, command);
  if (command.type === "recordStart") {
    const plan = planStart(state, command, at);
    return "code" in plan || !changesBook(state, plan) ? decidedUnchanged(state, command) : undefined;
  }
  if (command.type === "voidSale")
    return mayUndoSale(state, command.betId) ? undefined : decidedUnchanged(state, command);
  if (command.type === "putFixture") {
    const outcome = previewFixtures(state, at)(command);
    return outcome.status === "rejected" || outcome.result === "same" ? outcome : undefined;
  }
  if (command.type === "recordFacts") return factsWithoutChange(state, command);
  if (isPaymentCommand(command)) {
    const answer = answerAboutOldPayment(state, command);
    return answer && ("code" in answer ? rejected(answer) : (accepted(command, answer) as Outcome));
  }
  if (command.type === "renameFixture") return undefined;
  if (command.type === "changeFixture") {
    const { fixtureId } = command;
    const isLive = (id: number): boolean =>
      !state.games.isArchived(id) && state.games.get(id)?.result === null;
    const hasLiveMarket = state.fixtures.get(fixtureId)?.gameIds.some(isLive) === true;
    return hasLiveMarket ? undefined : (accepted(command, { fixtureId, changed: false }) as Outcome);
  }
  if (state.commands.declarationOf(command.type).ifArchived === "unchanged")
    return decidedUnchanged(state, command);
  const [id] = state.commands.subjectsOf(command).flatMap((subject) => archivedGamesOf(state, subject));
  const game = state.games.get(id ?? 0);
  return game && rejected({ code: "wrong_status", gameStatus: game.status });
}

/** Passes on a refusal. Anything else means that the game is in memory by now, so the command must be sent again. */
function refusedOrAgain(decided: Rejection | object): Outcome | undefined {
  return "code" in decided ? rejected(decided) : undefined;
}

/** Decides a command outside the log. The caller must know that it changes nothing. */
function decidedUnchanged(state: BookState, command: DeclaredCommand): Outcome | undefined {
  // Another request may have recalled the game meanwhile, and a correction may have opened it.
  if (!needsArchive(state, command, undefined)) return undefined;
  const declaration = state.commands.declarationOf(command.type);
  const decision = declaration.decide(state, command);
  invariant(decision !== "waiting", "a command about an archived game does not wait");
  if (isRefusal(decision)) return rejected(decision);
  const answer =
    typeof decision === "number"
      ? declaration.answer(state, command, { reference: decision, index: state.index })
      : decision.first;
  return accepted(command, answer) as Outcome;
}

function mayResettle({ draws, games }: BookState, command: CommandOf<"resettleGame">): boolean {
  const game = games.get(command.gameId);
  if (game === undefined || draws.get(command.gameId) !== undefined) return false;
  const result = decisionOf(game, command);
  const isAllowed = game.status === "settled" || command.voided === true;
  return isAllowed && !("code" in result) && !sameResult(game.result, result);
}

function mayVoid(state: BookState, command: CommandOf<"voidBet" | "voidBets">): boolean {
  if (command.type === "voidBet") {
    const { betId } = command;
    if (state.departures.isSold(betId)) return mayUndoSale(state, betId);
    return whatCanCount(state, betId).bet && closedToVoidOf(state, betId) === undefined;
  }
  const game = state.games.get(command.gameId);
  return game !== undefined && (closedToVoids(state, game) ?? beingDrawn(state, game)) === undefined;
}

/** A market with a bet since the span's start is recalled at once, because the plan would read all such bets from files. */
function mayVoidInFixture(state: BookState, command: CommandOf<"voidFixtureBets">): boolean {
  const fixture = state.fixtures.get(command.fixtureId);
  const hasLaterBet = ({ lastBet }: GameRecord): boolean =>
    lastBet !== 0 && state.bets.at.get(lastBet) >= command.from;
  if (fixture !== undefined && marketsOf(state, fixture).some(hasLaterBet)) return true;
  const plan = planFor(state, command);
  return !("code" in plan) && plan.games.length > 0;
}

function mayUndoSale(state: BookState, bet: number): boolean {
  const isSold = state.version >= SINCE.salesCanBeUndone && whatCanCount(state, bet).cashOuts.length > 0;
  return isSold && beingDrawn(state, gameOfBet(state, bet)) === undefined;
}

function factsWithoutChange(state: BookState, command: CommandOf<"recordFacts">): Outcome | undefined {
  const checked = checkFacts(state, command, state.at);
  if ("code" in checked) return rejected(checked);
  return checked.isRepeat
    ? (accepted(command, factsUnchanged(state, command.fixtureId)) as Outcome)
    : undefined;
}

function* archivedRecord(
  state: BookState,
  command: Command,
  request: RequestHash,
): Generator<undefined, RequestRecord | undefined> {
  if (command.type === "placeBet") {
    const game = state.games.get(command.gameId);
    const bet =
      game === undefined ? 0 : yield* findBetByKey(state, state.accounts.find(command.actor), game, request);
    return bet === 0 ? undefined : state.requests.recordOfBet(bet);
  }
  const { archive, files } = state;
  const run = isPayment(state, command) ? archive.keys.find(shortKeyOf(request)) : undefined;
  if (run === undefined) return undefined;
  // The newest segment is searched first, because the oldest may be forgotten.
  for (let number = run.to; number >= run.from; number--) {
    const record = files.key(archive.segment(number), request.low, request.high);
    if (record !== undefined) return { ...record, expires: false, result: 0, index: 0 };
  }
  return undefined;
}
