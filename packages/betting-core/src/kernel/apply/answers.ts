// The parts of answers that many commands share.

import { type GameId, type MinorUnits, type Sequence, trusted } from "../base/units.ts";
import type { Envelope } from "../base/values.ts";
import type { KernelState } from "../state.ts";
import type { Decided } from "./declaration.ts";

/** The balance and sequence right after the command. A repeat gives the same ones. */
export interface Booked {
  readonly balance: MinorUnits;
  readonly seq: Sequence;
}

export interface Changed {
  /** It is false if the book already was as asked. */
  readonly changed: boolean;
}

export interface GameChanged extends Changed {
  readonly gameId: GameId;
}

/** The answer of a command whose reference is a ledger row of its actor. */
export function booked(
  { accounts, ledger }: KernelState,
  { actor }: Envelope,
  { reference }: Decided,
): Booked {
  return { balance: trusted(ledger.balanceAfter(accounts.find(actor), reference)), seq: trusted(reference) };
}

/** The answer of a command whose reference is 1 if it changed something, else 0. */
export function changedOrNot(_state: KernelState, _command: unknown, { reference }: Decided): Changed {
  return { changed: reference === 1 };
}

/** The same answer for a command about one game. */
export function gameChanged(
  _state: KernelState,
  { gameId }: { readonly gameId: GameId },
  { reference }: Decided,
): GameChanged {
  return { gameId, changed: reference === 1 };
}
