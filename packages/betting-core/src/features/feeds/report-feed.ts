// Replaces the report of a feed, or forgets the feed.

import { fieldsOf, label, listOf, number, optional, time, word } from "../../base/bytes/layout.ts";
import { present } from "../../base/present.ts";
import { invalid } from "../../base/rejected.ts";
import type { Envelope } from "../../base/values.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import { type FeedReport, FEEDS_MAX } from "./feeds-table.ts";

const WAITING_MAX = 50;

/** Says how a feed is doing. */
export interface ReportFeed extends Envelope {
  readonly type: "reportFeed";
  readonly name: string;
  /** Without a report, the feed is forgotten. */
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
        waiting: listOf(fieldsOf({ ref: word, name: label, reason: label }), WAITING_MAX),
      }),
    ),
    validMs: optional(number),
  }),
  keyLifetime: "hour",
  // A feed reports every minute, and must not fill the memory.
  isLeaf: false,
  audited: false,
  houseCause: null,
  subjects: null,

  decide({ feeds, at }, { name, report, validMs }) {
    const places = Array.from({ length: FEEDS_MAX }, (_, index) => index + 1);
    const own = places.find((place) => feeds.get(place)?.name === name);
    if (report === undefined) {
      if (own !== undefined) feeds.remove(own);
      return own === undefined ? 0 : 1;
    }
    const place = own ?? places.find((free) => feeds.get(free) === undefined);
    if (place === undefined) return invalid("name", `The book has ${FEEDS_MAX} feeds already. Forget one.`);
    // The record is hashed as JSON, so its fields need a fixed order.
    feeds.put(place, {
      name,
      reportedAt: at,
      ...present("validUntil", validMs === undefined ? feeds.get(place)?.validUntil : at + validMs),
      ...present("credit", report.credit && { text: report.credit.text, url: report.credit.url }),
      ...present("lastSuccessAt", report.lastSuccessAt),
      ...present("nextAt", report.nextAt),
      ...present("quotaLeft", report.quotaLeft),
      ...present("error", report.error),
      waiting: report.waiting.map((match) => ({ ref: match.ref, name: match.name, reason: match.reason })),
    });
    return 1;
  },

  answer: (_state, _command, { reference }) => ({ changed: reference === 1 }),
};
