// How deep the moving odds of a new game are, unless the admin chooses.
import { type Depth, reserveOfDepth } from "./moving-pricing.ts";

export interface House {
  /** How many minor units make a whole one. */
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
