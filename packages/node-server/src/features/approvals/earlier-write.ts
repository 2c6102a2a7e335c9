// What the book has already done under the idempotency key of a request. It only reads, so a used key opens no way
// around the second admin, even at the moment when it expires.
import type { UserId } from "@quorumbook/betting-core";
import { useOfKey } from "@quorumbook/betting-core/internal";
import { alreadyDone, wasApproved } from "../../http/already-done.ts";
import { routeOf } from "../../http/authorize.ts";
import { digestOfRequest, itemKey } from "../../http/derived-keys.ts";
import { refuseIfGivenUp } from "../../http/given-up.ts";
import type { RouteRequest } from "../../http/route-request.ts";
import type { BookServices } from "../../services/book-services.ts";
import { guardedRoutes, type Keys } from "./guarded.ts";

export const ofItems = (items: readonly object[], key: string, digest: string): Keys => ({
  keys: items.map((_, place) => itemKey(place, key, digest)),
  isList: true,
  coverBody: true,
});

function recordsOf(services: BookServices, request: RouteRequest, actor: UserId) {
  const key = request.idempotencyKey;
  const keysOf = guardedRoutes(services).get(routeOf(request))?.keys;
  const found: Keys =
    key === null || request.routeOptions.config.repeat !== undefined
      ? { keys: [] }
      : (keysOf?.(request, key, digestOfRequest(request)) ?? { keys: [key] });
  const statuses = found.keys.map((each) => useOfKey(services.machine.book, { actor, key: each })?.status);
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
 * @throws ProblemError `already_done` if all of it was, and `given_up` if its key is closed
 */
export function refuseIfDone(services: BookServices, request: RouteRequest, actor: UserId): boolean {
  if (request.idempotencyKey !== null)
    refuseIfGivenUp(services.machine.book, { actor, key: request.idempotencyKey });
  if (wasApproved(services.machine.book, request, actor)) throw alreadyDone(true);
  const { isBegun, isDecided, coverBody = false } = recordsOf(services, request, actor);
  if (isBegun && isDecided) throw alreadyDone(coverBody);
  return isBegun;
}

/**
 * A retry that needs no second admin gets its first outcome from the book. But the book has none if an admin has adopted
 * the request, or if the keys of its items have expired.
 *
 * @throws ProblemError `already_done` if an approved request would take effect again
 */
export function refuseIfDoneAgain(services: BookServices, request: RouteRequest, actor: UserId): void {
  if (!wasApproved(services.machine.book, request, actor)) return;
  const { isBegun, skipsKeys } = recordsOf(services, request, actor);
  if (!isBegun || skipsKeys === true) throw alreadyDone(true);
}

/** Whether a request that has just had a successful response was a list of which the book took nothing. */
export function wasAllRefused(services: BookServices, request: RouteRequest, actor: UserId): boolean {
  const { isList, isBegun } = recordsOf(services, request, actor);
  return isList === true && !isBegun;
}
