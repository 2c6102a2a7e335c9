// The answers of `apply`: accepted, rejected or waiting.

import type { WaitingOutcome, WaitingSaleOutcome } from "../features/in-play/views.ts";
import type { WaitingMultipleOutcome } from "../features/multiples/waiting-multiples.ts";
import type { Booked } from "../kernel/apply/answers.ts";
import type { RejectedOutcome } from "../kernel/base/rejected.ts";
import type { LogIndex } from "../kernel/base/units.ts";
import type { BetView } from "../kernel/views.ts";
import type { CommandType } from "./commands.ts";
import type { DeclaredAnswers } from "./declared.ts";
import type { BookEvent } from "./events.ts";

/** The fields of an accepted outcome, by type of command. */
export interface AcceptedFacts extends DeclaredAnswers {
  /** The bet as it was accepted, whatever became of it since. */
  readonly placeBet: Booked & { readonly bet: BetView };
}

/** The command took effect, and these are the facts. Like the commands, this is an open list. */
export type AcceptedOutcome<Type extends CommandType = CommandType> = {
  [Each in Type]: { readonly status: "accepted"; readonly type: Each } & AcceptedFacts[Each];
}[Type];

/** The outcome of a command. A repeat gets the same one. Like the commands, this is an open list. */
export type Outcome<Type extends CommandType = CommandType> =
  | AcceptedOutcome<Type>
  | RejectedOutcome
  | (Type extends "placeBet" ? WaitingOutcome : never)
  | (Type extends "placeMultiple" ? WaitingMultipleOutcome : never)
  | (Type extends "requestCashOut" ? WaitingSaleOutcome : never);

/** The answer of `book.apply`. */
export interface Applied<Type extends CommandType = CommandType> {
  readonly outcome: Outcome<Type>;
  /** Whether the outcome is that of an earlier command with the same key; then there are no events. */
  readonly replayed: boolean;
  /** Log index of the entry that decided: this one, or the first one when repeated. */
  readonly commandIndex: LogIndex;
  readonly events: readonly BookEvent[];
}
