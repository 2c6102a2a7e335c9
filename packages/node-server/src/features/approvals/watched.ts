// How long a request waits in the inbox. A second admin who can wait can watch the match, and approve only what suits a friend.
// So only a route that declares it waits whatever happens: see `waits` in guarded.ts.
import { betId, type Book, type Watched } from "@quorumbook/betting-core";
import type { Guarded, Life } from "./guarded.ts";

interface ById {
  readonly params: { readonly id: number };
}

export const A_DAY: Life = {};
export const briefly = (some: Partial<Watched>): Life => ({
  watched: { fixtureIds: [], gameIds: [], ...some },
});
export const untilItBegins = (some: Partial<Watched>): Life => ({ ...briefly(some), forADay: true });

export const ofGame = ({ params }: ById): Partial<Watched> => ({ gameIds: [params.id] });
export const ofFixture = ({ params }: ById): Partial<Watched> => ({ fixtureIds: [params.id] });

const NAMED_BY_PATH: Readonly<Record<string, (request: ById, book: Book) => Partial<Watched>>> = {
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

/** @param route such as `POST /api/games/:id/void` */
export function lifeOf(
  route: string,
  { waits }: Pick<Guarded<object>, "waits">,
  request: object,
  book: Book,
): Life {
  if (waits === "aDay") return A_DAY;
  if (typeof waits === "function") return waits(request, book);
  const named = NAMED_BY_PATH[/\/.*?:id/.exec(route)?.[0] ?? ""]?.(request as ById, book);
  return named === undefined || waits === "briefly" ? briefly(named ?? {}) : untilItBegins(named);
}
