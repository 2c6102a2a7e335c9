// The book names the fields of its command. A caller knows only those of the request, and some of them differ.
import type { FieldError } from "@quorumbook/server-kit";
import type { Refusal } from "../contract/problem-codes.ts";
import type { RouteRequest } from "./route-request.ts";

type Body = Readonly<Record<string, unknown>>;

/** What a command calls the `id` of the path, by the word before it. */
const ID_FIELDS: Readonly<Record<string, string>> = {
  bets: "/betId",
  fixtures: "/fixtureId",
  games: "/gameId",
  multiples: "/multipleId",
  payments: "/paymentId",
  teams: "/teamId",
  users: "/userId",
  winners: "/userId",
};

/** Each returns the field of the request from which the node has made a field of the command. */
const SOURCES: Readonly<Record<string, (path: string, body: Body) => string | undefined>> = {
  "POST /api/games"(path, { odds, depth, closesAt }) {
    if (path === "/closesAt" && closesAt === undefined) return "/startsAt";
    if (odds === undefined || !path.startsWith("/pricing")) return undefined;
    if (Array.isArray(odds) && path.startsWith("/pricing/odds")) return path.slice("/pricing".length);
    return depth === undefined ? "/odds" : "/depth";
  },
  "POST /api/admin/users/:id/unlink": (path, { together }) =>
    path === "/userIds" ? (together === undefined ? "/id" : "/together") : undefined,
};

export function withSentFields(refusal: Refusal, { method, routeOptions, body }: RouteRequest): Refusal {
  const [error, ...others] = (refusal.facts?.["errors"] ?? []) as readonly FieldError[];
  if (error === undefined || others.length > 0) return refusal;
  const sent = (body ?? {}) as Body;
  if (Object.hasOwn(sent, error.path.split("/")[1] ?? "")) return refusal;
  const { url = "" } = routeOptions;
  const isId = error.path === ID_FIELDS[/(\w+)\/:id/.exec(url)?.[1] ?? ""];
  const path = isId ? "/id" : SOURCES[`${method} ${url}`]?.(error.path, sent);
  if (path === undefined) return refusal;
  return {
    ...refusal,
    detail: refusal.detail.replace(error.path, path),
    facts: { ...refusal.facts, errors: [{ ...error, path }] },
  };
}
