// Tests whether the book offers a slip, and at which odds. Each test runs over all legs before the next. Nothing changes.

import type { BookState } from "../../all-features/book-state.ts";
import { isAccepted } from "../../kernel/base/codes.ts";
import type { SlipLeg } from "../../kernel/base/refusal-details.ts";
import type { Rejection, RejectionCode } from "../../kernel/base/rejections.ts";
import {
  type GameId,
  type Odds,
  ODDS_MAX,
  ODDS_SCALE,
  outcomePosition,
  trusted,
} from "../../kernel/base/units.ts";
import type { AcceptPolicy } from "../../kernel/base/values.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { pricesOf } from "../../kernel/games/market-prices.ts";
import { statusAt } from "../../kernel/games/stops.ts";
import { notVerified } from "../customers/not-verified.ts";
import { type Leg, openPick } from "../due/lines.ts";
import { delayOf } from "../fixtures/deciding-matches.ts";
import { atKeptOdds, keepsPrices } from "../fixtures/kept-prices.ts";
import { hasStopped, type Waiting } from "../in-play/waiting-table.ts";
import { excluded } from "../limits/breaks.ts";
import { type LegGames, whyNotCombinable } from "./combinable.ts";
import { subjectOf } from "./dependence.ts";
import type { BuilderPrice, Slip } from "./slip.ts";

/** A slip with the prices that a node made for its builders. */
export interface PricedSlip extends Slip {
  readonly builders?: readonly BuilderPrice[];
}

/** A slip with the odds that the customer has seen. */
export interface AskedSlip extends PricedSlip {
  readonly legs: readonly SlipLeg[];
  readonly accept: AcceptPolicy;
}

/** A builder's odds move in steps of 0.01. */
const BUILDER_TICK = 100;

/** A slip as the book sees it at one moment. Each test assumes that the earlier ones have passed. */
export class Offer {
  readonly #state: BookState;
  readonly #slip: PricedSlip;
  readonly #at: number;
  /** A leg has undefined here if one of its games is unknown or archived. */
  readonly #games: readonly (LegGames | undefined)[];

