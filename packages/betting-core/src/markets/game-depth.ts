// How deep the moving odds of a new game are, unless the admin chooses.
import { type Depth, reserveOfDepth } from "./moving-pricing.ts";

/** The depth "few" is 100 units, so it is 25 of a site's usual stakes. One of them then moves even odds by about 3 %. */
const UNITS_IN_A_STAKE = 4;

/** The unit in which depths are counted, in minor units: a whole unit of the currency, or a part of a site's usual stake. */
export function depthUnitOf(rules: {
  readonly currency: { readonly exponent: number };
  readonly site?: { readonly stake: number };
}): number {
  return rules.site ? Math.ceil(rules.site.stake / UNITS_IN_A_STAKE) : Number(`1e${rules.currency.exponent}`);
}

export interface House {
  /** See `depthUnitOf`. */
  readonly unit: number;
  /** The most that a market may lose by default. */
  readonly defaultLimit: number;
  /** Undefined until it has been read. */
  readonly freeMoney: number | undefined;
  /** The most customers who have bet on one of the last days. */
  readonly activeCustomers: number;
  /** Only in a room: how many guests have joined. */
  readonly guests?: number;
  /** Only in a room: what each guest has won or lost so far. */
  readonly scores?: readonly { readonly result: number }[] | undefined;
}

/** The depth "room" takes the simultaneous bets of so many guests. With more, it grows in proportion. */
const ROOM_GUESTS = 30;
/** What a guest starts with, in whole units. */
const GUEST_MONEY = 100;
/** Winnings deepen a game as much as so many further guests at most, which a room's bankroll covers. */
const WINNERS_MAX = 5_000;

const CUSTOMERS_FROM: readonly (readonly [Depth, number])[] = [
  ["crowd", 300],
  ["room", 20],
];

/** The form never proposes more than the default limit, or than a tenth of the house's free money. */
function boundOf({ defaultLimit, freeMoney = Number.POSITIVE_INFINITY }: House): number {
  return Math.max(1, Math.min(defaultLimit, Math.floor(freeMoney / 10)));
}

export function proposedDepth(house: House, answers: number): Depth {
  if (house.guests !== undefined) return "room";
  const fits = ([depth, customers]: readonly [Depth, number]): boolean =>
    house.freeMoney !== undefined &&
    house.activeCustomers >= customers &&
    reserveOfDepth(depth, answers, house.unit) <= boundOf(house);
  return CUSTOMERS_FROM.find(fits)?.[0] ?? "few";
}

/** The least depth is proposed whatever it costs, so its reserve keeps within the bound. */
export function reserveFor(house: House, depth: Depth, answers: number): number {
  const reserve = reserveOfDepth(depth, answers, house.unit);
  return depth === "few"
    ? Math.min(reserve, boundOf(house))
    : Math.ceil(reserve * Math.max(1, roomSizeOf(house) / ROOM_GUESTS));
}

/** Guests can stake their winnings too, so those count like the money of further guests. */
function roomSizeOf({ guests = 0, scores = [], unit }: House): number {
  const winnings = scores.reduce((sum, { result }) => sum + Math.max(0, result), 0);
  return guests + Math.min(WINNERS_MAX, winnings / (GUEST_MONEY * unit));
}
