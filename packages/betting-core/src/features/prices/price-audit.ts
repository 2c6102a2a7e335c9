// Which prices without `validMs` get a row in the audit log. A trader's changes do. A feed that leaves out `validMs`
// must not fill the memory with them, so each game has a budget of rows that grows back with time.

import type { UserId } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { type GameRecord, setTrading } from "../../kernel/games/game-record.ts";

const ROWS_AT_ONCE = 16;
/** One row grows back in this time. */
const ROW_MS = 3_600_000;

/** Takes a row from the game's budget, if one is left. Before version 3 every price has a row. */
export function takePriceAuditRow(state: BookState, { text, trading }: GameRecord, actor: UserId): boolean {
  if (state.version < SINCE.boundedPriceRows) return true;
  const { by = actor, spentUntil = 0 } = trading?.priceAudit ?? {};
  const until = Math.max(spentUntil, state.at) + ROW_MS;
  // A trader who steps in must not find the budget spent by the feed.
  const rows = by === actor ? ROWS_AT_ONCE : 2 * ROWS_AT_ONCE;
  if (until > state.at + rows * ROW_MS) return false;
  state.games.amend(text.id, (game) => setTrading(game, { priceAudit: { by: actor, spentUntil: until } }));
  return true;
}
