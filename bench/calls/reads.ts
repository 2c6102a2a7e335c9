// Calls every route that only reads. A new one needs a line here only if its path or its query needs a value.
import { customer } from "../big-day/day.ts";
import { DAY_MS } from "../years/desk.ts";
import type { BuiltBook } from "./books.ts";
import { type Call, type Json, ROUTES, type Session } from "./routes.ts";
import { usernameOf } from "./served-book.ts";

/** What the calls of a session are about. */
export interface Subjects {
  readonly betId: number;
  readonly multipleId: number;
  readonly index: number;
}

/** These are asked for without being timed, and so that they warm up no other read. */
export async function findSubjects({ served, customer: caller }: Session): Promise<Subjects> {
  const read = async (path: string): Promise<Json> =>
    JSON.parse((await served.request("GET", path, caller)).text);
  const newest = async (list: string): Promise<number> =>
    (await read(`/api/${list}?status=open&limit=1`)).items?.[0]?.id ?? 1;
  return {
    betId: await newest("bets"),
    multipleId: await newest("multiples"),
    index: (await read("/api/cluster")).nodes[0].appliedIndex,
  };
}

/** @param only the names of the reads contain one of these texts */
export async function readAll(
  session: Session,
  { finished, coming }: BuiltBook,
  subjects: Subjects,
  only?: readonly string[],
): Promise<void> {
  const [top] = coming;
  const month = new Date().toISOString().slice(0, 7);
  const day = (ago: number): string => new Date(Date.now() - ago * DAY_MS).toISOString();
  const ids: readonly (readonly [RegExp, string | number | undefined])[] = [
    [/\/(?:users|members|winners)\/\{/, customer(0)],
    [/\/fixtures\/\{id\}\/picks/, finished?.fixtureId],
    [/\/fixtures\/\{/, top?.fixtureId],
    [/\/games\/\{/, top?.gameIds[0]],
    [/\/bets\/\{/, subjects.betId],
    [/\/multiples\/\{/, subjects.multipleId],
    [/\/payments\/\{/, 1],
    [/\/months\/\{/, month],
    [/\/requests\/\{/, "bet-0"],
  ];
  const ofMonth = `timeZone=UTC&index=${subjects.index}`;
  // Each is a call of its own, as the pages make them. An empty text is the call without a query.
  const queries: Readonly<Record<string, readonly string[]>> = {
    "/api/games": ["", "status=open", "q=nowhere", "competition=League+1"],
    "/api/games/{id}/odds": ["stake=1000"],
    "/api/fixtures": ["", "state=scheduled", "q=nowhere"],
    "/api/teams": ["", "q=nowhere"],
    "/api/admin/fixtures": ["", "lacking=true"],
    "/api/admin/fixtures/{id}/positions": [`from=${day(1)}`],
    "/api/admin/stops": ["", "cause=staff"],
    "/api/admin/bets": ["", "status=void", `userId=${customer(0)}`],
    "/api/admin/multiples": ["", "status=open", `userId=${customer(0)}`],
    "/api/admin/payments": ["", "state=requested"],
    "/api/admin/search": ["q=nowhere", "q=Team+1-1"],
    "/api/admin/customers": ["", "sort=result"],
    "/api/admin/results": ["", `from=${day(1).slice(0, 10)}`],
    "/api/admin/reports/betting": ["by=day", "by=type", "by=match"],
    "/api/admin/missing-picks": [`members=${customer(0)}`],
    "/api/admin/months/{month}/journal": [ofMonth],
    "/api/admin/months/{month}/bets": [ofMonth],
    "/api/table": ["", "competition=League+1"],
    "/api/points/standings": ["limit=20"],
    "/api/auth/users": ["", "q=nowhere", `q=${usernameOf(0)}`, "staff=true"],
  };
  for (const route of ROUTES.keys()) {
    const [method, path = ""] = route.split(" ");
    if (method !== "GET" || only?.some((text) => route.includes(text)) === false) continue;
    // A backup takes seconds, and keeps nothing for the next one.
    if (path.includes("/backup") && session.phase !== "after a start") continue;
    const id = ids.find(([pattern]) => pattern.test(path))?.[1];
    for (const query of queries[path] ?? [""]) {
      const call: Call = { ...(id !== undefined && { id }), ...(query !== "" && { query }) };
      // A time or an index would differ between the books.
      await session.call(
        route,
        call,
        query === "" ? route : `${route}?${query.replace(/(from|index)=.*/, "$1=…")}`,
      );
    }
  }
}
