// The calls of customers: payments and bets.

import type { Book } from "../../book.ts";
import { isRecord, wrong } from "../../kernel/base/arguments.ts";
import { present } from "../../kernel/base/present.ts";
import { type Odds, ODDS_MAX, ODDS_SCALE, trusted } from "../../kernel/base/units.ts";
import type { PlaceBet } from "../../kernel/bets/numbered-bet.ts";
import { leastOdds } from "../../markets/least-odds.ts";
import { useOfKey } from "../../queries/use-of-key.ts";
import { customerAccount } from "../events.ts";
import { outcomeNamed } from "../matches.ts";
import type { CustomerAccount, Ticket } from "../plain-values.ts";
import type { Context, Plan } from "../plan.ts";
import { answerNamed, namesQuestion, readText, recordNamed } from "../questions.ts";
import { ticketOf } from "../tickets.ts";

import * as read from "../readers.ts";

export function deposit(_before: Context, order: unknown): Plan<CustomerAccount> {
  return moveMoney("deposit", order);
}

export function withdraw(_before: Context, order: unknown): Plan<CustomerAccount> {
  return moveMoney("withdraw", order);
}

function moveMoney(type: "deposit" | "withdraw", order: unknown): Plan<CustomerAccount> {
  const readers = { customer: read.customer, amountCents: read.cents, key: read.key };
  const { customer, amountCents, key } = read.argumentOf(type, order, readers);
  return {
    commands: [{ type, actor: customer, ...present("key", key), amount: amountCents }],
    result: ({ book, now }) => customerAccount(book, customer, now),
  };
}

const PICK = {
  match: read.id,
  pick: readPick,
  market: read.optional(read.text),
  odds: read.optional(read.decimalOdds),
};
const TERMS = {
  stakeCents: read.cents,
  key: read.key,
  quote: read.optional(readQuote),
  tolerance: read.optional(readTolerance),
};
const ON_MATCH = { customer: read.customer, ...PICK, ...TERMS };
const ON_QUESTION = { customer: read.customer, question: read.id, pick: readText, odds: PICK.odds, ...TERMS };

export function bet(before: Context, order: unknown): Plan<Ticket, "placeBet"> {
  const given = namesQuestion(order)
    ? read.argumentOf("bet", order, ON_QUESTION)
    : read.argumentOf("bet", order, ON_MATCH);
  const { gameId, outcome, isPool } = pickedIn(before.book, given);
  const command: PlaceBet = {
    type: "placeBet",
    actor: given.customer,
    gameId,
    outcome,
    stake: given.stakeCents,
    ...oddsTerms(given, isPool),
    ...present("key", given.key),
  };
  return {
    commands: [command],
    result: ({ book, now }, taken) => ticketOf(book, book.bet(placed(taken).bet.id)!, now),
    // A handler that runs again gets a fresh quote, which its own first bet has moved.
    onKeyConflict({ book, now }) {
      const id = given.quote === undefined ? undefined : useOfKey(book, command)?.betId;
      const first = id === undefined ? undefined : book.bet(id);
      const isRetry = first?.gameId === gameId && first.outcome === outcome && first.stake === command.stake;
      return isRetry ? ticketOf(book, first, now) : undefined;
    },
  };
}

type FieldsOf<Readers> = {
  [Name in keyof Readers]: Readers[Name] extends read.Reader<infer Value> ? Value : never;
};
type BetFields = FieldsOf<typeof ON_MATCH> | FieldsOf<typeof ON_QUESTION>;

function pickedIn(
  book: Book,
  given: BetFields,
): Pick<PlaceBet, "gameId" | "outcome"> & { readonly isPool: boolean } {
  if ("match" in given) {
    const { gameId, outcome } = outcomeNamed(book, given);
    return {
      gameId,
      outcome,
      isPool: given.quote === null && book.game(gameId)!.pricing.strategy === "tote",
    };
  }
  const game = recordNamed(book, given.question);
  const isPool = game.text.pricing.strategy === "tote";
  if (isPool && given.odds !== undefined)
    throw new RangeError("bet: a pool cannot promise odds. Leave odds out.");
  return { gameId: trusted(game.text.id), outcome: answerNamed(game, given.pick), isPool };
}

