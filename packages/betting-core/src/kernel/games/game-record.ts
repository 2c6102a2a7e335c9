// One game as the book holds it.

import type { Hasher } from "../base/hash/hasher.ts";
import { TAG } from "../base/tags.ts";
import type { Category, MarketChances, Pricing } from "../base/values.ts";
import { LARGE, willChange } from "../base/will-change.ts";
import type { GameStatus } from "../views.ts";
import { type GameResult, resultNumber, type Ruling } from "./game-result.ts";
import type { MarketKind } from "./market-kind.ts";

/** This stands for a time that is not set. Real times are never negative. */
export const NONE = -1;

/** The only reason that a settled game can have. */
export const DRAWN_BY_HOUSE = "Drawn by the house";

/** The part of a game that bets do not change. A new time, quoted price or margin replaces it as a whole. */
export interface GameText {
  readonly id: number;
  readonly question: string;
  readonly category: Category;
  readonly labels: readonly string[];
  readonly pricing: Pricing;
  /** Opening stakes by position, as the strategy made them. */
  readonly virtual: readonly number[];
  readonly totalVirtual: number;
  readonly startsAt: number;
  readonly closesAt: number;
  readonly createdAt: number;
  readonly createdIndex: number;
  /** It was opened with the rules of a question: see `CreateGame`. */
  readonly isQuestion?: true;
  /** It is a pool that rounds each payout, and not its dividend. */
  readonly isExactPool?: true;
  /** It is a question whose shares and dead heats are rounded for each position, and not for each bet. */
  readonly paysPositions?: true;
}

/** The part of a game's sums that belongs to sold bets and their hedges. Replaced as a whole, never changed in place. */
export interface CashedOut {
  /** Stakes of sold bets and hedges, by position. */
  readonly staked: readonly number[];
  /** The prices of the sales and the stakes of their hedges. This sum is part of each outcome's liability. */
  readonly promised: number;
}

export interface Withdrawal {
  /** Position of the outcome. */
  readonly outcome: number;
  /** Log index and time of the entry. */
  readonly index: number;
  readonly at: number;
  /** Whether an admin forced the withdrawal although the game could then lose more than its margin. */
  readonly forced: boolean;
  /** Percent taken off the winnings of earlier bets; absent for 0. */
  readonly deduction?: number;
}

/** One result, correction or withdrawal that decided bets of a game. Books store these from version 3 on. */
export interface Ruled {
  /** The log index and time of the entry. */
  readonly index: number;
  readonly at: number;
  /** The result that was replaced, or null if the bets were open until then. */
  readonly before: Ruling | null;
  readonly after: Ruling;
  /** What customers are told about it. */
  readonly reason?: string;
}

/** Says who stopped a game, weakest first. Only the same or a stronger side can open it again. */
export const STOP = { none: 0, clock: 1, fixture: 2, hand: 3 } as const;

/** The extra state of a fixture's market, a quoted game or a game with a market type. It is replaced as a whole. */
export interface Trading {
  /** The id of the game's fixture, or 0 if it has none. */
  readonly fixture: number;
  readonly kind: MarketKind | null;
  /** How many outcomes win. */
  readonly places: number;
  /** The strongest `STOP` since the game was last open. */
  readonly stop: number;
  /** Log index of the last stop: bets that have waited since before it are refused. */
  readonly stoppedIndex: number;
  /** Whether its result comes from the fixture's facts, so that other facts may change it. */
  readonly byFacts: boolean;
  /** The version of the quoted prices, or 0 if the game is not quoted. */
  readonly priceVersion: number;
  /** When its prices run out, or `NONE`. */
  readonly validUntil: number;
  /**
   * The prices are older than a goal or a similar event. Only markets of version 3 have this field and the next three.
   */
  readonly stale?: boolean;
  /** The outcomes that the score has decided, as a set of bits. */
  readonly decided?: number;
  /** The fixture's model prices it. */
  readonly byModel?: boolean;
  /** The model has not priced it since its prices went out of date. */
  readonly awaitsModel?: boolean;
  /** Who set the last price that the audit log has, and when the game's budget of such rows is full again. */
  readonly priceAudit?: { readonly by: string; readonly spentUntil: number };
  /** The chances that came with the model's prices, or null once other prices have replaced those. */
  readonly chances?: MarketChances | null;
  /** What sold multiples have gained above their costs, of those whose last open leg is in this game. */
  readonly multipleGains?: number;
  /** In a market on a tie: what `validUntil` would be without the other legs. */
  readonly askedUntil?: number;
  /** Under the rule `risk`: when a feed's source last confirmed its odds, or `NONE` if they have changed since. */
  readonly confirmedAt?: number;
}

