// How long a request waits in the inbox. A second admin who can wait can watch the match, and approve only what suits a friend.
// So only a route that declares it waits whatever happens: see `waits` in contract/route.ts.
import { betId, type Book, type Watched } from "@quorumbook/betting-core";
import type { RequestOf, RouteConfig } from "../../contract/route.ts";
import type { Declared, Declaring } from "./declared.ts";

/** The fields of `askApproval`. Without any, the request waits for a day. */
interface Life {
  readonly watched?: Watched;
  readonly forADay?: boolean;
}
type Reader<Request, Value> = (request: Request, book: Book) => Value;
type Lives = {
  readonly [Name in Declaring<{ waits: "byRequest" }>]: Reader<RequestOf<Declared[Name]>, Life>;
};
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

const BY_REQUEST: Lives = {
  "PUT /api/prices": ({ body }) => briefly({ gameIds: body.prices.map(({ gameId }) => gameId) }),
  "POST /api/fixtures": ({ body }, book) =>
    briefly({ fixtureIds: body.fixtures.flatMap(({ ref }) => book.fixture(ref)?.id ?? []) }),
  // A result tells what is over, so waiting teaches nothing. But these routes can also return the stakes of what still runs.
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
export function lifeOf(route: string, { waits }: RouteConfig, request: object, book: Book): Life {
  if (waits === "aDay") return A_DAY;
  if (waits === "byRequest") return (BY_REQUEST[route as keyof Lives] as Reader<object, Life>)(request, book);
  const named = NAMED_BY_PATH[/\/.*?:id/.exec(route)?.[0] ?? ""]?.(request as ById, book);
  return named === undefined || waits === "briefly" ? briefly(named ?? {}) : untilItBegins(named);
}
