import type { RouteAnswer, RouteName, RouteRequest } from "@quorumbook/client";
import type { Dice } from "../runtime/dice.ts";
import type { Provider } from "../stand-ins/provider.ts";

/** Gives undefined if the request is refused, or gets no answer. */
type Caller = <Name extends RouteName>(
  route: Name,
  request: Omit<RouteRequest<Name>, "query"> & Partial<RouteRequest<Name>>,
) => Promise<RouteAnswer<Name> | undefined>;

/** What a move works with. It remembers nothing, and looks up what it needs, so it also works in a restored book. */
export interface Desk {
  readonly dice: Dice;
  readonly provider: Provider;
  readonly admin: Caller;
  /** One of the two customers, with their id and that of the other. */
  readonly punter: Caller;
  readonly userId: string;
  readonly otherId: string;
}

export type Move = (desk: Desk) => Promise<unknown>;
export type Moves = Readonly<Record<string, readonly [weight: number, Move]>>;

export const COMPETITION = "Harbour Cup";
export const reason = "the trade's daily work";

export const inSeconds = (seconds: number): string => new Date(Date.now() + seconds * 1_000).toISOString();

/** Returns a function that makes a move about one item of a list, if that has any. */
function withOneOf<Item>(list: (desk: Desk) => Promise<readonly Item[] | undefined>) {
  return (move: (desk: Desk, item: Item) => Promise<unknown>): Move =>
    async (desk) => {
      const items = (await list(desk)) ?? [];
      return items.length > 0 && move(desk, desk.dice.pick(items));
    };
}

/** Only the newest are played, so that the moves keep meeting the same bets. */
export async function fixturesAt({ admin }: Desk) {
  return (await admin("GET /api/fixtures", { query: { competition: COMPETITION, limit: 100 } }))?.items
    .toSorted((a, b) => a.id - b.id)
    .slice(-5);
}

export const withFixture = withOneOf(fixturesAt);

export const withGame = withOneOf(async (desk) => {
  const gameIds = (await fixturesAt(desk))?.flatMap((fixture) => fixture.gameIds) ?? [];
  const game =
    gameIds.length > 0 &&
    (await desk.admin("GET /api/games/:id", { params: { id: desk.dice.pick(gameIds) } }));
  return game ? [game] : [];
});

export const withBet = withOneOf(
  async ({ punter }) => (await punter("GET /api/bets", { query: { limit: 6 } }))?.items,
);

export const withMultiple = withOneOf(
  async ({ punter }) => (await punter("GET /api/multiples", { query: { limit: 4 } }))?.items,
);

export const withPayment = withOneOf(async ({ admin, userId }) => {
  const query = { userId, state: "requested" } as const;
  return (await admin("GET /api/admin/payments", { query }))?.items;
});

export const withTeam = withOneOf(
  async ({ admin }) => (await admin("GET /api/teams", { query: { q: "Harbour" } }))?.items,
);
