// How long a request waits in the inbox. A second admin who can wait can watch the match, and approve only what suits a friend.
// So a route must be listed here to wait whatever happens. Any other ends with the match that its path names, or after 15 minutes.
import { betId, type Book, type Watched } from "@quorumbook/betting-core";
import type { RequestOf } from "../../contract/route.ts";
import type { Declared } from "../approvals/declared.ts";

/** The fields of `askApproval`. Without any, the request waits for a day. */
interface Life {
  readonly watched?: Watched;
  readonly forADay?: boolean;
}
type Reader<Request, Value> = (request: Request, book: Book) => Value;
type ByRoute<Value> = { readonly [Name in keyof Declared]?: Reader<RequestOf<Declared[Name]>, Value> };
interface ById {
  readonly params: { readonly id: number };
}

const A_DAY: Life = {};
const briefly = (some: Partial<Watched>): Life => ({ watched: { fixtureIds: [], gameIds: [], ...some } });
const untilItBegins = (some: Partial<Watched>): Life => ({ ...briefly(some), forADay: true });

const ofGame = ({ params }: ById) => ({ gameIds: [params.id] });
const ofFixture = ({ params }: ById) => ({ fixtureIds: [params.id] });

const NAMED_BY_PATH: Readonly<Record<string, Reader<ById, Partial<Watched>>>> = {
  "/api/games/:id": ofGame,
  "/api/fixtures/:id": ofFixture,
  "/api/admin/games/:id": ofGame,
  "/api/admin/fixtures/:id": ofFixture,
  "/api/admin/bets/:id"({ params }, book) {
    const bet = book.bet(betId(params.id));
    return { gameIds: bet === undefined ? [] : [bet.gameId] };
  },
  "/api/admin/multiples/:id": ({ params }, book) => ({
    gameIds:
      book.multiples.get(params.id)?.legs.flatMap(({ picks }) => picks.map(({ gameId }) => gameId)) ?? [],
  }),
};

/** Prices, models, limits, times and reopening go out of date long before their match begins. */
const SHORT_LIVED: ByRoute<Partial<Watched>> = {
  "POST /api/games": () => ({}),
  "PUT /api/games/:id/prices": ofGame,
  "PUT /api/games/:id/limit": ofGame,
  "POST /api/games/:id/resume": ofGame,
  "POST /api/games/:id/reschedule": ofGame,
  "PUT /api/prices": ({ body }) => ({ gameIds: body.prices.map(({ gameId }) => gameId) }),
  "POST /api/fixtures": ({ body }, book) => ({
    fixtureIds: body.fixtures.flatMap(({ ref }) => book.fixture(ref)?.id ?? []),
  }),
  "PUT /api/fixtures/:id/model": ofFixture,
  "PUT /api/fixtures/:id/limit": ofFixture,
  "POST /api/fixtures/:id/resume": ofFixture,
  "POST /api/fixtures/:id/start": ofFixture,
};

/** No match can change whom these suit. */
const ABOUT_NO_MATCH: ReadonlySet<string> = new Set<keyof Declared>([
  "PUT /api/admin/rules",
  "POST /api/admin/bankroll",
  "POST /api/admin/multiples/fund",
  "POST /api/admin/archive/forget",
  "POST /api/admin/gains/approve",
  "POST /api/admin/freezes/:id/unfreeze",
  "PUT /api/admin/users/:id/terms",
  "POST /api/admin/users/:id/write-off",
  "POST /api/admin/users/:id/lift-break",
  "POST /api/admin/users/:id/unlink",
  "POST /api/admin/payments",
  "POST /api/admin/payments/:id/claim",
  "POST /api/admin/payments/:id/confirm",
  "POST /api/admin/payments/:id/fail",
  "POST /api/admin/payments/:id/release",
  "POST /api/admin/payments/report",
  "POST /api/admin/payments/reconcile",
  "POST /api/teams/:id/join",
  "POST /api/teams/:id/part",
  "PUT /api/competitions",
]);

/** A result tells what is over, so waiting teaches nothing. But these routes can also return the stakes of what still runs. */
const BY_BODY: ByRoute<Life> = {
  "POST /api/games/:id/settle"(request) {
    const { push, grades = [] } = request.body;
    return push === true || grades.includes("void") ? untilItBegins(ofGame(request)) : A_DAY;
  },
  "POST /api/fixtures/:id/facts": (request) =>
    isPlayed(request.body) ? A_DAY : untilItBegins(ofFixture(request)),
  "POST /api/facts"({ body }) {
    const fixtureIds = body.results.filter((each) => !isPlayed(each)).map(({ fixtureId }) => fixtureId);
    return fixtureIds.length === 0 ? A_DAY : untilItBegins({ fixtureIds });
  },
  "POST /api/admin/seasons": ({ body }) => (body.voidOpen === true ? briefly({}) : A_DAY),
};

function isPlayed({ facts }: { readonly facts: { readonly state: string } }): boolean {
  return facts.state === "final" || facts.state === "halfTime";
}

/** @param route such as `POST /api/games/:id/void` */
export function lifeOf(route: string, request: object, book: Book): Life {
  if (ABOUT_NO_MATCH.has(route)) return A_DAY;
  const byBody = BY_BODY[route as keyof Declared] as Reader<object, Life> | undefined;
  if (byBody !== undefined) return byBody(request, book);
  const shortLived = SHORT_LIVED[route as keyof Declared] as Reader<object, Partial<Watched>> | undefined;
  if (shortLived !== undefined) return briefly(shortLived(request, book));
  const named = NAMED_BY_PATH[/\/.*?:id/.exec(route)?.[0] ?? ""];
  return named === undefined ? briefly({}) : untilItBegins(named(request as ById, book));
}
