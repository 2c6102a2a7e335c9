// Sets the odds of a quoted game. Stakes and promises stay as they are, so no price can break the margin. O(outcomes).

import type { SetPrices } from "../../commands.ts";
import { isArbitrage } from "../../markets/arbitrage.ts";
import { quote } from "../../state/odds-history/quote.ts";
import type { Outcome } from "../../outcomes.ts";
import { isIntegerIn } from "../../pricing/parameters.ts";
import { ARBITRAGE_MESSAGE, isQuotable } from "../../pricing/quoted.ts";
import { invalid, rejected } from "../../base/rejected.ts";
import type { Rejection } from "../../base/rejections.ts";
import type { BookState } from "../../state/book-state.ts";
import { type Desk, type GameRecord, NONE, setDesk, STOP } from "../../state/tables/game-record.ts";
import { ODDS_SCALE } from "../../base/units.ts";
import type { AuditFacts } from "../../views.ts";
import { oddsChanged } from "./odds-changed.ts";
import { isWithdrawn } from "../../state/payouts/standing.ts";
import { reopenGame } from "./stops.ts";

const VALID_MS_MIN = 1_000;
const VALID_MS_MAX = 86_400_000;

export function setPrices(state: BookState, command: SetPrices): Outcome<"setPrices"> {
  const { type, gameId, actor, validMs } = command;
  const game = state.games.get(gameId);
  if (game === undefined) return rejected({ code: "game_not_found", gameId });
  const refusal = refusalOf(state, game, command);
  if (refusal !== undefined) return rejected(refusal);

  const odds = command.odds.map((each, position) => (isWithdrawn(game, position) ? 0 : each));
  const before = game.text.virtual;
  const changed = odds.some((each, position) => each !== before[position]);
  const priceVersion = (game.desk as Desk).priceVersion + (changed ? 1 : 0);
  // The game opens first, so that the event of the new odds has their caps.
  reopenGame(state, game, STOP.clock);
  const priced = state.games.amend(gameId, (record) => {
    setDesk(record, { priceVersion, validUntil: validMs === undefined ? NONE : state.at + validMs });
    if (!changed) return;
    quote(state, record, odds);
    record.version++;
  });
  if (changed) state.events.push(oddsChanged(priced));
  if (changed && validMs === undefined) {
    state.note(type, {
      actor,
      gameId,
      before: auditOf(before, priceVersion - 1),
      after: auditOf(odds, priceVersion),
    });
  }
  state.reference = changed ? 1 : 0;
  return { status: "accepted", type, gameId, changed };
}

function refusalOf(
  state: BookState,
  game: GameRecord,
  { odds, validMs, ifPriceVersion }: SetPrices,
): Rejection | undefined {
  const { status, desk, text } = game;
  const { strategy, tick } = text.pricing;
  if (desk === null || strategy !== "quoted") {
    return invalid("odds", `can be set in quoted games only; this one is priced by ${strategy}`);
  }
  if (odds.length !== text.labels.length) {
    return invalid("odds", `must have ${text.labels.length} prices, one for each outcome`);
  }
  if (validMs !== undefined && !isIntegerIn(validMs, VALID_MS_MIN, VALID_MS_MAX)) {
    return invalid("validMs", `must be ${VALID_MS_MIN} to ${VALID_MS_MAX}`);
  }
  const left = odds.filter((_, position) => !isWithdrawn(game, position));
  if (state.counters.refuseUnsafePricing && isArbitrage(left, desk.places))
    return invalid("odds", ARBITRAGE_MESSAGE);
  if (!odds.every((each) => isQuotable(each, tick))) return { code: "invalid_odds", tick };
  if (status !== "open" && status !== "suspended") return { code: "wrong_status", gameStatus: status };
  const { priceVersion } = desk;
  return (ifPriceVersion ?? priceVersion) === priceVersion
    ? undefined
    : { code: "prices_changed", priceVersion };
}

function auditOf(odds: readonly number[], priceVersion: number): AuditFacts {
  return { odds: odds.map((each) => (each === 0 ? "-" : each / ODDS_SCALE)).join(" "), priceVersion };
}
