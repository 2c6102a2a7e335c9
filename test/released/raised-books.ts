// Replays a recorded book twice, as it was and with a raise halfway, and finds the first answer that differs. All later
// ones may just follow from that.

import {
  type Applied,
  type Book,
  BOOK_VERSION,
  createBook,
  decodeLogged,
  type Entry,
} from "@quorumbook/betting-core";
import type { RecordedBook } from "./books.ts";

export interface Change {
  /** The book had this version before the raise. */
  readonly version: number;
  /** Such as `placeBet: stake_above_cap → accepted`, or `recordFacts: grades` for a field with another value. */
  readonly kind: string;
  readonly detail: string;
}

/** A raise is meant to end this refusal. The others name a hash or a file that only the book without a raise has made. */
const OF_THE_RECORDING = /: book_version → |→ preview_stale$|: previewHash$|^(storeSegment|recallGame)/;

/** A book that has today's version by the middle of its log would be raised from that version to itself. */
export function canBeRaised({ config, log }: RecordedBook): boolean {
  const untilRaise = log.slice(0, Math.ceil(log.length / 2) + 1);
  return (
    createBook(config).version < BOOK_VERSION && untilRaise.every(([, , version]) => version < BOOK_VERSION)
  );
}

export function firstChangeByRaise({ config, log }: RecordedBook): Change | undefined {
  const [kept, raised] = [createBook(config), createBook(config)];
  let from = kept.version;
  for (const [place, [index, at, logged, hex]] of log.entries()) {
    const command = () => decodeLogged(Buffer.from(hex, "hex"));
    const answerIn = (book: Book, version: number): Applied =>
      book.applyAll([command()], { index, at, version } as Entry)[0]!;
    const isRaised = place >= log.length / 2;
    const [was, is] = [answerIn(kept, logged), answerIn(raised, isRaised ? BOOK_VERSION : logged)];
    if (!isRaised) from = kept.version;
    const difference = isRaised ? differenceOf(was, is) : undefined;
    if (difference === undefined) continue;
    const kind = `${command().type}: ${difference.what}`;
    const detail = `entry ${index}: ${difference.values}`;
    return OF_THE_RECORDING.test(kind) ? undefined : { version: from, kind, detail };
  }
  return undefined;
}

interface Difference {
  readonly what: string;
  readonly values: string;
}

function differenceOf(was: Applied, is: Applied): Difference | undefined {
  const [before, after] = [answersIn(was), answersIn(is)];
  for (let at = 0; at < Math.max(before.length, after.length); at++) {
    const [one = NO_ANSWER, other = NO_ANSWER] = [before[at], after[at]];
    if (one.word !== other.word)
      return { what: `${one.word} → ${other.word}`, values: JSON.stringify(other.body) };
    const field = changedField(one.body, other.body, "answer");
    if (field !== undefined) return field;
  }
  return undefined;
}

const NO_ANSWER = { word: "nothing", body: {} };

/** A tick answers the requests that have waited, in its events. */
function answersIn({ outcome, events }: Applied): { readonly word: string; readonly body: unknown }[] {
  if (outcome.status === "rejected") return [{ word: outcome.rejection.code, body: outcome.rejection }];
  if (outcome.status === "accepted" && outcome.type === "placeBet")
    return [{ word: outcome.status, body: { bet: outcome.bet, balance: outcome.balance } }];
  if (outcome.type !== "expire") return [{ word: outcome.status, body: outcome }];
  return events.flatMap((event): ReturnType<typeof answersIn> => {
    if ("rejection" in event) return [{ word: event.rejection.code, body: event.rejection }];
    if (event.type === "multiplePlaced") return [{ word: "accepted", body: {} }];
    const isSold = event.type === "betSettled" && event.bet.status === "cashedOut";
    return event.type === "betPlaced" || isSold ? [{ word: "accepted", body: event.bet }] : [];
  });
}

/** An answer may gain fields at any release. The counters and words in it tell a program nothing about a rule. */
const UNCOMPARED = new Set(["version", "seq", "message"]);

function changedField(was: unknown, is: unknown, name: string): Difference | undefined {
  if (was === is || was === undefined || UNCOMPARED.has(name)) return undefined;
  if (typeof was !== "object" || typeof is !== "object" || was === null || is === null)
    return { what: name, values: `${JSON.stringify(was)} became ${JSON.stringify(is)}` };
  for (const [field, value] of Object.entries(was)) {
    const found = changedField(value, Reflect.get(is, field), Array.isArray(was) ? name : field);
    if (found !== undefined) return found;
  }
  return undefined;
}
