// What the book has already done under the idempotency key of a request. It only reads, so a used key opens no way
// around the second admin, even at the moment when it expires.
import type { Book, UserId } from "@quorumbook/betting-core";
import { useOfKey } from "@quorumbook/betting-core/internal";
import type { RequestOf } from "../../contract/route.ts";
import { alreadyDone, wasApproved } from "../../http/already-done.ts";
import { routeOf } from "../../http/authorize.ts";
import { digestOfRequest, itemKey, partKey } from "../../http/derived-keys.ts";
import type { RouteRequest } from "../../http/route-request.ts";
import type { Declared } from "./declared.ts";

/** The keys under which a handler submits its commands. */
interface Keys {
  readonly keys: readonly string[];
  /** It is a list. Its response is a success even if the book has refused every item. */
  readonly isList?: true;
  /** The keys cover the body, so their records prove that it was the same request. */
  readonly coverBody?: true;
  /** The first command decides how many follow, so these keys cannot show that all are done. */
  readonly mayGoOn?: boolean;
  /** Without an approval, some of the commands have no key. */
  readonly skipsKeys?: boolean;
}
type KeysOf<Request> = (request: Request, key: string, digest: string) => Keys;

const ofItems = (items: readonly object[], key: string, digest: string): Keys => ({
  keys: items.map((_, place) => itemKey(place, key, digest)),
  isList: true,
  coverBody: true,
});

/** Any other route submits one command under the request's own key. */
const SEVERAL_COMMANDS: { readonly [Name in keyof Declared]?: KeysOf<RequestOf<Declared[Name]>> } = {
  "PUT /api/prices": ({ body: { prices } }, key, digest) => ({
    ...ofItems(prices, key, digest),
    skipsKeys: prices.some(({ ifPriceVersion }) => ifPriceVersion !== undefined),
  }),
  "POST /api/fixtures": ({ body }, key, digest) => ofItems(body.fixtures, key, digest),
  "POST /api/facts": ({ body }, key) => ({
    keys: body.results.map((_, place) => partKey(place, key)),
    isList: true,
  }),
  "POST /api/fixtures/:id/start": (_request, key) => ({ keys: [key], mayGoOn: true }),
  "POST /api/fixtures/:id/void-bets": ({ body }, key) => ({ keys: [key], mayGoOn: body.inSlices === true }),
};

function recordsOf(book: Book, request: RouteRequest, actor: UserId) {
  const key = request.idempotencyKey;
  const keysOf = SEVERAL_COMMANDS[routeOf(request) as keyof Declared] as KeysOf<object> | undefined;
  const found: Keys =
    key === null || request.routeOptions.config.repeat !== undefined
      ? { keys: [] }
      : (keysOf?.(request, key, digestOfRequest(request)) ?? { keys: [key] });
  const statuses = found.keys.map((each) => useOfKey(book, { actor, key: each })?.status);
  return {
    ...found,
    isBegun: statuses.includes("accepted"),
    isDecided: !statuses.includes(undefined) && found.mayGoOn !== true,
  };
}

/**
 * Call it after a barrier.
 *
 * @returns whether a part of the key's write was done. An approval then finishes it, and repeats nothing
 * @throws ProblemError `already_done` if all of it was
 */
export function refuseIfDone(book: Book, request: RouteRequest, actor: UserId): boolean {
  if (wasApproved(book, request, actor)) throw alreadyDone(true);
  const { isBegun, isDecided, coverBody = false } = recordsOf(book, request, actor);
  if (isBegun && isDecided) throw alreadyDone(coverBody);
  return isBegun;
}

/**
 * A retry that needs no second admin gets its first outcome from the book. But the book has none if an admin has adopted
 * the request, or if the keys of its items have expired.
 *
 * @throws ProblemError `already_done` if an approved request would take effect again
 */
export function refuseIfDoneAgain(book: Book, request: RouteRequest, actor: UserId): void {
  if (!wasApproved(book, request, actor)) return;
  const { isBegun, skipsKeys } = recordsOf(book, request, actor);
  if (!isBegun || skipsKeys === true) throw alreadyDone(true);
}

/** Whether a request that has just had a successful response was a list of which the book took nothing. */
export function wasAllRefused(book: Book, request: RouteRequest, actor: UserId): boolean {
  const { isList, isBegun } = recordsOf(book, request, actor);
  return isList === true && !isBegun;
}