  /** @param keptOdds for a slip that has waited, what `oddsToKeep` gave at its arrival */
  constructor(state: BookState, slip: PricedSlip, at: number, keptOdds: readonly number[] = []) {
    this.#state = state;
    this.#slip = slip;
    this.#at = at;
    this.#games = slip.legs.map((leg, number) => {
      const [games, odds = 0] = [gamesOf(state, leg), keptOdds[number]];
      if (games === undefined || odds === 0 || !keepsPrices(state, games.picks[0]!)) return games;
      return { ...games, picks: [atKeptOdds(games.picks[0]!, outcomePosition(leg.picks[0]!.outcome), odds)] };
    });
  }

  /** Runs the tests that need no odds from the customer. The last of them gives `outcome_not_offered`. */
  refusal(account: number): Rejection | undefined {
    return (
      this.#first((leg) => this.#notFound(leg)) ??
      this.#first((leg) => this.#unknownOutcome(leg)) ??
      this.#first((leg) => this.#notCombinable(leg)) ??
      this.stop() ??
      excluded(this.#state, account, this.#at) ??
      notVerified(this.#state, account) ??
      this.notOffered()
    );
  }

  /** @param waited a request that has waited; a game that stopped meanwhile counts as closed */
  stop(waited?: Waiting): Rejection | undefined {
    return this.#first((leg) => {
      // An archived game has a result, and `apply` reads no file to tell which.
      if (this.#games[leg] === undefined) return { code: "betting_closed", gameStatus: "closed", leg };
      const stopped = this.#allOf(leg).find(
        (game) =>
          statusAt(this.#state, game, this.#at) !== "open" ||
          (waited !== undefined && hasStopped(this.#state, game, waited)),
      );
      return stopped && { code: "betting_closed", gameStatus: statusAt(this.#state, stopped, this.#at), leg };
    });
  }

  notOffered(): Rejection | undefined {
    return this.#first((leg) => {
      const { picks } = this.#slip.legs[leg]!;
      const outcomeOf = (number: number): string => (picks[number] ?? picks[0]!).outcome;
      const missing = this.#allOf(leg).findIndex((game, number) => oddsIn(game, outcomeOf(number)) === 0);
      if (missing < 0 && (this.#isStale(leg) || this.#oddsOf(leg) > 0)) return undefined;
      return { code: "outcome_not_offered", outcome: outcomeOf(missing), leg };
    });
  }

  invalidOdds({ legs }: AskedSlip): Rejection | undefined {
    return this.#first((leg) => {
      const { odds, place } = legs[leg]!;
      const games = this.#games[leg]!;
      const offTick = (asked: number, tick: number): Rejection | undefined =>
        asked % tick !== 0 || asked < ODDS_SCALE + tick ? { code: "invalid_odds", tick, leg } : undefined;
      return (
        offTick(odds, games.picks.length > 1 ? BUILDER_TICK : tickOf(games.picks[0]!)) ??
        (place && offTick(place.odds, tickOf(games.place!)))
      );
    });
  }

  changedOdds({ legs, accept }: AskedSlip): Rejection | undefined {
    const takes = (asked: number, current: number): boolean =>
      current > 0 && isAccepted(accept, asked, current);
    return this.#first((leg) => {
      const { odds, place } = legs[leg]!;
      const isTaken =
        takes(odds, this.#oddsOf(leg)) && (place === undefined || takes(place.odds, this.#placeOdds(leg)));
      return isTaken ? undefined : this.#oddsChanged(leg);
    });
  }

  /** Returns the legs with their current odds, which are null where there are none. */
  get legs(): SlipLeg<Odds | null>[] {
    const shown = (odds: number): Odds | null => (odds === 0 ? null : trusted<Odds>(odds));
    return this.#slip.legs.map(({ picks, place }, leg) => ({
      picks,
      odds: shown(this.#oddsOf(leg)),
      ...(place && { place: { gameId: place.gameId, odds: shown(this.#placeOdds(leg)) } }),
    }));
  }

  /** Returns the parts of the multiple at the current odds. */
  get parts(): Leg[][] {
    const { legs } = this.#slip;
    const wins = legs.map(({ picks }, leg) => ({
      odds: this.#oddsOf(leg),
      picks: picks.map(({ gameId, outcome }) => openPick(gameId, outcomePosition(outcome))),
    }));
    if (legs[0]!.place === undefined) return [wins];
    const places = legs.map(({ picks, place }, leg) => ({
      odds: this.#placeOdds(leg),
      picks: [openPick(place!.gameId, outcomePosition(picks[0]!.outcome))],
    }));
    return [wins, places];
  }

  /** The multiple waits for the longest delay of a leg in play. */
  get delayMs(): number {
    return Math.max(...this.#games.map((games) => delayOf(this.#state, games!.picks[0]!, this.#at)));
  }

  /** The odds of each leg that the model has priced for the slip's whole wait, and 0 for the others. */
  get oddsToKeep(): number[] {
    const { delayMs } = this;
    return this.#games.map((games, leg) => {
      const game = games!.picks[0]!;
      const isKept = keepsPrices(this.#state, game) && delayOf(this.#state, game, this.#at) === delayMs;
      return isKept ? this.#oddsOf(leg) : 0;
    });
  }

  /** Rebuilds that leg's refusal for a repeat. The code is the first answer's, and the details are current. */
  again(code: RejectionCode, leg: number): Rejection | undefined {
    const { picks } = this.#slip.legs[leg]!;
    const { gameId, outcome } = picks[0]!;
    const first = this.#games[leg]?.picks[0];
    if (code === "game_not_found") return this.#notFound(leg) ?? { code, gameId, leg };
    if (code === "unknown_outcome") return this.#unknownOutcome(leg) ?? { code, outcome, leg };
    if (code === "not_combinable")
      return (
        this.#first((each) => this.#notCombinable(each)) ?? { code, message: "It was refused before.", leg }
      );
    if (code === "outcome_not_offered") return { code, outcome, leg };
    if (code === "odds_changed") return this.#oddsChanged(leg);
    if (code === "invalid_odds")
      return { code, tick: first && picks.length === 1 ? tickOf(first) : BUILDER_TICK, leg };
    if (code !== "betting_closed") return undefined;
    const statuses =
      first === undefined
        ? ["closed" as const]
        : this.#allOf(leg).map((game) => statusAt(this.#state, game, this.#at));
    return { code, gameStatus: statuses.find((status) => status !== "open") ?? "open", leg };
  }

  #first(test: (leg: number) => Rejection | undefined): Rejection | undefined {
    for (let leg = 0; leg < this.#games.length; leg++) {
      const refusal = test(leg);
      if (refusal !== undefined) return refusal;
    }
    return undefined;
  }

  #notFound(leg: number): Rejection | undefined {
    if (this.#games[leg] !== undefined) return undefined;
    const gameId = gameIdsOf(this.#slip.legs[leg]!).find((id) => id < 1 || id > this.#state.games.count);
    return gameId === undefined ? undefined : { code: "game_not_found", gameId, leg };
  }

  #unknownOutcome(leg: number): Rejection | undefined {
    const games = this.#games[leg];
    const unknown = this.#slip.legs[leg]!.picks.find(
      ({ outcome }, pick) => games !== undefined && positionIn(games.picks[pick]!, outcome) < 0,
    );
    return unknown && { code: "unknown_outcome", outcome: unknown.outcome, leg };
  }

  #notCombinable(leg: number): Rejection | undefined {
    const games = this.#games[leg];
    const earlier = this.#games.slice(0, leg);
    const message = games && whyNotCombinable(this.#state, games, earlier, this.#at);
    return message === undefined ? undefined : { code: "not_combinable", message, leg };
  }

  #oddsChanged(leg: number): Rejection {
    const { legs } = this;
    const version = this.#games[leg]?.picks[0]!.version ?? 0;
    return { code: "odds_changed", currentOdds: legs[leg]!.odds, version, leg, legs };
  }

  #allOf(leg: number): readonly GameRecord[] {
    const { picks, place } = this.#games[leg]!;
    return place === undefined ? picks : [...picks, place];
  }

  /** Returns 0 if the leg has no odds. */
  #oddsOf(leg: number): number {
    const { picks } = this.#slip.legs[leg]!;
    if (picks.length === 1) return oddsIn(this.#games[leg]?.picks[0], picks[0]!.outcome);
    const odds = this.#isStale(leg) ? 0 : this.#builderPrice(leg)!.odds;
    return odds > ODDS_SCALE && odds <= ODDS_MAX ? odds : 0;
  }

  #placeOdds(leg: number): number {
    return oddsIn(this.#games[leg]?.place, this.#slip.legs[leg]!.picks[0]!.outcome);
  }

  #builderPrice(leg: number): BuilderPrice | undefined {
    return this.#slip.builders?.find((price) => price.leg === leg);
  }

  /** A builder is stale if its price is missing, or was made from other prices than the current ones. */
  #isStale(leg: number): boolean {
    if (this.#slip.legs[leg]!.picks.length === 1) return false;
    const holds = this.#builderPrice(leg)?.versions.every(
      ({ gameId, priceVersion }) => heldGame(this.#state, gameId)?.trading?.priceVersion === priceVersion,
    );
    return holds !== true;
  }
}

/** Returns undefined if a game of the leg is unknown or archived. */
export function gamesOf(state: BookState, leg: Slip["legs"][number]): LegGames | undefined {
  const games = gameIdsOf(leg).map((id) => heldGame(state, id));
  if (!games.every((game) => game !== undefined)) return undefined;
  const place = leg.place === undefined ? undefined : games.pop();
  return { picks: games, place, subject: subjectOf(state, games[0]!) };
}

/** Returns -1 if the game has no such outcome. */
export function positionIn({ staked }: GameRecord, outcome: string): number {
  const position = outcomePosition(outcome);
  return position < staked.length ? position : -1;
}

function gameIdsOf({ picks, place }: Slip["legs"][number]): GameId[] {
  return (place === undefined ? picks : [...picks, place]).map(({ gameId }) => gameId);
}

function heldGame({ games }: BookState, id: number): GameRecord | undefined {
  return games.isArchived(id) ? undefined : games.get(id);
}

function oddsIn(game: GameRecord | undefined, outcome: string): number {
  return game === undefined ? 0 : (pricesOf(game).odds[outcomePosition(outcome)] ?? 0);
}

function tickOf({ text }: GameRecord): number {
  return text.pricing.tick;
}