/** The history of a quoted game's odds. Replaced as a whole. */
export interface QuoteHistory {
  /** A flat list of points. Each point is a log index, a time, and the odds of every outcome. */
  readonly points: readonly number[];
  /** The points up to the closing price, once the odds have changed in play. Play soon thins them out of `points`. */
  readonly beforePlay?: readonly number[];
  /** One change in this many becomes a point. */
  readonly stride: number;
  readonly changes: number;
  /** Log index and time of the last change. */
  readonly index: number;
  readonly at: number;
}

/** The odds and cap of each outcome, by position. */
export interface Prices {
  /** Odds are in ten-thousandths, on the tick. An outcome that is not offered has 0. */
  readonly odds: readonly number[];
  /** Caps are computed as if the game were open. Views show 0 if it is not. */
  readonly caps: readonly number[];
}

/**
 * The state of one game: its text, its status and result, and the sums of its bets by outcome.
 *
 * Prices, the risk test and most results need only these sums, so their cost does not grow with the bets. An outcome is
 * named by its position in the arrays.
 *
 * - Only `GamesTable` may change a record (`addBet`, `change`, `amend`), because it updates the digest.
 * - A running snapshot may share the record, so a change may copy it. Use the record that the change returns.
 * - The three arrays of sums change in place. Every other object in it is replaced as a whole.
 * - `totalStaked` is the sum of `staked`. Sold bets stay in the sums with their hedges; void bets leave them.
 * - `generation`, `prices`, `worstCase` and `unhashed` are derived. No snapshot stores them.
 */
export interface GameRecord {
  text: GameText;
  /** The snapshot generation in which this copy was made. A snapshot may still read a record of an older one. */
  readonly generation: number;
  status: GameStatus;
  /** The reason of a suspension, if one was given, or `DRAWN_BY_HOUSE`. */
  reason: string | null;
  version: number;
  /** The result is null until the game is settled or voided. */
  result: GameResult | null;
  closedAt: number;
  settledAt: number;
  staked: number[];
  /** Each outcome has the sum of its agreed payouts after deductions. In a pool it has the sum of its stakes. */
  liabilities: number[];
  /** How many bets each outcome has. */
  betCounts: number[];
  totalStaked: number;
  /** The part of the sums above that was cashed out; null if none was. */
  cashedOut: CashedOut | null;
  /** Outcomes that cannot win any more, oldest withdrawal first. Replaced as a whole. */
  withdrawn: readonly Withdrawal[];
  /**
   * The game's results, corrections and withdrawals, oldest first. A game without bets or multiples has none. The list
   * is replaced as a whole.
   */
  rulings: readonly Ruled[];
  /** The cache of `pricesOf`. Replaced as a whole, because events share its arrays. */
  prices: Prices | null;
  /**
   * The most that the house can lose on the game as it stands. It is part of the exposure until the game has a result.
   */
  worstCase: number;
  lastBet: number;
  /** A bit for each outcome whose hash is missing from the digest since a bet changed it; see games-table.ts. */
  unhashed: number;
  trading: Trading | null;
  quotes: QuoteHistory | null;
}

/** Whether customers hold positions on the game, which sell at the price of its cost function. */
export function hasPositions({ text }: GameRecord): boolean {
  return text.isQuestion === true && text.pricing.strategy === "lmsr";
}

export function placesIn({ trading }: GameRecord): number {
  return trading === null ? 1 : trading.places;
}

/** Whether the score says that the outcome cannot lose any more, or cannot win. */
export function isDecided({ trading }: GameRecord, position: number): boolean {
  return trading !== null && ((trading.decided ?? 0) & (1 << position)) !== 0;
}

