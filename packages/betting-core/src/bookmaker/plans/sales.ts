// The calls that price and sell a bet or a position.

import { stateOf } from "../../all-features/state-of.ts";
import type { Book } from "../../book.ts";
import { offerForAll, type PositionAsked, positionOffer } from "../../features/questions/sell-position.ts";
import { present } from "../../kernel/base/present.ts";
import { type GameId, type MinorUnits, trusted, type UserId } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { type GameRecord, hasPositions } from "../../kernel/games/game-record.ts";
import { explainRefusal } from "../explain-refusal.ts";
import type { Ticket } from "../plain-values.ts";
import type { Context, Plan } from "../plan.ts";
import { movingQuestion } from "../positions.ts";
import type { SoldPosition } from "../question-values.ts";
import { answerNamed, namesQuestion, readText } from "../questions.ts";
import { Refusal } from "../refusal.ts";
import { partNamed, ticketNamed } from "../tickets.ts";
import { TICK } from "../transaction.ts";

import * as read from "../readers.ts";

const SALE = { customer: read.customer, bet: read.id, stakeCents: read.optional(read.cents) };
const QUESTION = { customer: read.customer, question: read.id };
const POSITION = { ...QUESTION, pick: readText, stakeCents: SALE.stakeCents };

export function salePrice(before: Context, order: unknown): Plan<number> {
  if (namesQuestion(order)) return (namesPosition(order) ? positionPrice : priceOfAll)(before, order);
  const { customer, bet: id, stakeCents } = read.argumentOf("salePrice", order, SALE);
  const { isSingle, number, stake } = partNamed(before.book, "salePrice", id, stakeCents);
  return {
    // An older book has no price for a part.
    commands: stake !== undefined && before.book.version < SINCE.partialCashOuts ? [TICK] : [],
    upgradesTo: SINCE.partialCashOuts,
    result({ book, now, clock }) {
      const quote = (isSingle ? book : book.multiples).cashOutPrice(number, customer, now, undefined, stake);
      if ("code" in quote) throw explainRefusal(book, clock, quote);
      return quote.price;
    },
  };
}

export function sell(before: Context, order: unknown): Plan<Ticket | SoldPosition> {
  if (namesQuestion(order)) return (namesPosition(order) ? sellPosition : sellAll)(before, order);
  const readers = { ...SALE, priceCents: read.optional(readPrice), key: read.key };
  const { customer, key, bet: id, stakeCents, priceCents } = read.argumentOf("sell", order, readers);
  const { isSingle, number, stake } = partNamed(before.book, "sell", id, stakeCents);
  const price = trusted<MinorUnits>(priceCents || 1);
  const { bets, games } = stateOf.get(before.book)!;
  // Only such a bet can have the price 0, which the command cannot name.
  const mayBeWorthless = isSingle && number <= bets.count && hasPositions(games.get(bets.game.get(number))!);
  const sale = {
    actor: customer,
    ...present("key", key),
    ...present("stake", stake),
    price,
    accept: mayBeWorthless && !priceCents ? "any" : "better",
  } as const;
  return {
    commands: [
      isSingle
        ? { type: "cashOut", betId: number, ...sale }
        : { type: "cashOutMultiple", multipleId: number, ...sale },
    ],
    result: ({ book, now }) => ticketNamed(book, id, now)!,
  };
}

function positionPrice(before: Context, order: unknown): Plan<number> {
  const asked = positionNamed(before.book, "salePrice", read.argumentOf("salePrice", order, POSITION));
  return {
    commands: [],
    result({ book, now, clock }) {
      const offer = positionOffer(stateOf.get(book)!, asked, now);
      if (!("code" in offer)) return offer.price;
      throw explainRefusal(book, clock, offer, { type: "sellPosition", ...asked, price: trusted(0) });
    },
  };
}

function sellPosition(before: Context, order: unknown): Plan<SoldPosition, "sellPosition"> {
  const given = read.argumentOf("sell", order, { ...POSITION, priceCents: readPrice, key: read.key });
  const asked = positionNamed(before.book, "sell", given);
  return {
    commands: [{ type: "sellPosition", ...asked, ...present("key", given.key), price: given.priceCents }],
    result: (_after, { price }) => ({ priceCents: price }),
  };
}

/**
 * A `pick` that is undefined is a mistake, and must not sell everything. The error for one that is misspelt must name
 * `pick`, or it would advise leaving that field out.
 */
function namesPosition(order: object): boolean {
  const isForAll = (name: string) => name in QUESTION || name === "priceCents" || name === "key";
  return "pick" in order || "stakeCents" in order || !Object.keys(order).every(isForAll);
}

function priceOfAll(before: Context, order: unknown): Plan<number> {
  const given = read.argumentOf("salePrice", order, QUESTION);
  const asked = {
    actor: given.customer,
    gameId: idOf(gameWithPositions(before.book, "salePrice", given.question)),
  };
  return {
    commands: [],
    result({ book, now, clock }) {
      const offer = offerForAll(stateOf.get(book)!, asked, now);
      if (!("code" in offer)) return offer.price;
      throw explainRefusal(book, clock, offer, { type: "sellAllPositions", ...asked, price: trusted(0) });
    },
  };
}

function sellAll({ book }: Context, order: unknown): Plan<SoldPosition, "sellAllPositions"> {
  const given = read.argumentOf("sell", order, { ...QUESTION, priceCents: readPrice, key: read.key });
  const asked = { actor: given.customer, gameId: idOf(gameWithPositions(book, "sell", given.question)) };
  return {
    commands: [{ type: "sellAllPositions", ...asked, ...present("key", given.key), price: given.priceCents }],
    result: (_after, { price }) => ({ priceCents: price }),
  };
}

function positionNamed(
  book: Book,
  method: string,
  given: { customer: UserId; question: string; pick: string; stakeCents: MinorUnits | undefined },
): PositionAsked {
  const game = gameWithPositions(book, method, given.question);
  const named = { gameId: idOf(game), outcome: answerNamed(game, given.pick) };
  return { actor: given.customer, ...named, ...present("stake", given.stakeCents) };
}

function gameWithPositions(book: Book, method: string, question: string): GameRecord {
  const game = movingQuestion(book, method, question);
  if (hasPositions(game)) return game;
  throw new Refusal(
    { code: "no_cash_out" },
    "This question has no positions, because ask has not opened it in a book of version 9. Sell its bets one by one, with sell({ customer, bet }).",
  );
}

function idOf({ text }: GameRecord): GameId {
  return trusted(text.id);
}

/** A position may be worth more than any one stake. */
function readPrice(value: unknown, name: string): MinorUnits {
  return read.cents(value, name, 0, Number.MAX_SAFE_INTEGER);
}
