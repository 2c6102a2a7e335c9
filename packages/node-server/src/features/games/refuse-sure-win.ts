// A real-money book refuses odds that are a sure win. It does so itself from version 9 on, and until then this node does.
import type { Book, GameId } from "@quorumbook/betting-core";
import { implausibleOdds, marketNamed, refusesSureWins, SINCE } from "@quorumbook/betting-core/internal";
import { invalidField } from "../../contract/invalid-field.ts";

interface Market {
  readonly type?: string;
  readonly line?: number;
}

/** @param odds in the book's units. @throws ProblemError `invalid_request` */
export function refuseSureOpening(
  book: Book,
  { type, line = 1 }: Market,
  odds: readonly number[] = [],
  path = "",
): void {
  refuse(book, odds, marketNamed(type)?.winners(line) ?? 1, `${path}/pricing/odds`);
}

/** @param odds in the book's units. @throws ProblemError `invalid_request` */
export function refuseSurePrices(book: Book, id: GameId, odds: readonly number[]): void {
  const game = book.version < SINCE.noSureWins ? book.game(id) : undefined;
  if (game?.outcomes.length !== odds.length || game.outcomes.some(({ decided }) => decided)) return;
  const running = odds.filter((_, position) => game.outcomes[position]?.withdrawn !== true);
  refuse(book, running, game.places ?? 1, "/odds");
}

function refuse(book: Book, odds: readonly number[], places: number, path: string): void {
  if (book.version >= SINCE.noSureWins || !refusesSureWins(book.rules())) return;
  const wrong = implausibleOdds(odds, places, true);
  if (wrong?.code === "sure_win") throw invalidField(path, `have chances that ${wrong.text}`);
}
