// What there is to bet on: matches that are open for a week, and outrights that are open for a season.
import {
  type Facts,
  type GameId,
  type MarketKind,
  type MarketRequest,
  minorUnits,
  unixMillis,
  userId,
} from "@quorumbook/betting-core";
import { DAY_MS, type Desk } from "./desk.ts";
import type { Dice } from "./dice.ts";

export interface Market {
  readonly gameId: GameId;
  readonly outcomes: number;
}

interface Fixture {
  readonly id: number;
  readonly startsAt: number;
  readonly markets: readonly Market[];
}

const TRADER = userId("trader");
const WEEK_MS = 7 * DAY_MS;
const MATCH_MS = 2 * 3_600_000;
/** One outright ends and one begins in this time, and three are open at once. */
const QUARTER_MS = 90 * DAY_MS;
const OUTRIGHTS = 3;
const OUTRIGHT_SHARE = 0.01;
const TEAMS = Array.from({ length: 20 }, (_, team) => `Athletic Club ${team + 1}`);
const MARGIN = minorUnits(50_000_000);
/** With the number of their outcomes. The first ones get the most bets. */
const MATCH_MARKETS: readonly (readonly [MarketKind, number])[] = [
  [{ type: "1x2" }, 3],
  [{ type: "total", line: 10 }, 2],
  [{ type: "handicap", line: -1 }, 2],
  [{ type: "bothScore" }, 2],
  [{ type: "correctScore" }, 17],
];

export class Programme {
  /** The games of the outrights that have ended, oldest first. */
  readonly pastOutrights: GameId[] = [];
  readonly #desk: Desk;
  readonly #dice: Dice;
  readonly #matchEveryMs: number;
  /** These three are in the order of their starts. */
  readonly #open: Fixture[] = [];
  readonly #playing: Fixture[] = [];
  readonly #outrights: Fixture[] = [];
  #lastMatchAt: number;
  #lastOutrightAt: number;
  #fixtures = 0;

  constructor(desk: Desk, dice: Dice, matchesADay: number) {
    this.#desk = desk;
    this.#dice = dice;
    this.#matchEveryMs = Math.ceil(DAY_MS / matchesADay);
    this.#lastMatchAt = this.#lastOutrightAt = desk.now;
  }

  /** Opens, closes and settles what is due. */
  advance(): void {
    const { now } = this.#desk;
    // The clock also moves with ticks, so bets end a little before the start.
    const hasStarted = ([first]: Fixture[]): boolean => first !== undefined && first.startsAt < now + 60_000;
    while (this.#lastMatchAt < now + WEEK_MS) this.#open.push(this.#openMatch());
    while (hasStarted(this.#open)) this.#playing.push(this.#open.shift() as Fixture);
    while ((this.#playing[0]?.startsAt ?? now) + MATCH_MS < now) {
      const score = [this.#dice.below(4), this.#dice.below(3)] as const;
      this.#record((this.#playing.shift() as Fixture).id, { state: "final", score });
    }
    if (hasStarted(this.#outrights)) {
      const { id, markets } = this.#outrights.shift() as Fixture;
      this.#record(id, { state: "final", order: [[1]] });
      this.pastOutrights.push((markets[0] as Market).gameId);
    }
    while (this.#outrights.length < OUTRIGHTS) this.#outrights.push(this.#openOutright());
    this.#desk.tick();
  }

  /** Matches get more bets as their start comes near. */
  pick(): Market {
    const dice = this.#dice;
    const { markets } = (
      dice.next() < OUTRIGHT_SHARE
        ? this.#outrights[dice.below(OUTRIGHTS)]
        : this.#open[dice.skewed(this.#open.length)]
    ) as Fixture;
    return markets[dice.skewed(markets.length)] as Market;
  }

  movePrices(): void {
    const { gameId, outcomes } = this.pick();
    this.#desk.accept({ type: "setPrices", actor: TRADER, gameId, odds: this.#prices(outcomes) });
  }

  /** Corrects the score of a match that is in the archive, if it finds one. */
  correctOldMatch(): void {
    const { book } = this.#desk;
    const fixtureId = 1 + this.#dice.below(this.#fixtures);
    const score = book.fixture(fixtureId)?.facts?.score;
    if (score === undefined || book.archive.gamesAtRest({ fixtureId }).length === 0) return;
    this.#desk.recall(fixtureId);
    const facts = { state: "final", score: [score[0], score[1] + 1] } as const;
    this.#desk.accept({ type: "recordFacts", actor: TRADER, fixtureId, facts, reason: "A goal was missed" });
  }

  #openMatch(): Fixture {
    const home = this.#dice.below(TEAMS.length - 1);
    return this.#put(TEAMS.slice(home, home + 2), (this.#lastMatchAt += this.#matchEveryMs), MATCH_MARKETS);
  }

  #openOutright(): Fixture {
    return this.#put(TEAMS, (this.#lastOutrightAt += QUARTER_MS), [[{ type: "outright" }, TEAMS.length]]);
  }

  #put(participants: readonly string[], startsAt: number, kinds: typeof MATCH_MARKETS): Fixture {
    const { fixtureId, gameIds } = this.#desk.accept({
      type: "putFixture",
      actor: TRADER,
      ref: `feed:match:${10_000_000 + this.#fixtures++}`,
      competition: `Division ${1 + this.#dice.below(40)}`,
      ...(participants.length > 2 && { name: `Championship ${this.#fixtures}` }),
      participants,
      startsAt: unixMillis(startsAt),
      markets: kinds.map(([kind, outcomes]): MarketRequest => {
        return { ...kind, pricing: { odds: this.#prices(outcomes), margin: MARGIN } };
      }),
    });
    const markets = kinds.map(([, outcomes], at) => ({ gameId: gameIds[at] as GameId, outcomes }));
    return { id: fixtureId, startsAt, markets };
  }

  /** They leave the house 3 to 8 percent. */
  #prices(outcomes: number): number[] {
    return Array.from({ length: outcomes }, () => outcomes * (92 + this.#dice.below(6)) * 100);
  }

  #record(fixtureId: number, facts: Facts): void {
    this.#desk.accept({ type: "recordFacts", actor: TRADER, fixtureId, facts });
  }
}
