// Rebuilds the first outcome of a key from the book, so that no answer has to be stored.

import { accepted, type AnyApplied, type AnyOutcome, stillWaiting } from "../apply/applied.ts";
import type { AnyCommand } from "../apply/declaration.ts";
import { REQUEST_RESULTS, RESULT } from "../base/codes.ts";
import { rejected } from "../base/rejected.ts";
import type { RejectionCode } from "../base/rejections.ts";
import { type LogIndex, trusted, type UserId } from "../base/units.ts";
import { isBet } from "../bets/numbered-bet.ts";
import { AcceptedBet } from "../bets/place-bet.ts";
import type { KernelState } from "../state.ts";
import { refusalAgain } from "./refusal-again.ts";
import type { RequestRecord } from "./requests-table.ts";

/** Answers a request whose key is known. @param record the earlier record of that key */
export function replayOf(state: KernelState, record: RequestRecord, command: AnyCommand): AnyApplied {
  const { kind, reference, expires, result } = record;
  // A closed key has no body to compare.
  if (result === RESULT.given_up) {
    const outcome = rejected({ code: "given_up" });
    return { outcome, replayed: true, commandIndex: trusted(record.index), events: [] };
  }
  const sameBody =
    kind === state.features.commands.byteOf(command.type) &&
    record.fingerprint === state.requests.fingerprint;
  // A record that does not expire refers to its bet or to its ledger row. Both say who made them, and when.
  const rows = command.type === "placeBet" ? state.bets : state.ledger;
  // The keys of two users can collide. Check the owner, so that no user sees another's bet or ledger row.
  const isOwn =
    !sameBody || expires || state.accounts.nameOf(rows.account.get(reference)) === ownerOf(state, command);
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
    return { outcome: stillWaiting(state, commandIndex), replayed: true, commandIndex, events: [] };
  }
  const isKeyRow = !expires && state.features.commands.keyRowOf(command) !== undefined;
  return {
    outcome:
      result === RESULT.accepted
        ? replayAcceptance(
            state,
            command,
            isKeyRow ? state.ledger.reference.get(reference) : reference,
            commandIndex,
          )
        : rejected(refusalAgain(state, command, REQUEST_RESULTS[result] as RejectionCode, reference)),
    replayed: true,
    commandIndex,
    events: [],
  };
}

function ownerOf({ features }: KernelState, command: AnyCommand): UserId {
  if (isBet(command)) return command.actor;
  return features.commands.declarationOf(command.type).payee?.(command) ?? command.actor;
}

function replayAcceptance(
  state: KernelState,
  command: AnyCommand,
  reference: number,
  index: LogIndex,
): AnyOutcome {
  if (!isBet(command))
    return accepted(
      command,
      state.features.commands.declarationOf(command.type).answer(state, command, { reference, index }),
    );
  return new AcceptedBet(state, reference).plainOutcome();
}
