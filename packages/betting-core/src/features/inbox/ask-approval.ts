// Files a request that needs a second admin.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import {
  added,
  fieldsOf,
  flag,
  listOf,
  number,
  optional,
  text,
  word,
} from "../../kernel/base/bytes/layout.ts";
import { inOrder } from "../../kernel/base/canonical-json.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { trusted } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { protectionLayout } from "./protection-layout.ts";
import type { Protection } from "./protection.ts";
import { type ApprovalRecord, DAY_MS, lastsAt, MINUTES_15, type Watched } from "./approvals-table.ts";
import { firstStartOf, isOutdated, stampOf } from "./stamp.ts";
import { type Part, partOf } from "../../kernel/keys/parts.ts";

/** The lengths count UTF-16 units. Each author has bounds of their own, so that one cannot shut the others out. */
export const REQUEST_LENGTH_MAX = 65_536;
const LENGTH_OF_AUTHOR_MAX = 4 * REQUEST_LENGTH_MAX;
const REQUESTS_OF_AUTHOR_MAX = 64;
/** A request that protects has so many times the room, because without an entry its markets would stay open. */
const PROTECTING_ROOM = 4;
const PLACES_MAX = 1_024;

/** Puts a request into the inbox. If an equal one waits there, this one takes its place and keeps its id. */
export interface AskApproval extends Envelope, Part {
  readonly type: "askApproval";
  readonly fingerprint: string;
  readonly request: string;
  /** A program asks. It replaces no request of a person. */
  readonly byKey?: boolean;
  /** With this, the request lasts 15 minutes and ends when one of these changes. Otherwise it lasts a day. */
  readonly watched?: Watched;
  /** It lasts up to a day although it watches something, but beyond 15 minutes only until that begins. */
  readonly forADay?: boolean;
  /** The markets that it stops and the money that it holds; from version 9 on. */
  readonly protects?: Protection;
}

export const askApproval: Declaration<
  AskApproval,
  { readonly id: number; readonly askedIndex: number },
  false
> = {
  type: "askApproval",
  since: SINCE.inbox,
  actor: "any",
  body: fieldsOf({
    fingerprint: word,
    request: text(REQUEST_LENGTH_MAX),
    byKey: optional(flag),
    watched: optional(fieldsOf<Watched>({ fixtureIds: listOf(number), gameIds: listOf(number) })),
    forADay: optional(flag),
    protects: added(SINCE.protections, protectionLayout),
    partOf,
  }),
  trace: { reference: (_command, id) => id },
  keyLifetime: "hour",
  isLeaf: false,
  audited: false,
  houseCause: null,
  subjects: "book",

  decide: (state, command) => state.decisionHooks.following(state, () => file(state, command)),

  answer: (_state, _command, { reference, index }) => ({ id: reference, askedIndex: index }),
};

function file(state: BookState, command: AskApproval): Rejection | number {
  const { actor, fingerprint, request, byKey = false, watched, forADay = false, protects } = command;
  const { approvals, at, index } = state;
  const rows = [...approvals.entries()];
  const lasting = new Map(rows.filter(([, each]) => lastsAt(each, at)));
  const waiting = [...lasting].filter(([, each]) => each.state !== "done" || each.protects !== undefined);
  const [ownPlace, equal] = waiting.find(([, each]) => each.fingerprint === fingerprint) ?? [];
  const isInTime = equal !== undefined && equal.expiresAt > at;
  const isOpen = isInTime && equal.state === "open" && !isOutdated(state, equal);
  if ((isInTime && equal.state === "approved") || (isOpen && byKey && equal.byKey === undefined))
    return equal.id;

  const others = waiting.map(([, each]) => each).filter((each) => each.by === actor && each !== equal);
  const place = ownPlace ?? freePlace(lasting);
  const length = others.reduce((sum, each) => sum + each.request.length, request.length);
  const room = protects === undefined ? 1 : PROTECTING_ROOM;
  if (
    place > PLACES_MAX ||
    others.length >= room * REQUESTS_OF_AUTHOR_MAX ||
    length > room * LENGTH_OF_AUTHOR_MAX
  )
    return invalid("request", "Too many requests wait in the inbox. Withdraw some.");

  for (const [row] of rows) if (!lasting.has(row)) approvals.remove(row);
  const id = isOpen ? equal.id : index;
  approvals.put(place, {
    id,
    fingerprint,
    request,
    by: actor,
    ...present("byKey", byKey || undefined),
    askedIndex: index,
    askedAt: at,
    expiresAt: trusted(at + lifetimeOf(state, watched, forADay)),
    ...(watched && {
      watched: { fixtureIds: [...watched.fixtureIds], gameIds: [...watched.gameIds] },
      stamp: stampOf(state, watched),
    }),
    state: "open",
    ...present("protects", protects && inOrder(protects)),
  });
  return id;
}

/** The stamp alone would not do: the book may hear nothing of a match that the second admin sees on television. */
function lifetimeOf(state: BookState, watched: Watched | undefined, forADay: boolean): number {
  if (watched === undefined) return DAY_MS;
  if (!forADay) return MINUTES_15;
  return Math.max(MINUTES_15, Math.min(DAY_MS, firstStartOf(state, watched) - state.at));
}

function freePlace(taken: ReadonlyMap<number, ApprovalRecord>): number {
  let place = 1;
  while (taken.has(place)) place++;
  return place;
}
