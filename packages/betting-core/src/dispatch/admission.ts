// What keeps a command from its own rule. The book stores no key for these refusals, so the request can be sent again
// once their cause is gone.

import { invalid, rejected } from "../base/rejected.ts";
import type { Rejection } from "../base/rejections.ts";
import type { Command } from "../commands.ts";
import type { BookEvent } from "../events.ts";
import { type NumberedBet, plainBetOf } from "../features/bets/numbered-bet.ts";
import { KEY_ID_SINCE } from "../features/bets/plain-bet-layout.ts";
import { REQUEST } from "../features/freezes/failed-work.ts";
import type { Applied } from "../outcomes.ts";
import type { BookState } from "../state/book-state.ts";
import { freezeFor } from "./freeze-for.ts";
import { frozenRefusal, repeatOfSetAside, UNTRIED } from "./frozen-subjects.ts";
import { versionNeeded } from "./version-needed.ts";

const NO_EVENTS: readonly BookEvent[] = [];

/** Refuses a command that is newer than the book, or that repeats one which was set aside. */
export function turnAway(state: BookState, command: Command): Applied | undefined {
  const { version } = state;
  const needs = versionNeeded(command);
  if (version < needs) return refused(state, { code: "book_version", version, needs });
  const setAside = repeatOfSetAside(state, command);
  return setAside === undefined ? undefined : refused(state, setAside);
}

export function turnAwayBet(state: BookState, bet: NumberedBet): Applied | undefined {
  if (bet.account > state.accounts.count) return refused(state, invalid("account", "does not exist"));
  if (state.version < KEY_ID_SINCE && bet.keyId !== undefined)
    return refused(state, { code: "book_version", version: state.version, needs: KEY_ID_SINCE });
  if (state.games.isArchived(bet.gameId)) return refused(state, { code: "archived" });
  return state.freezes.isEmpty ? undefined : turnAway(state, plainBetOf(state, bet));
}

/** Refuses a command whose subject is frozen. If its rule keeps failing, this freezes the subject. */
export function holdBack(state: BookState, command: Command): Applied | undefined {
  const frozen = state.freezes.isEmpty ? undefined : frozenRefusal(state, command);
  if (frozen === undefined) return undefined;
  return frozen === UNTRIED ? freezeFor(state, command, REQUEST, true) : refused(state, frozen);
}

export function holdBackBet(state: BookState, bet: NumberedBet): Applied | undefined {
  return state.freezes.isEmpty ? undefined : holdBack(state, plainBetOf(state, bet));
}

export function refused({ index }: BookState, rejection: Rejection): Applied {
  return { outcome: rejected(rejection), replayed: false, commandIndex: index, events: NO_EVENTS };
}