/** Odds of 2 are on every tick, and `any` ignores them. */
const ANY_ODDS = { odds: trusted<Odds>(2 * ODDS_SCALE), accept: "any" } as const;

/** An order without a quote or a tolerance must keep its command, because stored idempotency keys have a hash of it. */
function oddsTerms(given: BetFields, isPool: boolean): Pick<PlaceBet, "odds" | "accept" | "minOdds"> {
  const { odds, quote, tolerance } = given;
  if (quote === undefined && tolerance === undefined)
    return odds === undefined && "question" in given
      ? ANY_ODDS
      : { odds: odds ?? read.LOWEST_ODDS, accept: "better" };
  if (quote !== undefined && odds !== undefined)
    throw new TypeError("bet: give either quote or odds, not both.");
  const seen = odds === undefined ? quote : odds / ODDS_SCALE;
  if (seen === undefined)
    throw new TypeError("bet: tolerance needs the quote or the odds that the customer saw.");
  if (isPool !== (seen === null))
    throw new RangeError("bet: this quote is for another market. Only a pool's quote has no odds.");
  if (seen === null) return ANY_ODDS;
  const least = tolerance === undefined || tolerance === 0 ? seen : leastOdds(seen, tolerance);
  return { ...ANY_ODDS, minOdds: trusted<Odds>(Math.round(least * ODDS_SCALE)) };
}

export function combine(before: Context, order: unknown): Plan<Ticket, "placeMultiple"> {
  const { customer, key, picks, stakeCents, folds } = read.argumentOf("combine", order, {
    customer: read.customer,
    picks: read.list(read.object(PICK), "a list of { match, pick }"),
    stakeCents: read.cents,
    folds: read.optional(read.list(read.count, "a list, such as [2] for every two of the picks")),
    key: read.key,
  });
  if (picks.length < 2)
    throw new RangeError("combine: picks must have two picks at least. For one, call bet.");
  const legs = picks.map((pick) => ({
    picks: [outcomeNamed(before.book, pick)],
    odds: pick.odds ?? read.LOWEST_ODDS,
  }));
  const slip = { legs, stake: stakeCents, ...present("folds", folds), accept: "better" } as const;
  return {
    commands: [{ type: "placeMultiple", actor: customer, ...present("key", key), ...slip }],
    result: ({ book, now }, taken) => ticketOf(book, book.multiples.get(placed(taken).multipleId)!, now),
  };
}

/** Another node may have put the match in play after the command was built. A waiting bet has no ticket. */
function placed<Outcome extends { readonly status: string }>(outcome: Outcome): Outcome {
  if (outcome.status === "accepted") return outcome;
  throw new Error(
    "The match is in play, so the bet waits for a decision. Do not place it again: see bets(customer).",
  );
}

function readPick(value: unknown, name: string): string {
  if (typeof value === "string") return value;
  throw wrong(name, '"home", "draw", "away", or the name of an outcome', value);
}

/** Returns the quote's decimal odds, which are null in a pool. */
function readQuote(value: unknown, name: string): number | null {
  const odds = isRecord(value) ? value["odds"] : undefined;
  if (odds === null || (typeof odds === "number" && odds >= 1.0001 && odds <= ODDS_MAX / ODDS_SCALE))
    return odds;
  throw wrong(name, value instanceof Promise ? "awaited" : "the object that quote returned", value);
}

function readTolerance(value: unknown, name: string): number {
  if (typeof value === "number" && value >= 0 && value <= 1) return value;
  throw read.mistake(name, "a share of the profit from 0 to 1, such as 0.05", value, "number");
}
