// Says what an idempotency key was first used for, so that a conflict can name the bet that stands.

import type { Command, CommandType } from "../all-features/commands.ts";
import { COMMANDS } from "../all-features/declared.ts";
import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import { REQUEST_RESULTS, RESULT } from "../kernel/base/codes.ts";
import type { RejectionCode } from "../kernel/base/rejections.ts";
import { type BetId, trusted } from "../kernel/base/units.ts";
import type { Envelope } from "../kernel/base/values.ts";
import { hashCommand } from "../kernel/keys/hash-command.ts";
import { hashRequest } from "../kernel/keys/hash-request.ts";

export interface KeyUse {
  readonly type: CommandType;
  readonly status: "accepted" | "waiting" | "rejected";
  readonly code?: RejectionCode;
  /** The single or the multiple that the key has placed. */
  readonly betId?: BetId;
  readonly multipleId?: number;
}

/**
 * @param at by default the time of the last entry, at which a key may still count that the next entry finds expired
 * @returns undefined if the key is unused, expired or archived
 */
export function useOfKey(book: Book, { actor, key }: Envelope, at: number = book.at): KeyUse | undefined {
  if (key === undefined) return undefined;
  const { hasher, requests, accounts, bets, ledger, multiples } = stateOf.get(book)!;
  const { low, high } = hashRequest(hasher, actor, key, 0);
  const slot = requests.find(low, high, 0, at);
  if (slot === 0) return undefined;
  const { kind, result, reference, expires } = requests.recordOf(slot);
  const type = COMMANDS.typeAt(kind)!;
  if (result === RESULT.waiting) return { type, status: "waiting" };
  if (result !== RESULT.accepted)
    return { type, status: "rejected", code: REQUEST_RESULTS[result] as RejectionCode };
  // The hashes of two users' keys can collide, and nobody may learn of another's bet.
  const account = accounts.find(actor);
  // A refusal must not depend on reading the archive.
  if (type === "placeBet" && reference >= bets.first && bets.account.get(reference) === account)
    return { type, status: "accepted", betId: trusted(reference) };
  if (type !== "placeMultiple") return { type, status: "accepted" };
  const multipleId = expires ? reference : ledger.reference.get(reference);
  if (!multiples.isArchived(multipleId) && multiples.read(multipleId)?.account === account)
    return { type, status: "accepted", multipleId };
  return { type, status: "accepted" };
}

/** Whether the command's key was first used for exactly this command. */
export function isRetry(book: Book, command: Command): boolean {
  if (command.key === undefined) return false;
  const state = stateOf.get(book)!;
  const { low, high, fingerprint } = hashCommand(state, command, command.key);
  const slot = state.requests.find(low, high, fingerprint, state.at);
  return slot !== 0 && state.requests.recordOf(slot).fingerprint === state.requests.fingerprint;
}
