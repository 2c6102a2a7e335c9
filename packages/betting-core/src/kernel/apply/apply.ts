// The way of a command through the book. Every replica takes the same steps, and gets the same answer:
//
//   1. Begin the entry: the book takes its index, time and version from the log.
//   2. Turn away a command that this book cannot take.
//   3. Give a repeated request its first answer, so that nothing happens twice.
//   4. Hold back a command whose subject must not change at present.
//   5. Decide: refuse the command and change nothing, or carry it out.
//   6. Remember the decision under the request's key, for step 3.
//   7. Do the work that follows an entry, such as writing the next ledger rows of a large settlement.
//
// Each command has a declaration, with its rule and its encoding. Only the bet has none: most entries are bets, so it
// takes steps 2 to 6 on a path of its own, which allocates almost nothing.
//
// The words of this file:
//
//   key        The request's idempotency key. A repeat is a retry with the same key, and gets the first answer replayed.
//   subject    The account or market that a command is about. If the command's rule throws, its later commands are held back.
//   numbered   A bet whose account is already looked up, and whose key is already hashed, by the node that received it.
//   reference  One number that is stored with the key, such as an id, from which the answer can be built again.
//   leg        One pick of an accumulator, which is a bet on several matches.
//   waiting    A bet on a match in play waits a few seconds, and a later entry decides it.
//   leaf       A command's entry in the Merkle tree from which customers get receipts.
//   hook       A function by which a feature, such as receipts or limits, takes part in a step.
//   raise      To upgrade the book to a newer version of its rules.
//   fault      A bug that a test plants. In production, there is none.

import { InvariantError } from "../base/errors.ts";
import { isRefusal, rejected } from "../base/rejected.ts";
import { type LogIndex, trusted, type UnixMillis } from "../base/units.ts";
import { decideBet } from "../bets/decide-bet.ts";
import { asNumbered, isBet, type NumberedBet, plainBetOf } from "../bets/numbered-bet.ts";
import { takeBet } from "../bets/take-bet.ts";
import { leaveTrace } from "../keys/parts.ts";
import {
  answerRepeat,
  answerRepeatedBet,
  type Decision,
  remember,
  rememberRefusedBet,
  requestOf,
} from "../keys/repeats.ts";
import type { KernelState } from "../state.ts";
import { holdBack, holdBackBet, turnAway, turnAwayBet } from "./admission.ts";
import { accepted, type AnyApplied, stillWaiting } from "./applied.ts";
import type { AnyCommand } from "./declaration.ts";
import { followUp } from "./follow-ups.ts";
import { orderedEvents } from "./order-events.ts";

/** The log entry that carries a command. */
export interface Entry {
  /** Position in the log. Must grow from one `apply` to the next. */
  readonly index: LogIndex;
  /** Stamped by the leader. The book never lets its time go back. */
  readonly at: UnixMillis;
  /**
   * Version of the book that applies it, 1 to `BOOK_VERSION`: raised at one place of the log, the same for every replica, and never
   * lowered. Default: the version that the book is at.
   */
  readonly version?: number;
}

/** Applies one command. The events of a bet are made on demand, so read them before the next command. */
export function apply(
  state: KernelState,
  command: AnyCommand | NumberedBet,
  index: LogIndex,
  at: UnixMillis,
  version = 1,
): AnyApplied {
  beginEntry(state, index, at, version);
  const applied = isBet(command)
    ? applyBet(state, asNumbered(state, command))
    : applyDeclared(state, command);
  return followUp(state, command, applied);
}

/**
 * Every entry passes here, whichever call has brought it. The book's time never goes back, although a new leader's clock
 * may be behind. It is a whole number, because no table has room for the fraction that `performance.now()` gives.
 */
export function beginEntry(state: KernelState, index: LogIndex, at: UnixMillis, version: number): void {
  if (!(index > state.index)) throw new InvariantError(`entry ${index} comes after entry ${state.index}`);
  state.previousIndex = state.index;
  state.index = index;
  state.at = trusted<UnixMillis>(Math.max(Math.floor(at), state.at));
  if (version > state.version) state.raise(version);
}

function applyBet(state: KernelState, bet: NumberedBet): AnyApplied {
  const answered = turnAwayBet(state, bet) ?? answerRepeatedBet(state, bet) ?? holdBackBet(state, bet);
  if (answered !== undefined) return answered;

  const decision = decideBet(state, bet, state.at);
  // A bet that is taken stores its own key.
  const taken = "code" in decision ? decision : takeBet(state, bet, decision);
  if ("code" in taken) return rememberRefusedBet(state, bet, taken);
  state.fault?.({ kind: "request" }, plainBetOf(state, bet));
  return taken;
}

function applyDeclared(state: KernelState, command: AnyCommand): AnyApplied {
  const turnedAway = turnAway(state, command);
  if (turnedAway !== undefined) return turnedAway;
  const request = requestOf(state, command);
  const answered = answerRepeat(state, command, request) ?? holdBack(state, command);
  if (answered !== undefined) return answered;

  state.events = [];
  const decision = decide(state, command);
  // Tests plant a bug here, where the book has already changed.
  state.fault?.({ kind: "request" }, command);
  remember(state, command, request, decision);
  if (decision.outcome.status === "accepted") leaveTrace(state, command, decision.reference);
  const events = orderedEvents(state);
  return { outcome: decision.outcome, replayed: false, commandIndex: state.index, events };
}

/** Runs the command's own rule. It refuses the command, accepts it, or lets it wait for a later entry. */
function decide(state: KernelState, command: AnyCommand): Decision {
  const { index } = state;
  const declaration = state.features.commands.declarationOf(command.type);
  const { isLeaf } = declaration;
  const result = declaration.decide(state, command);
  if (isRefusal(result)) return { outcome: rejected(result), reference: result.leg ?? 0 };
  if (result === "waiting") {
    if (isLeaf === true) for (const hook of state.hooks.commandTaken) hook(state, command, 0);
    return { outcome: stillWaiting(state, index), reference: 0 };
  }

  const { reference, first } = typeof result === "number" ? { reference: result, first: undefined } : result;
  const answer = first ?? declaration.answer(state, command, { reference, index });
  const changed = !("changed" in answer) || answer.changed === true;
  if (changed && (typeof isLeaf === "boolean" ? isLeaf : isLeaf(command, answer)))
    for (const hook of state.hooks.commandTaken) hook(state, command, reference);
  return { outcome: accepted(command, answer), reference };
}
