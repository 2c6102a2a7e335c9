// Every way in which a customer stakes money, or sells a stake.

import { betId, type Command, gameId, unixMillis } from "../../src/index.ts";
import { command, type Desk, market, prices, race } from "../contract/desk.ts";
import { ALICE } from "../fixtures.ts";
import {
  type Choice,
  fundedDesk,
  legOf,
  MARKETS,
  numberedMatch,
  type Order,
  orderOf,
  place,
  preview,
} from "../multiples/multiples-desk.ts";

/** Each way costs this much in all, however many lines it has. */
export const COST = 1_200;
export const DELAY_MS = 3_000;
const RACE = 4;
const [WIN, PLACE] = [10, 11];

/** A request at the prices that the customer sees now. */
export interface Attempt {
  readonly request: Command;
  /** The last game that it depends on. A guard that looks only at the first would miss it. */
  readonly game: number;
}

export interface Way {
  /** The fixture of `Attempt.game`. */
  readonly fixture: number;
  /** Whether that fixture is in play, with a delay. */
  readonly isInPlay?: true;
  /** Places what is to be sold, before any match has begun. */
  readonly prepare?: (desk: Desk) => void;
  readonly attempt: (desk: Desk) => Attempt;
}

const HOME_WINS: Choice[] = [
  [1, 1],
  [4, 1],
  [7, 1],
];

const single: Way = {
  fixture: 3,
  attempt: (desk) => ({ request: command("placeBet", desk.slip(7, 1, COST)), game: 7 }),
};
const accumulator: Way = { fixture: 3, attempt: (desk) => multiple(desk, orderOf(desk, COST, HOME_WINS), 7) };
const saleOfSingle: Way = {
  fixture: 3,
  prepare(desk) {
    desk.place(7, 1, COST);
    shorten(desk);
  },
  attempt(desk) {
    const price = priceIn(desk.book.cashOutPrice(betId(1), ALICE, unixMillis(desk.now)));
    return {
      request: command("requestCashOut", { actor: "alice", betId: 1, price, accept: "exact" }),
      game: 7,
    };
  },
};

export const WAYS = {
  single,
  waitingSingle: { ...single, isInPlay: true },
  accumulator,
  waitingAccumulator: { ...accumulator, isInPlay: true },
  system: {
    fixture: 3,
    attempt: (desk) => multiple(desk, orderOf(desk, COST / 4, HOME_WINS, { folds: [2, 3] }), 7),
  },
  eachWay: {
    fixture: RACE,
    attempt(desk) {
      const leg = { ...legOf(desk, [WIN, 1]), place: { gameId: PLACE, odds: legOf(desk, [PLACE, 1]).odds } };
      return multiple(desk, orderOf(desk, COST / 2, [], { legs: [leg] }), PLACE);
    },
  },
  builder: {
    fixture: 3,
    attempt(desk) {
      const asked = orderOf(desk, COST, [], { legs: [legOf(desk, [7, 1], [8, 1])] });
      return multiple(desk, { ...asked, legs: preview(desk, asked).legs ?? asked.legs }, 8);
    },
  },
  saleOfSingle,
  waitingSale: { ...saleOfSingle, isInPlay: true },
  saleOfMultiple: {
    fixture: 3,
    prepare(desk) {
      place(desk, COST, HOME_WINS);
      shorten(desk);
    },
    attempt(desk) {
      const price = priceIn(desk.book.multiples.cashOutPrice(1, ALICE, desk.now));
      return {
        request: command("cashOutMultiple", { actor: "alice", multipleId: 1, price, accept: "exact" }),
        game: 7,
      };
    },
  },
} as const satisfies Record<string, Way>;

/** Three matches and a race. Only the way's own fixture can go in play. */
export function deskFor({ fixture }: Way): Desk {
  const desk = fundedDesk(0);
  const timesOf = (number: number) =>
    number === fixture ? { inPlay: true, delayMs: DELAY_MS, startsAt: desk.now + 1_000 } : {};
  for (const number of [1, 2, 3]) desk.accept("putFixture", numberedMatch(number, MARKETS, timesOf(number)));
  const markets = [market("outright", [3, 4, 5, 8, 11]), market("outright", [1.6, 2, 2.4, 3.5, 5], 2)];
  desk.accept("putFixture", { ...race(5, markets), ...timesOf(RACE) });
  return desk;
}

/** Starts the way's fixture, with its prices as they are. */
export function kickOff(desk: Desk, { fixture }: Way): void {
  desk.tick(desk.now + 1_000);
  for (const id of desk.book.fixture(fixture)!.gameIds)
    if (desk.book.game(gameId(id))!.status !== "open")
      desk.accept("resumeGame", { gameId: id, keepPrices: true });
}

function multiple(desk: Desk, order: Order, game: number): Attempt {
  const builders = desk.book.multiples.priceBuilders(order as never, desk.now);
  return { request: command("placeMultiple", { ...order, builders }), game };
}

/** After this, a sale of a bet on the home side of match 3 gains. */
function shorten(desk: Desk): void {
  desk.accept("setPrices", { gameId: 7, odds: prices(1.2, 7, 15) });
}

function priceIn(quote: object): number {
  return "price" in quote ? (quote.price as number) : 1;
}
