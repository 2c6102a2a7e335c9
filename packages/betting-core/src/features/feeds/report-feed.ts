// Replaces the report of a feed, or forgets the feed.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import {
  added,
  fieldsOf,
  label,
  listOf,
  number,
  oneOf,
  optional,
  time,
  word,
} from "../../kernel/base/bytes/layout.ts";
import { inOrder } from "../../kernel/base/canonical-json.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { factsLayout } from "../matches/record-facts.ts";
import {
  type FeedProposal,
  type FeedReport,
  FEEDS_MAX,
  type FeedsTable,
  WAITING_CODES,
  type WaitingMatch,
} from "./feeds-table.ts";
import { withKeptProposals } from "./kept-proposals.ts";

const WAITING_MAX = 50;
const NOTICES_MAX = 8;
const PROPOSALS_MAX = 200;

const waitingMatch = fieldsOf<WaitingMatch>({
  ref: word,
  name: label,
  reason: label,
  code: added(
    SINCE.feedCodes,
    oneOf(WAITING_CODES, { lost: SINCE.feedCodes, noResult: SINCE.feedCodes, otherName: SINCE.feedCodes }),
  ),
});

const proposal = fieldsOf<FeedProposal>({
  kind: oneOf(["result", "addition", "correction", "start"], {
    result: 4,
    addition: 4,
    correction: 4,
    start: 4,
  }),
  fixtureId: number,
  reason: label,
  since: time,
  facts: optional(factsLayout),
  startsAt: optional(time),
});

/** Says how a feed is doing. */
export interface ReportFeed extends Envelope {
  readonly type: "reportFeed";
  readonly name: string;
  /** Without a report, the feed is forgotten. If it has ever sent `validMs`, it is silent from now on. */
  readonly report?: FeedReport;
  /** After so long, the book suspends the feed's matches. Without it, the time of an earlier report stands. */
  readonly validMs?: number;
}

export const reportFeed: Declaration<ReportFeed, { readonly changed: boolean }, false> = {
  type: "reportFeed",
  since: 3,
  actor: "any",
  body: fieldsOf({
    name: word,
    report: optional(
      fieldsOf<FeedReport>({
        credit: optional(fieldsOf({ text: label, url: label })),
        lastSuccessAt: optional(time),
        nextAt: optional(time),
        quotaLeft: optional(number),
        error: optional(label),
        waiting: listOf(waitingMatch, WAITING_MAX),
        notices: added(SINCE.confirmedStarts, listOf(label, NOTICES_MAX)),
        proposals: added(SINCE.confirmedStarts, listOf(proposal, PROPOSALS_MAX)),
        content: added(SINCE.confirmedStarts, fieldsOf({ hash: word, since: time })),
      }),
    ),
    validMs: optional(number),
  }),
  keyLifetime: "hour",
  // A feed reports every minute, and must not fill the memory.
  isLeaf: false,
  audited: false,
  houseCause: null,
  subjects: ({ name }, { feeds }) => [{ kind: "feed", id: feeds.find(name) }],

  decide: (state, command) => state.decisionHooks.following(state, () => storeReport(state, command)),

  answer: (_state, _command, { reference }) => ({ changed: reference === 1 }),
};

function storeReport(state: BookState, { name, report, validMs }: ReportFeed): Rejection | number {
  const { feeds, at } = state;
  const own = feeds.find(name);
  const last = own === 0 || feeds.get(own)?.isForgotten === true ? undefined : feeds.get(own);
  if (report === undefined) {
    if (last === undefined) return 0;
    if (last.validUntil === undefined) feeds.remove(own);
    else feeds.put(own, { name, reportedAt: at, validUntil: at, isForgotten: true, waiting: [] });
    return 1;
  }
  const place = own === 0 ? freePlace(feeds) : own;
  if (place === undefined) return invalid("name", `The book has ${FEEDS_MAX} feeds already. Forget one.`);
  const { proposals, kept } = withKeptProposals(state, last, report.proposals?.map(inOrder));
  // The record is hashed as JSON, so its fields need a fixed order.
  feeds.put(place, {
    name,
    reportedAt: at,
    ...present("validUntil", validMs === undefined ? last?.validUntil : at + validMs),
    ...present("credit", report.credit && { text: report.credit.text, url: report.credit.url }),
    ...present("lastSuccessAt", report.lastSuccessAt),
    ...present("nextAt", report.nextAt),
    ...present("quotaLeft", report.quotaLeft),
    ...present("error", report.error),
    waiting: report.waiting.map((match) => ({
      ref: match.ref,
      name: match.name,
      reason: match.reason,
      ...present("code", match.code),
    })),
    ...present("notices", report.notices?.slice()),
    ...present("proposals", proposals),
    ...present("content", report.content && inOrder(report.content)),
    ...present("isStopped", validMs === undefined ? last?.isStopped : undefined),
    ...present("declined", last?.declined),
    ...present("kept", kept),
  });
  return 1;
}

function freePlace(feeds: FeedsTable): number | undefined {
  const places = Array.from({ length: FEEDS_MAX }, (_, index) => index + 1);
  const isDone = (place: number) => feeds.get(place)?.isForgotten && feeds.get(place)?.isStopped;
  return places.find((place) => feeds.get(place) === undefined) ?? places.find(isDone);
}
