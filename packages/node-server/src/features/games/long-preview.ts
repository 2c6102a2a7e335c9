// A preview of millions of multiples outlasts its request. It is then refused, but keeps counting for the retry.

import type { Book } from "@quorumbook/betting-core";
import { ProblemError } from "../../contract/problem-codes.ts";
import { patience, PATIENCE_MS } from "../../http/in-steps.ts";

/** So many counts may run without a request. */
const KEPT_MAX = 4;
/** A count is dropped when nobody has asked for it for this long. */
const UNWANTED_MS = 60_000;
const LATE = Symbol("late");

interface Count {
  readonly result: Promise<unknown>;
  readonly wanted: { until: number };
}

const countsOf = new WeakMap<Book, Map<string, Count>>();

/**
 * A retry gets the book as the first request saw it. Its `previewHash` is refused if that has changed since.
 *
 * @param preview leaves the multiples uncounted once its argument returns true
 * @throws ProblemError `overloaded`
 */
export async function longPreview<Preview>(
  book: Book,
  kind: string,
  {
    params,
    query,
    body,
  }: {
    readonly params?: unknown;
    readonly query: { readonly multiples?: "optional" };
    readonly body: unknown;
  },
  preview: (isLate: () => boolean) => Promise<Preview>,
): Promise<Preview> {
  const counts = countsOf.get(book) ?? new Map<string, Count>();
  countsOf.set(book, counts);
  for (const [name, { wanted }] of counts) if (performance.now() >= wanted.until) counts.delete(name);
  const key = JSON.stringify([kind, params, body]);
  // A request takes the count out, so it is its only owner.
  const kept = counts.get(key);
  counts.delete(key);
  const wanted = kept?.wanted ?? { until: 0 };
  wanted.until = query.multiples === "optional" ? 0 : Number.POSITIVE_INFINITY;
  if (query.multiples === "optional") return await preview(patience());

  const result =
    (kept?.result as Promise<Preview> | undefined) ?? preview(() => performance.now() >= wanted.until);
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<typeof LATE>((resolve) => {
    timer = setTimeout(resolve, PATIENCE_MS, LATE);
  });
  const first = await Promise.race([result, late]).finally(() => clearTimeout(timer));
  if (first !== LATE) return first;
  const isKept = counts.size < KEPT_MAX && !counts.has(key);
  wanted.until = isKept ? performance.now() + UNWANTED_MS : 0;
  if (isKept) counts.set(key, { result, wanted });
  const detail =
    "This node is still counting the accumulators. Try again, or add ?multiples=optional to do without them.";
  throw new ProblemError({ code: "overloaded", detail, retryAfter: 1 });
}
