// Everything that takes bets, or could do so without a person's decision.
import type { Book, FixtureView, GameView, Page, PageQuery } from "@quorumbook/betting-core";

export interface Offered {
  readonly fixtures: readonly FixtureView[];
  /** These belong to no fixture. */
  readonly games: readonly GameView[];
}

/**
 * It includes what is suspended already, because a feed or a new price could open that again. A fixture keeps its
 * suspension for markets that come later, so those without a market count too.
 */
export function offeredIn(book: Book, states: readonly FixtureView["state"][]): Offered {
  const games = (["open", "suspended"] as const).flatMap((status) =>
    all((page) => book.games({ status, ...page })),
  );
  const coming = states.flatMap((state) => all((page) => book.fixtures({ state, ...page })));
  const listed = new Set(coming.map(({ id }) => id));
  const others = [
    ...new Set(games.flatMap(({ fixtureId }) => (fixtureId && !listed.has(fixtureId) ? fixtureId : []))),
  ];
  return {
    fixtures: [...others.flatMap((id) => book.fixture(id) ?? []), ...coming],
    games: games.filter(({ fixtureId }) => !fixtureId),
  };
}

export function openMarketsIn(book: Book): GameView[] {
  return all((page) => book.games({ status: "open", ...page }));
}

function all<Item>(read: (page: PageQuery) => Page<Item>): Item[] {
  const items: Item[] = [];
  let cursor: number | undefined;
  do {
    const page = read({ limit: 200, ...(cursor !== undefined && { cursor }) });
    items.push(...page.items);
    cursor = page.nextCursor ?? undefined;
  } while (cursor !== undefined);
  return items;
}
