// The way of a command through the book. Every replica takes the same steps, and gets the same answer:
//
//   1. Begin the entry: the book takes its index, time and version from the log.
//   2. Turn away a command that this book cannot take.
//   3. Give a repeated request its first answer, so that nothing happens twice.
//   4. Hold back a command whose subject must not change at present.
//   5. Decide: refuse the command and change nothing, or carry it out.
//   6. Remember the decision under the request's key, for step 3.
//   7. Do the work that follows an entry.
//
// A command's declaration supplies what differs between commands. Only the bet has none: most entries are bets, so it
// takes steps 2 to 6 on a path of its own, which allocates almost nothing.

import { InvariantError } from "../base/errors.ts";
import { isRefusal, rejected } from "../base/rejected.ts";
import { type LogIndex, trusted, type UnixMillis } from "../base/units.ts";
import type { Command } from "../commands.ts";
import { decideBet } from "../features/bets/decide-bet.ts";
import { type NumberedBet, plainBetOf, asNumbered } from "../features/bets/numbered-bet.ts";
import { takeBet } from "../features/bets/take-bet.ts";
import type { Applied } from "../outcomes.ts";
import type { BookState } from "../state/book-state.ts";
import { encodeCommandLeaf } from "../state/history/leaf.ts";
import { appendCommandLeaf } from "../state/history/tree.ts";
import { holdBack, holdBackBet, turnAway, turnAwayBet } from "./admission.ts";
import { encodeCommand } from "./command-codec.ts";
import { accepted, declarationOf, type DeclaredCommand } from "./declared.ts";
import { followUp } from "./follow-ups.ts";
import { orderEvents } from "./order-events.ts";
import {
  answerRepeat,
  answerRepeatedBet,
  type Decision,
  remember,
  rememberRefusedBet,
  requestOf,
} from "./repeats.ts";
import { waitingOutcome } from "./waiting.ts";

/** Applies one command. The events of a bet are made on demand, so read them before the next command. */
export function apply(
  state: BookState,
  command: Command | NumberedBet,
  index: LogIndex,
  at: UnixMillis,
  version = 1,
): Applied {
  beginEntry(state, index, at, version);
  const applied =
    command.type === "placeBet" ? applyBet(state, asNumbered(state, command)) : applyDeclared(state, command);
  return followUp(state, command, applied);
}

/** The book's time never goes back, although a new leader's clock may be behind. */
export function beginEntry(state: BookState, index: LogIndex, at: UnixMillis, version: number): void {
  if (!(index > state.index)) throw new InvariantError(`entry ${index} comes after entry ${state.index}`);
  state.index = index;
  state.at = trusted<UnixMillis>(Math.max(at, state.at));
  if (version > state.version) state.raise(version);
}

function applyBet(state: BookState, bet: NumberedBet): Applied {
  const answered = turnAwayBet(state, bet) ?? answerRepeatedBet(state, bet) ?? holdBackBet(state, bet);
  if (answered !== undefined) return answered;

  const decision = decideBet(state, bet, state.at);
  // A bet that is taken stores its own key.
  const taken = "code" in decision ? decision : takeBet(state, bet, decision);
  if ("code" in taken) return rememberRefusedBet(state, bet, taken);
  state.fault?.({ kind: "request" }, plainBetOf(state, bet));
  return taken;
}

function applyDeclared(state: BookState, command: DeclaredCommand): Applied {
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
  const events = orderEvents(state.events);
  return { outcome: decision.outcome, replayed: false, commandIndex: state.index, events };
}

/** Runs the command's own rule. It refuses the command, accepts it, or lets it wait for a later entry. */
function decide(state: BookState, command: DeclaredCommand): Decision {
  const { index } = state;
  const declaration = declarationOf(command.type);
  const { isLeaf } = declaration;
  const result = declaration.decide(state, command);
  if (isRefusal(result)) return { outcome: rejected(result), reference: result.leg ?? 0 };
  if (result === "waiting") {
    if (isLeaf === true) addToHistory(state, command, 0);
    return { outcome: waitingOutcome(state, index), reference: 0 };
  }

  const { reference, first } = typeof result === "number" ? { reference: result, first: undefined } : result;
  const answer = first ?? declaration.answer(state, command, { reference, index });
  const changed = !("changed" in answer) || answer.changed === true;
  if (changed && (typeof isLeaf === "boolean" ? isLeaf : isLeaf(command, answer)))
    addToHistory(state, command, reference);
  return { outcome: accepted(command, answer), reference };
}

/** The history is a Merkle tree of what has changed the book. The leaves of bets come from their rows. */
function addToHistory(state: BookState, command: DeclaredCommand, reference: number): void {
  appendCommandLeaf(state, encodeCommandLeaf(encodeCommand(command), state.index, state.at, reference));
}
