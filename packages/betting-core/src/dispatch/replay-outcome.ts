// Rebuilds the first outcome of a key from the book, so that no answer has to be stored.

import { REQUEST_RESULTS, RESULT } from "../base/codes.ts";
import { rejected } from "../base/rejected.ts";
import type { RejectionCode } from "../base/rejections.ts";
import { type LogIndex, trusted } from "../base/units.ts";
import type { Command } from "../commands.ts";
import { AcceptedBet } from "../features/bets/place-bet.ts";
import type { Applied, Outcome } from "../outcomes.ts";
import type { BookState } from "../state/book-state.ts";
import type { RequestRecord } from "../state/requests/requests-table.ts";
import { accepted, COMMAND, declarationOf } from "./declared.ts";
import { refusalAgain } from "./refusal-again.ts";
import { waitingOutcome } from "./waiting.ts";

/** Answers a request whose key is known. @param record the earlier record of that key */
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
        : rejected(refusalAgain(state, command, REQUEST_RESULTS[result] as RejectionCode, reference)),
    replayed: true,
    commandIndex,
    events: [],
  };
}

function replayAcceptance(state: BookState, command: Command, reference: number, index: LogIndex): Outcome {
  if (command.type !== "placeBet")
    return accepted(command, declarationOf(command.type).answer(state, command, { reference, index }));
  const { status, type, bet, balance, seq } = new AcceptedBet(state, reference);
  return { status, type, bet, balance, seq };
}
