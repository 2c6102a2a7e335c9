// What the record of a key can prove depends on the route of its write.
import createRouter, { type HTTPMethod } from "find-my-way";
import { repeatOf, type Route } from "../../contract/route.ts";

export interface KindOfWrite {
  /** The book stores its outcome under its key, so closing the key stops it. */
  readonly isReplayed: boolean;
  readonly lastsADay: boolean;
  /** Its key shows only the first of its steps. */
  readonly mayGoOn: boolean;
}

/** The book keeps the keys of these writes for an hour. `retries/give-up.test.ts` fails if one is missing. */
const BRIEF = new Set([
  "PUT /api/prices",
  "PUT /api/games/:id/prices",
  "PUT /api/fixtures/:id/live",
  "PUT /api/fixtures/:id/proposal",
  "POST /api/fixtures/:id/pick",
  "POST /api/fixtures/:id/joker",
  "PUT /api/feeds/:name",
  "DELETE /api/feeds/:name",
  "DELETE /api/admin/inbox/:id",
]);
const IN_STEPS = new Set(["POST /api/fixtures/:id/start", "POST /api/fixtures/:id/void-bets"]);

/** @returns a function that takes a request such as `POST /api/bets/7/cash-out`, and knows only writes */
export function kindsOfWrites(
  routeList: readonly Readonly<Record<string, Route>>[],
): (request: string) => KindOfWrite | undefined {
  const router = createRouter();
  for (const [name, route] of routeList.flatMap((routes) => Object.entries(routes))) {
    const repeat = repeatOf(route);
    if (repeat === undefined) continue;
    const [method, url = ""] = name.split(" ");
    const kind = {
      isReplayed: repeat.is === "replayed",
      lastsADay: !BRIEF.has(name),
      mayGoOn: IN_STEPS.has(name),
    };
    router.on(method as HTTPMethod, url, () => undefined, kind satisfies KindOfWrite);
  }
  return (request) => {
    const [, method, path] = /^(POST|PUT|PATCH|DELETE) (\/\S*)$/.exec(request) ?? [];
    return path === undefined
      ? undefined
      : (router.find(method as HTTPMethod, path)?.store as KindOfWrite | undefined);
  };
}
