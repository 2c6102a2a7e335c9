// Reads the options of a list. A program may use the list's method as a callback, so an argument that is not a query does no harm.

import { didYouMean, isRecord, mustBe, shown } from "../kernel/base/arguments.ts";

import * as read from "./readers.ts";

/** Selects a page of a list. */
export interface ListQuery<Status extends string> {
  /** Lists only the items with this status. */
  readonly status?: Status | undefined;
  /** Lists at most this many items. A shorter page is the last one. */
  readonly limit?: number;
  /** The last item of the previous page, or its id. The page begins with the item that follows it. */
  readonly after?: string | { readonly id: string } | null | undefined;
}

export interface Selection<Status extends string> {
  readonly status: Status | undefined;
  readonly limit: number | undefined;
  readonly after: string | undefined;
}

/** The statuses of a match and of a question. */
export const STATUSES = ["open", "closed", "settled", "calledOff"] as const;

const OPTIONS = ["status", "limit", "after"];

export function readListQuery<Status extends string>(
  method: string,
  query: unknown,
  statuses: readonly Status[],
): Selection<Status> {
  const { status, limit, after } = ownOptions(method, query, OPTIONS);
  return {
    status: read.optional(read.oneOf(statuses))(status ?? undefined, `${method}: status`),
    limit: read.optional(read.count)(limit, `${method}: limit`),
    after: read.optional(read.id)(after === "" ? undefined : (after ?? undefined), `${method}: after`),
  };
}

/** Returns the fields of a query. @throws TypeError for one that is not among `names` */
export function ownOptions(
  method: string,
  query: unknown,
  names: readonly string[],
): Readonly<Record<string, unknown>> {
  if (!isRecord(query) || isOwnValue(query)) return {};
  const options = { ...query };
  const unknown = Object.keys(options).find((name) => !names.includes(name));
  // An instance of a class, such as a request, has fields of its own.
  const isPlain = Object.getPrototypeOf(Object.getPrototypeOf(query) ?? Object.prototype) === null;
  if (unknown !== undefined && isPlain)
    throw new TypeError(
      `${method} has no option ${shown(unknown)}.${didYouMean(unknown, names)} It takes ${names.join(", ") || "none"}.`,
    );
  return options;
}

/** As a callback, a list may get what the book has returned: a ticket, a match, a question, an account or an event. */
function isOwnValue(value: Readonly<Record<string, unknown>>): boolean {
  const isEvent = ["odds", "result", "bet", "balance", "reload"].includes(value["type"] as string);
  return isEvent || "id" in value || "balanceCents" in value || "profitCents" in value;
}

/** To ignore such an `after` would give the first page again, and a loop over the pages would never end. */
export function notInList(method: string, after: string): RangeError {
  return new RangeError(mustBe(`${method}: after`, "an item of this list, or its id", after));
}
