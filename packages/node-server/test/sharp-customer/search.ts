// The sharp customer takes what the book offers at every standing of every moment, and notes what each holding sells
// for at every standing that can follow. Then the search works backwards: at each standing the customer sells if the price is above what
// waiting is worth. So each holding gets the exact expectation of its best policy, and no luck is involved.

import { BOOK_VERSION, betId, minorUnits } from "@quorumbook/betting-core";
import { Random } from "../../../betting-core/test/support/random.ts";
import { MatchTable } from "./match-table.ts";
import { type Holding, MOVES, type Sell } from "./moves.ts";
import { KICK_OFF, type Scenario } from "./scenarios.ts";
import {
  nameOf,
  NO_GOAL,
  OVER,
  type TrueScore,
  type Step,
  type ToCome,
  TrueChances,
} from "./true-chances.ts";
import { type Terms, TrueWorth } from "./true-worth.ts";

export interface SearchOptions {
  readonly seed: number;
  readonly version?: number;
  /** The customer plays at standings with this many goals at most. With more goals, they hold what they have. */
  readonly goalsMax: number;
  /** Each match has its markets with a push, and this many others. */
  readonly marketsMax: number;
}

/** A holding, and the best way to play it. Gains are shares of the cost. */
export interface Policy {
  readonly what: string;
  readonly kind: "single" | "multiple" | "builder";
  readonly isInPlay: boolean;
  readonly gainIfHeld: number;
  readonly gain: number;
}

export interface Findings {
  /** The best comes first. */
  readonly policies: readonly Policy[];
  /** The book has taken a request of each of these routes. */
  readonly tried: ReadonlySet<string>;
}

/** One standing at one moment. */
interface Spot {
  readonly name: string;
  readonly standing: TrueScore;
  readonly endings: readonly Step[];
  readonly next: { readonly spot: Spot; readonly chance: number }[];
  /** The tickets that were bought here or on a way here, with their prices here. */
  readonly prices: Map<Ticket, number | undefined>;
}

interface Ticket extends Holding, Terms {
  readonly cost: number;
  readonly what: string;
  readonly boughtAt: Spot;
}

/** Small parts have the most to gain from rounding. */
const PARTS = [2, 3, 7, 3_333].map((stake) => minorUnits(stake));

export function search(scenario: Scenario, options: SearchOptions): Findings {
  return new Search(scenario, options).run();
}

class Search {
  readonly #scenario: Scenario;
  readonly #goalsMax: number;
  readonly #hasParts: boolean;
  readonly #random: Random;
  readonly #table: MatchTable;
  readonly #chances: TrueChances;
  readonly #worth: TrueWorth;
  readonly #tickets: Ticket[] = [];
  readonly #tried = new Set<string>();
  #seen = { bets: 0, multiples: 0 };

  constructor(scenario: Scenario, { seed, version = BOOK_VERSION, goalsMax, marketsMax }: SearchOptions) {
    this.#scenario = scenario;
    this.#goalsMax = goalsMax;
    this.#hasParts = version === BOOK_VERSION;
    this.#random = new Random(seed);
    this.#table = new MatchTable(scenario, seed, this.#random, version, marketsMax);
    this.#chances = new TrueChances(this.#table.main.model);
    this.#worth = new TrueWorth(this.#table);
  }

  run(): Findings {
    const table = this.#table;
    const start = this.#spot("before the match", NO_GOAL, KICK_OFF);
    this.#trySales(start);
    // A bet takes longer in an account with pending money.
    table.openAccounts();
    this.#play(start);
    let [spots, toCome] = [[start], KICK_OFF];
    for (const moment of this.#scenario.moments) {
      spots = this.#after(spots, toCome, moment.name, moment.toCome);
      toCome = moment.toCome;
      table.begin(moment);
      for (const spot of spots) {
        table.report(moment, spot.standing);
        this.#play(spot);
      }
    }
    for (const spot of this.#after(spots, toCome, "after the result", OVER)) {
      table.finish(spot.standing);
      this.#quote(spot);
    }
    const policies = this.#tickets.map((ticket) => this.#policyOf(ticket, start));
    return { policies: policies.toSorted((one, other) => other.gain - one.gain), tried: this.#tried };
  }

  #spot(moment: string, standing: TrueScore, toCome: ToCome): Spot {
    const endings = this.#chances.steps(standing, toCome, OVER);
    return { name: `${moment} at ${nameOf(standing)}`, standing, endings, next: [], prices: new Map() };
  }

