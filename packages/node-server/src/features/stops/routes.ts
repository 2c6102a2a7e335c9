// The handler of the route in `contract.ts`.
import type { Book } from "@quorumbook/betting-core";
import type { App } from "../../http/app-type.ts";
import { serve } from "../../http/serve.ts";
import type { BookServices } from "../../services/book-services.ts";
import { STOP_ROUTES } from "./contract.ts";
import { stopsOfFixture, stopsOfGame } from "./stop-answers.ts";
import { pageAnswer } from "../../http/paging.ts";

const MARKETS_PER_PAGE = 200;

export function stopRoutes(app: App, services: BookServices): void {
  serve(app, services, STOP_ROUTES, {
    "GET /api/admin/stops"({ query: { fixtureId, gameId, cause, cursor } }) {
      const { book } = services.machine;
      const own =
        gameId !== undefined ? stopsOfGame(book, gameId) : fixtureId && stopsOfFixture(book, fixtureId);
      const { items, nextCursor } = own ? { items: own, nextCursor: null } : pageOfStops(book, cursor);
      const asked = items.filter((stop) => cause === undefined || stop.cause === cause);
      return pageAnswer({ items: asked, nextCursor }, (stop) => stop);
    },
  });
}

function pageOfStops(book: Book, cursor: string | undefined) {
  const page = book.games({
    status: "suspended",
    limit: MARKETS_PER_PAGE,
    ...(cursor !== undefined && { cursor: Number(cursor) }),
  });
  const items = [...Map.groupBy(page.items, ({ fixtureId }) => fixtureId)].flatMap(([fixtureId, games]) =>
    fixtureId === undefined
      ? games.flatMap(({ id }) => stopsOfGame(book, id))
      : stopsOfFixture(book, fixtureId),
  );
  return { items, nextCursor: page.nextCursor };
}
