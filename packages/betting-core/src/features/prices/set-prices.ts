// Sets the odds of a quoted game. Stakes and promises stay as they are, so no price can break the margin. O(outcomes).

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type GameChanged, gameChanged } from "../../kernel/apply/answers.ts";
import { added, fieldsOf, flag, gameId, listOf, number, optional } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection, RejectionOf } from "../../kernel/base/rejections.ts";
import { CERTAIN, type GameId, ODDS_SCALE, SYSTEM, type UserId } from "../../kernel/base/units.ts";
import type { Envelope, MarketChances } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { FromFeed } from "../../kernel/games/change-status.ts";
import { implausibleFault } from "../../kernel/games/game-pricing.ts";
import {
  type Trading,
  type GameRecord,
  NONE,
  setChances,
  setTrading,
  STOP,
} from "../../kernel/games/game-record.ts";
import { oddsChanged } from "../../kernel/games/odds-changed.ts";
import { isWithdrawn } from "../../kernel/games/standing.ts";
import { isArbitrage } from "../../kernel/pricing/arbitrage.ts";
import { isIntegerIn } from "../../kernel/pricing/parameters.ts";
import { ARBITRAGE_MESSAGE, isQuotable } from "../../kernel/pricing/quoted.ts";
import type { AuditFacts } from "../../kernel/views.ts";
import { isStaleDue } from "../fixtures/fixture-life.ts";
import { catchUp, decidedIn, followFixture, takenOver } from "../fixtures/follow-fixture.ts";
import { endGuess } from "../fixtures/guessed-prices.ts";
import { reopenGame } from "../fixtures/holds.ts";
import { validityOf } from "../fixtures/price-ends.ts";
import { requote } from "../fixtures/requote.ts";
import { confirmOdds } from "./confirm-prices.ts";
import { takePriceAuditRow } from "./price-audit.ts";
import { type Part, partOf } from "../../kernel/keys/parts.ts";

const VALID_MS_MIN = 1_000;
const VALID_MS_MAX = 86_400_000;

/** Sets the odds of a quoted game. Prices of anybody but the system take a market out of its fixture's model. */
export interface SetPrices extends Envelope, Part, FromFeed {
  readonly type: "setPrices";
  readonly gameId: GameId;
  /** The list has odds for each outcome, or 0 where it is not offered. */
  readonly odds: readonly number[];
  /** Without new prices in that time the game is suspended. */
  readonly validMs?: number;
  /** Refuses the change unless the game has this `priceVersion`. */
  readonly ifPriceVersion?: number;
  /** The model's chances behind these odds; from version 4 on. Only the system may send them. */
  readonly chances?: MarketChances;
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
    byKey: added(3, flag),
    chances: added(SINCE.salesByWorth, fieldsOf<MarketChances>({ returned: number, wins: listOf(number) })),
    partOf,
  }),
  trace: { lifetime: "hour" },
  keyLifetime: ({ validMs }, version) =>
    validMs === undefined && version < SINCE.boundedPriceRows ? "day" : "hour",
  // A feed must not fill the memory, and each bet has its odds in its own leaf.
  isLeaf: false,
  audited: true,
  houseCause: null,
  ifArchived: "unchanged",
  subjects: ({ gameId }) => [{ gameId }],

  hasTrial: true,
  decide(state, command, trialAt) {
    const { gameId } = command;
    const game = state.games.get(gameId);
    if (game === undefined) return { code: "game_not_found", gameId };
    const fixture = state.fixtures.of(game);
    const refusal = takenOver(fixture, command) ?? refusalOf(state, game, command);
    if (refusal !== undefined) return refusal;
    if (trialAt !== undefined) return 0;
    catchUp(state, fixture);
    const changed = applyPrices(state, command);
    // The same odds may come from a file that was read again, unless their sender says that they still hold.
    if (command.byKey === true && (changed || command.validMs !== undefined))
      confirmOdds(state, gameId, state.at);
    return changed ? 1 : 0;
  },

  answer: gameChanged,

  refusal: ({ games }, { gameId }, code) =>
    code === "prices_changed"
      ? { code, priceVersion: games.get(gameId)?.trading?.priceVersion ?? 0 }
      : undefined,
};

/** Gives a game prices that have passed all tests. @returns whether its odds changed */
export function applyPrices(
  state: BookState,
  {
    gameId,
    actor,
    validMs,
    odds: asked,
    chances,
  }: Pick<SetPrices, "gameId" | "actor" | "validMs" | "odds" | "chances">,
): boolean {
  const { games } = state;
  const game = games.get(gameId) as GameRecord;
  const trading = game.trading as Trading;
  const odds = offeredOdds(state, game, asked);
  const before = game.text.virtual;
  const changed = odds.some((each, position) => each !== before[position]);
  const priceVersion = trading.priceVersion + (changed ? 1 : 0);
  const marks = marksAfter(state, game, actor);
  const askedUntil = validMs === undefined ? NONE : state.at + validMs;
  const validity = validityOf(state, game, askedUntil, marks.byModel === true);
  endGuess(state.fixtures, game);
  state.marketStops.end(gameId, ["sureWin"]);
  // The game opens first, so that the event of the new odds has their caps.
  if (game.status !== "open") {
    reopenGame(
      state,
      games.amend(gameId, (record) => setTrading(record, { ...validity, ...marks })),
      STOP.clock,
    );
  }
  const isNews = changed || trading.stale === true || (trading.byModel === true && actor !== SYSTEM);
  const priced = games.amend(gameId, (record) => {
    setTrading(record, { priceVersion, ...validity, ...marks });
    setChances(record, chances);
    if (changed) requote(state, record, odds);
    if (changed && trading.confirmedAt !== undefined) setTrading(record, { confirmedAt: NONE });
    if (isNews) record.version++;
  });
  if (isNews) state.events.push(oddsChanged(state, priced));
  // In a book that was raised during a match, a market first follows the half-time score when it gets new prices.
  if (marks.decided !== undefined) followFixture(state, priced);
  // The model's prices get no audit row. The audit log has the model, and they follow from it.
  const isByHand = validMs === undefined && (trading.byModel !== true || actor !== SYSTEM);
  if (changed && isByHand && takePriceAuditRow(state, priced, actor)) {
    state.note("setPrices", {
      actor,
      gameId,
      before: auditOf(before, priceVersion - 1),
      after: auditOf(odds, priceVersion),
    });
  }
  return changed;
}

