// What keeps a command from its own rule. The book stores no key for these refusals, so the request can be sent again
// once their cause is gone.

import { firstAnswer } from "../base/first-answer.ts";
import { invalid } from "../base/rejected.ts";
import { type NumberedBet, plainBetOf } from "../bets/numbered-bet.ts";
import { KEY_ID_SINCE } from "../bets/plain-bet-layout.ts";
import { isPartOfGivenUp } from "../keys/parts.ts";
import type { KernelState } from "../state.ts";
import { type AnyApplied, refused } from "./applied.ts";
import type { AnyCommand } from "./declaration.ts";

/** Refuses a command that is newer than the book, whose request was given up, or that a feature cannot even look up. */
export function turnAway(state: KernelState, command: AnyCommand): AnyApplied | undefined {
  const { version, features, hooks } = state;
  const needs = features.commands.versionNeeded(command);
  if (version < needs) return refused(state, { code: "book_version", version, needs });
  if (isPartOfGivenUp(state, command)) return refused(state, { code: "given_up" });
  const rejection = firstAnswer(hooks.turnAway, (hook) => hook(state, command));
  return rejection && refused(state, rejection);
}

export function turnAwayBet(state: KernelState, bet: NumberedBet): AnyApplied | undefined {
  if (bet.account > state.accounts.count) return refused(state, invalid("account", "does not exist"));
  if (state.version < KEY_ID_SINCE && bet.keyId !== undefined)
    return refused(state, { code: "book_version", version: state.version, needs: KEY_ID_SINCE });
  if (state.games.isArchived(bet.gameId)) return refused(state, { code: "archived" });
  return state.freezes.isEmpty ? undefined : turnAway(state, plainBetOf(state, bet));
}

/** While something is frozen, a feature may answer a new request in place of its rule. */
export function holdBack(state: KernelState, command: AnyCommand): AnyApplied | undefined {
  return state.freezes.isEmpty
    ? undefined
    : firstAnswer(state.hooks.holdBack, (hook) => hook(state, command));
}

export function holdBackBet(state: KernelState, bet: NumberedBet): AnyApplied | undefined {
  return state.freezes.isEmpty ? undefined : holdBack(state, plainBetOf(state, bet));
}
