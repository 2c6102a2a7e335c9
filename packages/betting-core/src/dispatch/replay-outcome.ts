// Rebuilds the first outcome of a key from the book, so that no answer has to be stored.

import { UNCHANGED } from "../features/accounts/set-limits.ts";
import { voidedBet } from "../features/bets/void-bet.ts";
import { waitingOutcome } from "../features/bets/waiting-bets.ts";
import type { Command } from "../commands.ts";
import { answerOf, COMMAND, isDeclared } from "./declared.ts";
import { invariant } from "../base/errors.ts";
import { putOutcome } from "../features/fixtures/put-fixture.ts";
import { factsUnchanged } from "../features/fixtures/record-facts.ts";
import { decisionOf } from "../state/payouts/decision.ts";
import { settlementOf } from "../state/settlements/game-settlement.ts";
import { rulesView } from "../features/house/rules.ts";
import type { Applied, Outcome } from "../outcomes.ts";
import { betViewAsPlaced } from "../state/views/bet-view.ts";
import { limitsView } from "../features/accounts/limits-view.ts";
import { rejected } from "../base/rejected.ts";
import type { RejectionCode } from "../base/rejections.ts";
import type { BookState } from "../state/book-state.ts";
import { REQUEST_RESULTS, RESULT } from "../base/codes.ts";
import type { FixtureRecord } from "../state/tables/fixtures-table.ts";
import type { GameRecord } from "../state/tables/game-record.ts";
import { type GameId, type LogIndex, type MinorUnits, type Sequence, trusted } from "../base/units.ts";
import { refusalAgain } from "./refusal-again.ts";
import type { RequestRecord } from "../state/requests/requests-table.ts";

/** @param record that of the current request */
export function replayOf(state: BookState, record: RequestRecord, command: Command): Applied {
  const { kind, reference, expires, result } = record;
  const sameBody = kind === COMMAND[command.type] && record.fingerprint === state.requests.fingerprint;
  // A record that does not expire refers to its bet or to its ledger row. Both say who made them, and when.
  const rows = command.type === "placeBet" ? state.bets : state.ledger;
  // The keys of two users can collide. Check the owner, so that no user sees another's bet or ledger row.
  const isOwn = !sameBody || expires || state.accounts.nameOf(rows.account.get(reference)) === command.actor;
  if (!sameBody || !isOwn) {
    return {
      outcome: rejected({ code: "idempotency_conflict" }),
      replayed: false,
      commandIndex: state.index,
      events: [],
    };
  }
  const commandIndex = trusted<LogIndex>(expires ? record.index : rows.index.get(reference));
  if (result === RESULT.waiting) {
    return { outcome: waitingOutcome(state, commandIndex), replayed: true, commandIndex, events: [] };
  }
  return {
    outcome:
      result === RESULT.accepted
        ? replayAcceptance(state, command, reference, commandIndex)
        : rejected(refusalAgain(state, command, REQUEST_RESULTS[result] as RejectionCode)),
    replayed: true,
    commandIndex,
    events: [],
  };
}

function replayAcceptance(state: BookState, command: Command, reference: number, index: LogIndex): Outcome {
  if (isDeclared(command)) return answerOf(state, command, { reference, index });
  const status = "accepted";
  switch (command.type) {
    case "placeBet":
      return {
        status,
        type: command.type,
        bet: betViewAsPlaced(state, reference),
        balance: trusted<MinorUnits>(state.bets.balance.get(reference)),
        seq: trusted<Sequence>(state.bets.posting.get(reference)),
      };
    case "deposit":
    case "withdraw":
      return { status, type: command.type, ...bookedBy(state, command, reference) };
    case "openAccount":
      return {
        status,
        type: command.type,
        ...bookedBy(state, command, reference),
        changed: state.ledger.isWrittenBy(reference, index),
      };
    case "createGame":
      return { status, type: command.type, gameId: trusted<GameId>(reference) };
    case "suspendGame":
    case "resumeGame":
    case "closeGame":
    case "voidGame":
    case "withdrawOutcome":
    case "revealSeed":
    case "setPrices":
    case "rescheduleGame":
      return { status, type: command.type, gameId: command.gameId, changed: reference === 1 };
    case "settleGame":
    case "resettleGame": {
      const game = state.games.get(command.gameId) as GameRecord;
      const decision = decisionOf(game, command);
      invariant(!("code" in decision), "what settled a game is a result of it");
      const settlement = settlementOf(state, game, decision);
      return { status, type: command.type, gameId: command.gameId, changed: reference === 1, ...settlement };
    }
    case "voidBet":
      return voidedBet(state, command.betId, reference === 1);
    case "putFixture":
      return putOutcome(state.fixtures.find(command.ref) as FixtureRecord, reference);
    case "changeFixture":
      return { status, type: command.type, fixtureId: command.fixtureId, changed: reference === 1 };
    case "recordFacts":
      return factsUnchanged(state, command.fixtureId);
    case "setRules":
      return { status, type: command.type, rules: rulesView(state), changed: reference === 1 };
    case "cashOut": {
      const price = trusted<MinorUnits>(state.ledger.amountOf(reference));
      return {
        status,
        type: command.type,
        betId: command.betId,
        price,
        ...bookedBy(state, command, reference),
      };
    }
    case "setLimits": {
      const record = state.accounts.limits.get(state.accounts.find(command.actor));
      const changed = reference !== UNCHANGED;
      return { status, type: command.type, limits: limitsView(record, state.at), changed };
    }
    case "addBankroll":
      return { status, type: command.type, house: trusted<MinorUnits>(state.counters.house) };
    case "openBook":
    case "saltHistory":
    case "storeSegment":
    case "recallGame":
    case "forgetArchive":
      return { status, type: command.type, changed: reference === 1 };
    case "expire":
      return { status, type: command.type, closedGames: 0, droppedRequests: 0 };
    default:
      return command satisfies never;
  }
}

function bookedBy(
  { accounts, ledger }: BookState,
  { actor }: Command,
  row: number,
): { balance: MinorUnits; seq: Sequence } {
  return {
    balance: trusted<MinorUnits>(ledger.balanceAfter(accounts.find(actor), row)),
    seq: trusted<Sequence>(row),
  };
}
