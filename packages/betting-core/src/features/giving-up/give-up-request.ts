// Ends the doubt about a request that has had no response. The log puts this command and each late copy of the request in
// one order: either the book reports what the request did, or it closes the key, and the copies do nothing.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { shortKeyOf } from "../../kernel/archive/old-keys.ts";
import { fieldsOf, flag, KEY_MAX, optional, text, time } from "../../kernel/base/bytes/layout.ts";
import { RESULT } from "../../kernel/base/codes.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import { SYSTEM, type UnixMillis } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { hashRequest } from "../../kernel/keys/hash-request.ts";
import { findKey, findTrace } from "../../kernel/keys/parts.ts";
import { selectOwnKey } from "../../kernel/keys/repeats.ts";
import { DAY, HOUR, LIFETIME_MS } from "../../kernel/keys/requests-table.ts";
import { fateOf, fateOfResult, type RequestFate } from "./request-fate.ts";

/** Returns the outcome of the actor's request with `requestKey`, or closes that key for a day. */
export interface GiveUpRequest extends Envelope {
  readonly type: "giveUpRequest";
  readonly requestKey: string;
  /** When the request was first sent. The book answers `unknown` if it may have forgotten something since then. */
  readonly sentAt: UnixMillis;
  /** The book keeps the key of such a request for a day or longer. Without this, it relies on one hour. */
  readonly lastsADay?: boolean;
}

/** A key may be this much older than `sentAt` says, because both requests take time to travel, and traces are renewed late. */
const AGE_MARGIN_MS = 5 * 60_000;
const GAP_MARGIN_MS = 60_000;

/** The reference is the result of a key, or else this number plus a place in the list. */
const FIRST_STATUS = 256;
const STATUSES = ["accepted", "rejected", "waiting", "filed", "begun", "unknown"] as const;

export const giveUpRequest: Declaration<GiveUpRequest, { readonly request: RequestFate }, false> = {
  type: "giveUpRequest",
  since: SINCE.givingUp,
  actor: "any",
  body: fieldsOf({ requestKey: text(KEY_MAX, 1), sentAt: time, lastsADay: optional(flag) }),
  keyLifetime: "hour",
  isLeaf: false,
  audited: false,
  houseCause: null,
  subjects: "actor",

  decide(state, command) {
    if (command.key === command.requestKey) return invalid("key", "must differ from requestKey");
    const { status, code } = giveUp(state, command);
    selectOwnKey(state, command);
    return code === undefined ? FIRST_STATUS + STATUSES.indexOf(status) : RESULT[code];
  },

  answer: (_state, _command, { reference }) => ({
    request:
      reference < FIRST_STATUS ? fateOfResult(reference) : { status: STATUSES[reference - FIRST_STATUS]! },
  }),
};

function giveUp(state: BookState, command: GiveUpRequest): RequestFate {
  const { requests, at } = state;
  const { actor, requestKey } = command;
  const fate = fateOf(state, actor, requestKey, at);
  if (fate !== undefined && fate.code === undefined) {
    // A late copy of a refused approval would try the request once more.
    if (fate.status === "rejected") closeKey(state, command);
    return fate;
  }
  const slot = findKey(state, actor, requestKey, at);
  const decidedAt = slot === 0 ? at : requests.timeOf(slot);
  // A key that may have been used stays open. Otherwise a retry of a write that stands would be told that it never happened.
  // For the same reason, the refusal of so late a retry says nothing about the first attempt.
  if (mayHaveExpired(command, decidedAt)) return { status: "unknown" };
  if (fate !== undefined && fate.code !== "given_up") {
    // A refusal lasts an hour, after which a late copy would be decided afresh.
    requests.keepForADay(slot, at);
    return fate;
  }
  if (mayLackRecord(state, command)) return { status: "unknown" };
  closeKey(state, command);
  return { status: "rejected", code: "given_up" };
}

function closeKey(state: BookState, { type, actor, requestKey }: GiveUpRequest): void {
  const { requests, commands, index, at } = state;
  if (findKey(state, actor, requestKey, at) === 0)
    requests.record(DAY, commands.byteOf(type), 0, RESULT.given_up, index, at);
}

function mayHaveExpired({ sentAt, lastsADay = false }: GiveUpRequest, at: number): boolean {
  return at - sentAt > LIFETIME_MS[lastsADay ? DAY : HOUR] - AGE_MARGIN_MS;
}

function mayLackRecord(state: BookState, { actor, requestKey, sentAt }: GiveUpRequest): boolean {
  const { archive, bookNames, hasher, questionKeys, requests, at } = state;
  const upgrade = findUpgrade(state, at);
  const restoredAt = bookNames.get(bookNames.count)?.restore?.lacksUntil ?? Number.NEGATIVE_INFINITY;
  const completeSince = upgrade === 0 ? restoredAt : Math.max(restoredAt, requests.timeOf(upgrade));
  if (sentAt < completeSince + GAP_MARGIN_MS) return true;
  // These keys are older than the sender says, and a closed key would hide them.
  const request = hashRequest(hasher, actor, requestKey, 0);
  return archive.keys.find(shortKeyOf(request)) !== undefined || questionKeys.find(request) !== undefined;
}

/** The lists and filings of an older version have left no traces, so the book notes for a day when it began to keep them. */
export function noteFirstTraces(state: BookState, before: number): void {
  const { accounts, commands, requests, version, index, at } = state;
  if (before >= SINCE.givingUp || version < SINCE.givingUp || accounts.count === 0) return;
  findUpgrade(state, at);
  requests.record(DAY, commands.byteOf("giveUpRequest"), 0, RESULT.accepted, index, at);
}

function findUpgrade(state: BookState, at: number): number {
  return findTrace(state, SYSTEM, "", "upgrade", at);
}