/** The odds without those of withdrawn and decided outcomes. */
export function offeredOdds(state: BookState, game: GameRecord, odds: readonly number[]): number[] {
  const decided = decidedIn(state, game);
  return odds.map((each, position) =>
    isWithdrawn(game, position) || (decided & (1 << position)) !== 0 ? 0 : each,
  );
}

/** What new prices change on the trading state of a market. A game that never had these fields does not get them. */
function marksAfter(state: BookState, game: GameRecord, actor: UserId): Partial<Trading> {
  const { stale, byModel, decided = 0 } = game.trading as Trading;
  const now = decidedIn(state, game);
  return {
    ...(stale === true && { stale: false }),
    ...(byModel === true && { byModel: actor === SYSTEM, awaitsModel: false }),
    ...(now !== decided && { decided: now }),
  };
}

export function validityFault(validMs: number | undefined): RejectionOf<"invalid_request"> | undefined {
  return validMs === undefined || isIntegerIn(validMs, VALID_MS_MIN, VALID_MS_MAX)
    ? undefined
    : invalid("validMs", `must be ${VALID_MS_MIN} to ${VALID_MS_MAX}`);
}

/** Why the game cannot have these odds, whatever its status. */
export function oddsFault(
  state: BookState,
  game: GameRecord,
  odds: readonly number[],
  validMs?: number,
): Rejection | undefined {
  const { trading, text } = game;
  const { strategy, tick } = text.pricing;
  if (trading === null || strategy !== "quoted") {
    return invalid("odds", `can be set in quoted games only; this one is priced by ${strategy}`);
  }
  if (odds.length !== text.labels.length) {
    return invalid("odds", `must have ${text.labels.length} prices, one for each outcome`);
  }
  const wrong = validityFault(validMs);
  if (wrong !== undefined) return wrong;
  const left = odds.filter((_, position) => !isWithdrawn(game, position));
  if (state.counters.refuseUnsafePricing && isArbitrage(left, trading.places))
    return invalid("odds", ARBITRAGE_MESSAGE);
  return odds.every((each) => isQuotable(each, tick)) ? undefined : { code: "invalid_odds", tick };
}

/** The test for odds that do not come from the book's own model. */
export function quoteFault(
  state: BookState,
  game: GameRecord,
  odds: readonly number[],
): Rejection | undefined {
  const left = offeredOdds(state, game, odds).filter((_, position) => !isWithdrawn(game, position));
  return implausibleFault(state, left, (game.trading as Trading).places);
}

function refusalOf(state: BookState, game: GameRecord, command: SetPrices): Rejection | undefined {
  const wrong =
    oddsFault(state, game, command.odds, command.validMs) ??
    chancesFault(game, command) ??
    (command.actor === SYSTEM ? undefined : quoteFault(state, game, command.odds));
  if (wrong !== undefined) return wrong;
  const { status } = game;
  if (status !== "open" && status !== "suspended") return { code: "wrong_status", gameStatus: status };
  const trading = game.trading as Trading;
  const fixture = state.fixtures.of(game);
  // The tick that raises the version may still be on its way.
  const priceVersion = trading.priceVersion + (isStaleDue(fixture, state.at) ? 1 : 0);
  // The model's prices may be on their way when a trader confirms the odds or ends the model. That raises no version,
  // so they are refused here.
  const isTooLate =
    command.actor === SYSTEM &&
    trading.byModel !== undefined &&
    (!trading.byModel || fixture?.model === undefined);
  return (command.ifPriceVersion ?? priceVersion) === priceVersion && !isTooLate
    ? undefined
    : { code: "prices_changed", priceVersion };
}

function chancesFault({ trading }: GameRecord, { actor, odds, chances }: SetPrices): Rejection | undefined {
  if (chances === undefined) return undefined;
  if (actor !== SYSTEM || trading?.byModel === undefined)
    return invalid("chances", "come from the model only");
  const { returned, wins } = chances;
  return wins.length === odds.length && [returned, ...wins].every((each) => isIntegerIn(each, 0, CERTAIN))
    ? undefined
    : invalid("chances", `must be 0 to ${CERTAIN}, one for each outcome`);
}

function auditOf(odds: readonly number[], priceVersion: number): AuditFacts {
  return { odds: odds.map((each) => (each === 0 ? "-" : each / ODDS_SCALE)).join(" "), priceVersion };
}
