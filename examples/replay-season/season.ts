// A season as a log of commands. The bettors choose outcomes by their opening chances.
import {
  amount,
  type Book,
  type Command,
  createBook,
  DEFAULT_PRICING,
  type Entry,
  gameId,
  logIndex,
  minorUnits,
  odds,
  type Pricing,
  unixMillis,
  userId,
} from "quorumbook/betting-core";
import type { Match } from "../season/matches.ts";

const BETTORS = 200;
const BETS_PER_MATCH = 60;
const ADMIN = userId("admin");

/** A command and the log entry that carries it. */
export type Logged = readonly [Command, Entry];

/**
 * The log of a season: every match is opened, bet on, closed and settled. The same in every run.
 *
 * @param terms the games' pricing, except the prior
 */
export function seasonLog(matches: readonly Match[], terms: Partial<Pricing>): Logged[] {
  const log: Logged[] = [];
  let seed = 1;
  // A linear congruential generator is good enough here, and gives the same numbers everywhere.
  const chance = (): number => {
    seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) >>> 0;
    return seed / 2 ** 32;
  };
  const add = (at: number, command: Command): void => {
    log.push([command, { index: logIndex(log.length + 1), at: unixMillis(at) }]);
  };
  for (const [number, { date, home, away, prior, winner }] of matches.entries()) {
    const at = Date.parse(`${date}T15:00:00Z`);
    const game = gameId(number + 1);
    const pricing = {
      ...DEFAULT_PRICING,
      virtualStake: amount(100_000),
      margin: minorUnits(50_000),
      ...terms,
    };
    add(at - 86_400_000, {
      type: "createGame",
      actor: ADMIN,
      question: `${home} v ${away}`,
      category: "real",
      outcomes: ["Home", "Draw", "Away"],
      pricing: { ...pricing, prior },
    });
    for (let bet = 0; bet < BETS_PER_MATCH; bet++) {
      const [home, draw] = prior;
      const belief = chance() * 10_000;
      const outcome = belief < home ? "opt1" : belief < home + draw ? "opt2" : "opt3";
      add(at - 3_600_000 + bet, {
        type: "placeBet",
        actor: userId(`bettor-${Math.floor(chance() * BETTORS)}`),
        gameId: game,
        outcome,
        stake: amount(100 + Math.floor(chance() * 2_000)),
        odds: odds(10_100),
        accept: "any",
      });
    }
    add(at, { type: "closeGame", actor: ADMIN, gameId: game });
    add(at + 7_200_000, { type: "settleGame", actor: ADMIN, gameId: game, winner });
  }
  return log;
}

export interface SeasonResult {
  readonly bets: number;
  readonly refused: number;
  readonly staked: number;
  /** The house's result over the season. */
  readonly house: number;
  /** The house's worst result on one game. */
  readonly worstGame: number;
}

export function newBook(): Book {
  // A log is replayed by the rules that it was written for, so the version is a number.
  return createBook({
    openingBankroll: minorUnits(1_000_000_000),
    welcomeBalance: minorUnits(1_000_000),
    version: 9,
  });
}

/** Applies a log. @param after called after each entry; may return another book to continue with */
export async function replay(
  log: readonly Logged[],
  after: (book: Book, number: number) => Promise<Book> | Book = (book) => book,
): Promise<{ readonly book: Book; readonly result: SeasonResult }> {
  let book = newBook();
  let [bets, refused, staked, house, worstGame] = [0, 0, 0, 0, 0];
  for (const [number, [command, entry]] of log.entries()) {
    const { outcome } = book.apply(command, entry);
    if (outcome.status !== "accepted") refused++;
    else if (outcome.type === "placeBet") {
      bets++;
      staked += outcome.bet.stake;
    } else if (outcome.type === "settleGame") {
      house += outcome.bookResult;
      worstGame = Math.min(worstGame, outcome.bookResult);
    }
    book = await after(book, number);
  }
  return { book, result: { bets, refused, staked, house, worstGame } };
}
