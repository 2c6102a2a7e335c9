// Makes a request safe to repeat: the book stores each decision under the request's key, and looks there first.
// `requests.find` selects the key under which the next `requests.record` stores.

import { type AnyApplied, type AnyOutcome, refused } from "../apply/applied.ts";
import type { AnyCommand, KeyLifetime } from "../apply/declaration.ts";
import { PLACE_BET, RESULT } from "../base/codes.ts";
import { firstAnswer } from "../base/first-answer.ts";
import type { Rejection } from "../base/rejections.ts";
import { type NumberedBet, plainBetOf } from "../bets/numbered-bet.ts";
import type { KernelState } from "../state.ts";
import { hashCommand } from "./hash-command.ts";
import type { RequestHash } from "./hash-request.ts";
import { replayOf } from "./replay-outcome.ts";
import { DAY, HOUR, type Lifetime, PERMANENT } from "./requests-table.ts";

export interface Decision {
  readonly outcome: AnyOutcome;
  /** The number from which a repeat's answer is rebuilt. */
  readonly reference: number;
}

const LIFETIMES: Readonly<Record<KeyLifetime, Lifetime>> = { hour: HOUR, day: DAY, permanent: PERMANENT };

/** The hashes by which the book knows a request again. A command without a key is never a repeat. */
export function requestOf(state: KernelState, command: AnyCommand): RequestHash | undefined {
  return command.key === undefined ? undefined : hashCommand(state, command, command.key);
}

/** A rule that has looked at other keys calls this last, because its decision is stored under the current key. */
export function selectOwnKey(state: KernelState, command: AnyCommand): void {
  const own = requestOf(state, command);
  if (own !== undefined) state.requests.find(own.low, own.high, own.fingerprint, state.at);
}

/** Returns nothing for a new request. */
export function answerRepeat(
  state: KernelState,
  command: AnyCommand,
  request: RequestHash | undefined,
): AnyApplied | undefined {
  if (request === undefined) return undefined;
  const { requests, hooks, at } = state;
  const slot = requests.find(request.low, request.high, request.fingerprint, at);
  const record =
    slot === 0
      ? firstAnswer(hooks.findRequest, (hook) => hook(state, command, request))
      : requests.recordOf(slot);
  return record && replayOf(state, record, command);
}

export function answerRepeatedBet(state: KernelState, bet: NumberedBet): AnyApplied | undefined {
  const { requests, at } = state;
  const slot = bet.hasKey ? requests.find(bet.low, bet.high, bet.fingerprint, at) : 0;
  return slot === 0 ? undefined : replayOf(state, requests.recordOf(slot), plainBetOf(state, bet));
}

export function remember(
  state: KernelState,
  command: AnyCommand,
  request: RequestHash | undefined,
  { outcome, reference }: Decision,
): void {
  const { requests, index, at } = state;
  const { commands } = state.features;
  state.archive.staleKeys.sweep(requests);
  const code = outcome.status === "rejected" ? outcome.rejection.code : outcome.status;
  // An invalid request is not recorded, so the client can correct it and use the same key.
  // Neither is a payment that asked in the way of another rule: the node asks again in the right way.
  if (request === undefined || code === "invalid_request" || code === "payments_off") return;
  const lifetime = code === "accepted" ? LIFETIMES[commands.keyLifetimeOf(command, state.version)] : HOUR;
  // Deciding waiting bets has selected their keys.
  if (command.type === "expire") requests.find(request.low, request.high, request.fingerprint, at);
  const keyRow = lifetime === PERMANENT ? commands.keyRowOf(command) : undefined;
  const stored = keyRow?.(state, reference) ?? reference;
  requests.record(lifetime, commands.byteOf(command.type), stored, RESULT[code], index, at);
}

/** @returns the answer to the bet */
export function rememberRefusedBet(state: KernelState, bet: NumberedBet, rejection: Rejection): AnyApplied {
  const { requests, index, at } = state;
  // This may repeat a bet whose key is in the archive only.
  if (state.archive.recalled.has(bet.gameId)) return refused(state, { code: "archived" });
  if (bet.hasKey) requests.record(HOUR, PLACE_BET, 0, RESULT[rejection.code], index, at);
  return refused(state, rejection);
}
