// Finds the guarded route of a request that is known only by its method, path and body, as the inbox stores it.
import { unescape } from "node:querystring";
import { invalidField } from "../../contract/invalid-field.ts";
import { NoQuery } from "../../contract/requests.ts";
import type { Route, Routes } from "../../contract/route.ts";
import { partReader, type ReadPart } from "../../http/read-part.ts";
import type { Request } from "../../security/second-person.ts";
import { CONSEQUENCES } from "./consequences/all-consequences.ts";
import type { Consequence, GuardedRoute } from "./consequences/consequence.ts";

export interface GuardedRequest {
  readonly route: Route;
  readonly consequence: Consequence<object>;
  /** Its `params`, `query` and `body`, as a handler gets them. */
  readonly parts: { readonly body: unknown };
}

const PATTERNS = (Object.keys(CONSEQUENCES) as GuardedRoute[]).map(
  (name) => [name, new RegExp(`^${name.replace(":id", "(?<id>[^/]+)")}$`)] as const,
);
const readers = new Map<GuardedRoute, Readonly<Record<"params" | "query" | "body", ReadPart | undefined>>>();

/** @throws ProblemError `invalid_request` or `not_found`, as the route itself would */
export function readRequest({ method, path, body }: Request, all: readonly Routes[]): GuardedRequest {
  const [address = "", search] = path.split("?");
  const [name, pattern] = PATTERNS.find(([, each]) => each.test(`${method} ${address}`)) ?? [];
  if (name === undefined)
    throw invalidField("/path", "must be that of a route which can need a second admin");
  const route: Route = all.find((routes) => name in routes)![name]!;
  const read = readers.get(name) ?? {
    params: route.params && partReader("params", route.params),
    query: partReader("query", route.query ?? NoQuery),
    body: route.body && partReader("body", route.body),
  };
  readers.set(name, read);
  const id = pattern!.exec(`${method} ${address}`)?.groups?.["id"];
  const parts = {
    params: read.params?.({ id: unescape(id ?? "") }),
    query: read.query?.(Object.fromEntries(new URLSearchParams(search))),
    body: body === null && name === "PUT /api/fixtures/:id/model" ? null : read.body?.(structuredClone(body)),
  };
  return { route, consequence: CONSEQUENCES[name] as Consequence<object>, parts };
}