export function isAllDecided({ trading, staked }: GameRecord): boolean {
  return trading?.decided === -1 >>> (32 - staked.length);
}

/** Changes some fields of the trading state, if the game has one. */
export function setTrading(game: GameRecord, fields: Partial<Trading>): void {
  if (game.trading !== null) game.trading = { ...game.trading, ...fields };
}

/** Stores the chances behind the game's odds, or forgets them. A game that never had any keeps its bytes. */
export function setChances(game: GameRecord, chances: MarketChances | undefined): void {
  if (chances !== undefined)
    setTrading(game, { chances: { returned: chances.returned, wins: [...chances.wins] } });
  else if (game.trading?.chances) setTrading(game, { chances: null });
}

/** What sales have paid above their stakes, as long as the game has no result. Its single sales count as one sum. */
export function unsettledGainOf({ result, cashedOut, trading }: GameRecord): number {
  if (result !== null) return 0;
  const ofSingles =
    cashedOut === null ? 0 : cashedOut.staked.reduce((rest, stake) => rest - stake, cashedOut.promised);
  return Math.max(0, ofSingles) + (trading?.multipleGains ?? 0);
}

/** Adds a bet to the sums of a game, or with a sign of -1 takes it out. */
export function countBet(
  game: GameRecord,
  position: number,
  stake: number,
  promise: number,
  sign: 1 | -1,
): void {
  game.staked[position] = (game.staked[position] as number) + sign * stake;
  game.liabilities[position] = (game.liabilities[position] as number) + sign * promise;
  game.betCounts[position] = (game.betCounts[position] as number) + sign;
  game.totalStaked += sign * stake;
  game.prices = null;
}

export const GAME_STATUSES = [
  "open",
  "suspended",
  "closed",
  "settled",
  "voided",
] as const satisfies readonly GameStatus[];

export function statusCode(status: GameStatus): number {
  return GAME_STATUSES.indexOf(status);
}

const NO_RULINGS: readonly Ruled[] = [];

/** An open game without bets. */
export function emptyGame(text: GameText, generation: number): GameRecord {
  const zeros = (): number[] => text.labels.map(() => 0);
  const game: GameRecord = {
    text,
    generation,
    status: "open",
    reason: null,
    version: 1,
    result: null,
    closedAt: NONE,
    settledAt: NONE,
    staked: zeros(),
    liabilities: zeros(),
    betCounts: zeros(),
    totalStaked: 0,
    cashedOut: null,
    withdrawn: [],
    rulings: NO_RULINGS,
    prices: null,
    worstCase: 0,
    lastBet: 0,
    unhashed: 0,
    trading: null,
    quotes: null,
  };
  return willChange(game, { ...game, closedAt: LARGE, settledAt: LARGE });
}

export function copyGame(game: GameRecord, generation: number): GameRecord {
  return {
    ...game,
    generation,
    prices: null,
    staked: game.staked.slice(),
    liabilities: game.liabilities.slice(),
    betCounts: game.betCounts.slice(),
  };
}

/** Hashes a game's status and result. Odds, caps and virtual stakes follow from other fields, and are left out. */
export function hashGame(hasher: Hasher, game: GameRecord): Hasher {
  const { values } = hasher;
  values[0] = game.text.id;
  values[1] = game.version;
  values[2] = statusCode(game.status);
  values[3] = resultNumber(game.result);
  values[4] = game.closedAt;
  values[5] = game.settledAt;
  return hasher.numbers(TAG.game, 6);
}

export function hashReason(hasher: Hasher, { text, reason }: GameRecord): Hasher {
  return hasher
    .start(TAG.gameReason)
    .word(text.id)
    .text(reason ?? "")
    .finish();
}

export function hashCashedOut(hasher: Hasher, { text, cashedOut }: GameRecord): Hasher {
  hasher
    .start(TAG.gameCashedOut)
    .word(text.id)
    .integer(cashedOut?.promised ?? 0);
  for (const stakes of cashedOut?.staked ?? []) hasher.integer(stakes);
  return hasher.finish();
}

