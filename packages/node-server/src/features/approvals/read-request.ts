// Finds the guarded route of a request that is known only by its method, path and body, as the inbox stores it.
import { unescape } from "node:querystring";
import { invalidField } from "../../contract/invalid-field.ts";
import { NoQuery } from "../../contract/requests.ts";
import { withoutNull } from "../../contract/route.ts";
import { partReader, type ReadPart } from "../../http/read-part.ts";
import type { Request } from "../../security/second-person.ts";
import type { BookServices } from "../../services/book-services.ts";
import { type GuardedRoute, guardedRoutes } from "./guarded.ts";

export interface GuardedRequest {
  readonly declared: GuardedRoute;
  /** Its `params`, `query` and `body`, as a handler gets them. */
  readonly parts: { readonly body: unknown };
}

const patterns = new Map<string, RegExp>();
const readers = new Map<string, Readonly<Record<"params" | "query" | "body", ReadPart | undefined>>>();

/** @throws ProblemError `invalid_request` or `not_found`, as the route itself would */
export function readRequest({ method, path, body }: Request, services: BookServices): GuardedRequest {
  const all = guardedRoutes(services);
  const [address = "", search] = path.split("?");
  const match = (name: string) =>
    patterns
      .getOrInsertComputed(name, () => new RegExp(`^${name.replace(":id", "(?<id>[^/]+)")}$`))
      .exec(`${method} ${address}`);
  const name = all.keys().find(match);
  if (name === undefined)
    throw invalidField("/path", "must be that of a route which can need a second admin");
  const declared = all.get(name)!;
  const { route } = declared;
  const read = readers.getOrInsertComputed(name, () => ({
    params: route.params && partReader("params", route.params),
    query: partReader("query", route.query ?? NoQuery),
    body: route.body && partReader("body", route.body),
  }));
  const takesNull = route.body !== undefined && withoutNull(route.body) !== route.body;
  const parts = {
    params: read.params?.({ id: unescape(match(name)?.groups?.["id"] ?? "") }),
    query: read.query?.(Object.fromEntries(new URLSearchParams(search))),
    body: body === null && takesNull ? null : read.body?.(structuredClone(body)),
  };
  return { declared, parts };
}
