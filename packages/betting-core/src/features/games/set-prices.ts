// Sets the odds of a quoted game. Stakes and promises stay as they are, so no price can break the margin. O(outcomes).

import { fieldsOf, gameId, listOf, number, optional } from "../../base/bytes/layout.ts";
import { invalid } from "../../base/rejected.ts";
import type { Rejection } from "../../base/rejections.ts";
import { type GameId, ODDS_SCALE } from "../../base/units.ts";
import type { Envelope } from "../../base/values.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import { isArbitrage } from "../../markets/arbitrage.ts";
import { isIntegerIn } from "../../pricing/parameters.ts";
import { ARBITRAGE_MESSAGE, isQuotable } from "../../pricing/quoted.ts";
import type { BookState } from "../../state/book-state.ts";
import { quote } from "../../state/odds-history/quote.ts";
import { isWithdrawn } from "../../state/payouts/standing.ts";
import { type Desk, type GameRecord, NONE, setDesk, STOP } from "../../state/tables/game-record.ts";
import { type GameChanged, gameChanged } from "../../state/views/answers.ts";
import type { AuditFacts } from "../../views.ts";
import { oddsChanged } from "./odds-changed.ts";
import { reopenGame } from "./stops.ts";

const VALID_MS_MIN = 1_000;
const VALID_MS_MAX = 86_400_000;

/** Sets the odds of a quoted game. */
export interface SetPrices extends Envelope {
  readonly type: "setPrices";
  readonly gameId: GameId;
  /** One for each outcome, 0 if it is not offered. */
  readonly odds: readonly number[];
  /** Without new prices in that time the game is suspended. */
  readonly validMs?: number;
  /** Refuses the change unless the game has this `priceVersion`. */
  readonly ifPriceVersion?: number;
}

export const setPrices: Declaration<SetPrices, GameChanged> = {
  type: "setPrices",
  since: 2,
  actor: "any",
  body: fieldsOf({
    gameId,
    odds: listOf(number),
    validMs: optional(number),
    ifPriceVersion: optional(number),
  }),
  keyLifetime: ({ validMs }) => (validMs === undefined ? "day" : "hour"),
  // A feed must not fill the memory, and each bet has its odds in its own leaf.
  isLeaf: false,
  audited: true,
  houseCause: null,
  subjects: ({ gameId }) => [{ gameId }],

  decide(state, command) {
    const { type, gameId, actor, validMs } = command;
    const game = state.games.get(gameId);
    if (game === undefined) return { code: "game_not_found", gameId };
    const refusal = refusalOf(state, game, command);
    if (refusal !== undefined) return refusal;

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
    if (changed) state.events.push(oddsChanged(state, priced));
    if (changed && validMs === undefined) {
      state.note(type, {
        actor,
        gameId,
        before: auditOf(before, priceVersion - 1),
        after: auditOf(odds, priceVersion),
      });
    }
    return changed ? 1 : 0;
  },

  answer: gameChanged,

  refusal: ({ games }, { gameId }, code) =>
    code === "prices_changed"
      ? { code, priceVersion: games.get(gameId)?.desk?.priceVersion ?? 0 }
      : undefined,
};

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