export function hashWithdrawn(hasher: Hasher, { text, withdrawn }: GameRecord): Hasher {
  hasher.start(TAG.gameWithdrawn).word(text.id);
  for (const { outcome, index, at, forced, deduction } of withdrawn) {
    hasher
      .word(outcome)
      .integer(index)
      .integer(at)
      .word(forced ? 1 : 0);
    if (deduction !== undefined) hasher.word(deduction);
  }
  return hasher.finish();
}

export function hashRulings(hasher: Hasher, { text, rulings }: GameRecord): Hasher {
  hasher.start(TAG.gameRulings).word(text.id);
  for (const { index, at, before, after, reason = "" } of rulings)
    hasher.integer(index).integer(at).integer(resultNumber(before)).integer(resultNumber(after)).text(reason);
  return hasher.finish();
}

/** Hashes the trading state. Of the odds history it takes only the length, so that a new price costs O(outcomes). */
export function hashTrading(hasher: Hasher, { text, quotes }: GameRecord, trading: Trading): Hasher {
  const { fixture, kind, places, stop, stoppedIndex, byFacts, priceVersion, validUntil } = trading;
  hasher.start(TAG.gameTrading).word(text.id).word(fixture).word(places).word(stop).integer(stoppedIndex);
  hasher
    .word(byFacts ? 1 : 0)
    .integer(priceVersion)
    .integer(validUntil);
  if (kind !== null)
    hasher
      .text(kind.type)
      .word(kind.line ?? 0)
      .text(kind.period ?? "");
  if (trading.priceAudit !== undefined)
    hasher.text(trading.priceAudit.by).integer(trading.priceAudit.spentUntil);
  if (quotes !== null) hasher.word(quotes.points.length).integer(quotes.changes).integer(quotes.index);
  if (quotes?.beforePlay !== undefined) hasher.word(quotes.beforePlay.length);
  const { stale = false, byModel = false, awaitsModel = false, decided = 0 } = trading;
  const flags = Number(stale) | (Number(byModel) << 1) | (Number(awaitsModel) << 2);
  // These count only when set, so that other games keep their old digests.
  if (flags !== 0 || decided !== 0) hasher.word(flags).word(decided);
  if (trading.chances) {
    hasher.word(trading.chances.returned);
    for (const chance of trading.chances.wins) hasher.word(chance);
  }
  if (trading.multipleGains) hasher.integer(trading.multipleGains);
  if (trading.askedUntil !== undefined) hasher.text("askedUntil").integer(trading.askedUntil);
  if (trading.confirmedAt !== undefined) hasher.text("confirmedAt").integer(trading.confirmedAt);
  return hasher.finish();
}

export function hashOutcome(hasher: Hasher, game: GameRecord, position: number): Hasher {
  const { values } = hasher;
  values[0] = game.text.id;
  values[1] = position;
  values[2] = game.staked[position] as number;
  values[3] = game.liabilities[position] as number;
  values[4] = game.betCounts[position] as number;
  return hasher.numbers(TAG.outcome, 5);
}

export function hashGameText(hasher: Hasher, text: GameText): Hasher {
  const { pricing } = text;
  hasher.start(TAG.gameText).word(text.id).text(text.question).text(text.category).word(text.labels.length);
  for (const label of text.labels) hasher.text(label);
  hasher
    .text(pricing.strategy)
    .integer(pricing.virtualStake)
    .word(pricing.commissionBp)
    .integer(pricing.margin)
    .word(pricing.tick);
  for (const chance of pricing.prior ?? []) hasher.word(chance);
  for (const odds of pricing.odds ?? []) hasher.word(odds);
  if (pricing.pushBp !== undefined) hasher.word(pricing.pushBp);
  if (pricing.stakeMin !== undefined) hasher.integer(pricing.stakeMin);
  if (pricing.marginMax !== undefined) hasher.text("marginMax").integer(pricing.marginMax);
  if (text.isQuestion) hasher.text("isQuestion");
  if (text.isExactPool) hasher.text("isExactPool");
  if (text.paysPositions) hasher.text("paysPositions");
  return hasher
    .integer(text.startsAt)
    .integer(text.closesAt)
    .integer(text.createdAt)
    .integer(text.createdIndex)
    .finish();
}