  /** Makes the spots of the next moment, and links the earlier ones to them. */
  #after(spots: readonly Spot[], now: ToCome, moment: string, later: ToCome): Spot[] {
    const made = new Map<TrueScore, Spot>();
    for (const from of spots) {
      const [home, away] = from.standing.score;
      for (const { to, chance } of this.#chances.steps(
        from.standing,
        now,
        later,
        this.#goalsMax - home - away,
      )) {
        const spot = made.get(to) ?? this.#spot(moment, to, later);
        made.set(to, spot);
        from.next.push({ spot, chance });
        for (const ticket of from.prices.keys()) spot.prices.set(ticket, undefined);
      }
    }
    return [...made.values()];
  }

  #play(spot: Spot): void {
    this.#quote(spot);
    for (const ticket of this.#buy(spot)) {
      this.#tickets.push(ticket);
      spot.prices.set(ticket, this.#priceOf(ticket));
    }
  }

  #quote({ prices }: Spot): void {
    for (const ticket of prices.keys()) prices.set(ticket, this.#priceOf(ticket));
  }

  #priceOf(ticket: Ticket): number | undefined {
    const prices = SALES.flatMap(([, move]) =>
      move.sells === ticket.route ? (move.quote(this.#table.desk, ticket) ?? []) : [],
    );
    return prices.length === 0 ? undefined : Math.max(...prices);
  }

  #buy(spot: Spot): Ticket[] {
    const table = this.#table;
    const { desk, user } = table;
    const games = table.gamesOf(table.main);
    const shop = {
      desk,
      user,
      games,
      random: this.#random,
      sideGames: table.sides.map((side) => table.gamesOf(side)),
    };
    for (const move of Object.values(MOVES)) if ("buy" in move) move.buy(shop);
    table.decide();
    const tickets = [...this.#newBets(), ...this.#newMultiples()];
    for (const { route } of tickets) this.#tried.add(route);
    return tickets.map((ticket) => Object.assign(ticket, { boughtAt: spot }));
  }

  *#newBets(): Generator<Omit<Ticket, "boughtAt">> {
    const { book } = this.#table.desk;
    for (const last = book.totals().bets; this.#seen.bets < last;) {
      const { id, userId, gameId, outcome, odds, stake, question, label } = book.bet(
        betId(++this.#seen.bets),
      )!;
      const terms = { stake, cost: stake, folds: [1], legs: [{ odds, picks: [{ gameId, outcome }] }] };
      yield {
        route: "POST /api/bets",
        id,
        user: userId,
        what: `${question} ${label} at ${odds / 10_000}`,
        ...terms,
      };
    }
  }

  *#newMultiples(): Generator<Omit<Ticket, "boughtAt">> {
    const { multiples } = this.#table.desk.book;
    for (let view; (view = multiples.get(this.#seen.multiples + 1)) !== undefined; this.#seen.multiples++) {
      const { id, userId, stake, cost, folds, legs } = view;
      const what = legs.map(({ picks }) =>
        picks.map(({ question, label }) => `${question} ${label}`).join(" with "),
      );
      yield {
        route: "POST /api/multiples",
        id,
        user: userId,
        what: what.join(", and "),
        stake,
        cost,
        folds,
        legs,
      };
    }
  }

  /**
   * The search trusts the quotes of whole holdings. So this sells one round at exactly their quotes, and every fourth in
   * parts, which together must not pay more.
   */
  #trySales(spot: Spot): void {
    const { desk } = this.#table;
    for (const ticket of this.#buy(spot)) {
      for (const [route, move] of SALES.filter(([, { sells }]) => sells === ticket.route)) {
        const whole = move.quote(desk, ticket);
        if (whole === undefined) continue;
        let paid = 0;
        for (const stake of [...(this.#hasParts && ticket.id % 4 === 0 ? PARTS : []), undefined]) {
          const price = move.quote(desk, ticket, stake);
          if (price === undefined) continue;
          const answer = move.sell(desk, ticket, price, stake);
          if (answer !== "accepted") throw new Error(`${ticket.what} has a price, but its sale is ${answer}`);
          paid += price;
        }
        if (paid > whole) throw new Error(`${ticket.what} sells for ${whole}, but in parts for ${paid}`);
        this.#tried.add(route);
      }
    }
  }

  #policyOf(ticket: Ticket, start: Spot): Policy {
    const known = new Map<Spot, number>();
    /** What the best policy gets from this spot on, beyond what holding to the end gets. */
    const extraAt = (spot: Spot): number => {
      if (known.has(spot)) return known.get(spot)!;
      const price = spot.prices.get(ticket);
      const ofWaiting = spot.next.reduce((sum, next) => sum + next.chance * extraAt(next.spot), 0);
      const extra = Math.max(
        ofWaiting,
        price === undefined ? 0 : price - this.#worth.of(ticket, spot.endings),
      );
      known.set(spot, extra);
      return extra;
    };
    const { boughtAt, cost, legs, what } = ticket;
    const gainIfHeld = this.#worth.of(ticket, boughtAt.endings) / cost - 1;
    return {
      what: `${what}, bought ${boughtAt.name}`,
      kind: legs[0]!.picks.length > 1 ? "builder" : legs.length > 1 ? "multiple" : "single",
      isInPlay: boughtAt !== start,
      gainIfHeld,
      gain: gainIfHeld + extraAt(boughtAt) / cost,
    };
  }
}

const SALES = Object.entries(MOVES).filter((entry): entry is [string, Sell] => "sells" in entry[1]);
