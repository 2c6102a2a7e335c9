// The `snapshot` message. Games are read as their part is sent, so those in later parts can be newer than `index`.
import type { Book, GameView, Page } from "@quorumbook/betting-core";
import type { SubscribeMessage } from "./socket-messages.ts";
import { gameAnswer } from "../features/games/game-answer.ts";
import { gameText } from "./game-texts.ts";
import { jsonPieces, type LongAnswer, oneMessage, PAUSE } from "./long-answer.ts";

const PAGE_GAMES = 200;

type Items = Generator<object | string>;
type Versions = ReadonlyMap<number, number>;

export function gamesSnapshot(book: Book, games: SubscribeMessage["games"], index: number): LongAnswer {
  // Games created from now on arrive as `gameCreated`.
  const newest = book.totals().games;
  const items = typeof games === "string" ? gamesUpTo(book, newest, games) : gamesById(book, games);
  return oneMessage(jsonPieces({ type: "snapshot", index }, { games: items }));
}

/**
 * The `games` message, which gives a page the markets that it has begun to show.
 *
 * @param held the versions that the page has, by id. A market that is still at that version is left out.
 */
export function wholeGames(book: Book, ids: readonly number[], index: number, held?: Versions): LongAnswer {
  return oneMessage(jsonPieces({ type: "games", index }, { games: gamesById(book, ids, held) }));
}

function* gamesUpTo(book: Book, newest: number, which: "all" | "open"): Items {
  let cursor: number | null = newest + 1;
  while (cursor !== null) {
    const page: Page<GameView> = book.games({
      limit: PAGE_GAMES,
      cursor,
      ...(which === "open" && { undecided: true }),
    });
    for (const game of page.items) yield gameAnswer(game);
    cursor = page.nextCursor;
    if (cursor !== null && page.items.length < PAGE_GAMES) yield PAUSE;
  }
}

function* gamesById(book: Book, ids: readonly number[], held?: Versions): Items {
  for (const id of new Set(ids)) {
    const game = gameText(book, id);
    if (game !== undefined && game.version !== held?.get(id)) yield game.json;
  }
}
