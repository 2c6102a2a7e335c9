// Pages that open together show the same markets, so a market's JSON is made once for each state of the book.
import { ArchiveError, type Book, gameId, type GameView } from "@quorumbook/betting-core";
import { gameAnswer } from "../features/games/game-answer.ts";

const GAMES_MAX = 500;

interface GameText {
  readonly version: number;
  readonly json: string;
}

/** A game's own version would not do as the key, because its caps also follow the house's free money. */
const kept = new WeakMap<Book, { readonly state: string; readonly games: Map<number, GameText> }>();

/** Returns undefined if the book has no such game, or has forgotten it. */
export function gameText(book: Book, id: number): GameText | undefined {
  const state = `${book.index} ${book.version}`;
  if (kept.get(book)?.state !== state) kept.set(book, { state, games: new Map() });
  const { games } = kept.get(book)!;
  if (games.has(id)) return games.get(id);
  const game = unlessForgotten(() => book.game(gameId(id)));
  if (game === undefined) return undefined;
  const text = { version: game.version, json: JSON.stringify(gameAnswer(game)) };
  if (games.size < GAMES_MAX) games.set(id, text);
  return text;
}

function unlessForgotten(read: () => GameView | undefined): GameView | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof ArchiveError && error.code === "ARCHIVE_FORGOTTEN") return undefined;
    throw error;
  }
}
