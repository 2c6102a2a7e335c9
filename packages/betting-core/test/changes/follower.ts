// A program that knows only the list of changes, and the comparison of what it knows with the book.

import { deepEqual, equal, ok } from "node:assert/strict";
import type { Book, Page, PageQuery, UserId } from "../../src/index.ts";
import {
  BEGINNING,
  type Change,
  listChanges,
  type Position,
  unwrittenBets,
} from "../../src/internal/index.ts";
import { factsText } from "../../src/markets/facts.ts";

interface Wager {
  placed: Change["content"];
  payout: number;
  open: number;
  status?: string | undefined;
}

export class Follower {
  position: Position = BEGINNING;
  readonly items: Change[] = [];
  readonly #accounts = new Map<string, { balance: number; openStake: number }>();
  readonly #bets = new Map<number, Wager>();
  readonly #multiples = new Map<number, Wager>();
  readonly #payments = new Map<number, { moved: number; isPaid: boolean }>();
  readonly #games = new Map<number, Change["content"]>();
  readonly #facts = new Map<number, string>();

  follow(book: Book, limit = 1_000): this {
    for (let hasMore = true; hasMore;) {
      const page = listChanges(book, this.position, limit);
      for (const item of page.items) this.#take(item);
      ({ next: this.position, hasMore } = page);
    }
    return this;
  }

  #take(item: Change): void {
    const { type, money, bet, multiple, payment, game, fixture } = item.content;
    ok(item.index >= (this.items.at(-1)?.index ?? 0), "the items are in the order of the log");
    this.items.push(item);
    const { amount = 0, openStakeChange = 0 } = money ?? {};
    if (money !== undefined) {
      const { balance = 0, openStake = 0 } = this.#accounts.get(money.userId) ?? {};
      equal(money.balance, balance + amount, "an item's balance follows from the amounts");
      this.#accounts.set(money.userId, { balance: money.balance, openStake: openStake + openStakeChange });
    }
    const [wagers, id] = bet === undefined ? [this.#multiples, multiple?.id] : [this.#bets, bet.id];
    if (id !== undefined) {
      if (type.endsWith("Placed")) wagers.set(id, { placed: item.content, payout: -amount, open: 0 });
      const wager = wagers.get(id)!;
      wager.payout += amount;
      wager.open += openStakeChange;
      wager.status = bet?.status ?? wager.status;
    }
    if (payment !== undefined) {
      const { moved = 0, isPaid = false } = this.#payments.get(payment.id) ?? {};
      this.#payments.set(payment.id, {
        moved: moved + amount,
        isPaid: type === "withdrawalPaid" || (isPaid && type !== "withdrawalReturned"),
      });
    }
    if (game !== undefined && type !== "outcomeWithdrawn") this.#games.set(game.id, item.content);
    if (fixture?.facts !== undefined) this.#facts.set(fixture.id, factsText(fixture.facts));
  }

  /** Compares all that it knows with the book, unless a settlement is still being written. @returns whether it has compared */
  compareWith(book: Book): boolean {
    if (unwrittenBets(book) > 0) return false;
    const users = [...book.userIds()];
    const accountOf = (user: UserId) =>
      (({ balance, openStake }) => ({ balance, openStake }))(book.account(user)!);
    deepEqual(
      this.#accounts,
      new Map(users.map((user) => [user, accountOf(user)])),
      "balances and open stakes",
    );
    this.#compareBets(book);
    this.#compareMultiples(book, users);
    this.#comparePayments(book);
    this.#compareResults(book);
    return true;
  }

  #compareBets(book: Book): void {
    const bets = all((query) => book.bets(query));
    equal(this.#bets.size, bets.length, "the number of bets");
    for (const { id, userId, gameId, outcome, stake, odds, status, payout, cashOuts = [] } of bets) {
      const { placed, ...known } = this.#bets.get(id)!;
      const terms = placed.bet!;
      deepEqual(
        [
          placed.money!.userId,
          terms.gameId,
          terms.outcome,
          terms.stake,
          terms.odds,
          known.status,
          known.payout,
          known.open > 0,
        ],
        [userId, gameId, outcome, stake, odds, status, payout ?? sumOf(cashOuts), status === "open"],
        `bet ${id}`,
      );
    }
  }

  #compareMultiples(book: Book, users: readonly UserId[]): void {
    const multiples = users.flatMap((userId) => all((query) => book.multiples.list({ userId, ...query })));
    equal(this.#multiples.size, multiples.length, "the number of multiples");
    for (const { id, userId, cost, stake, folds, legs, status, payout, cashOuts = [] } of multiples) {
      const { placed, ...known } = this.#multiples.get(id)!;
      const { legs: told = [], places, ...terms } = placed.multiple!;
      deepEqual(
        [
          placed.money!.userId,
          -placed.money!.amount,
          terms,
          known.payout,
          known.open > 0,
          told,
          places?.map(({ odds }) => odds),
        ],
        [
          userId,
          cost,
          { id, stake, folds },
          payout ?? sumOf(cashOuts),
          status === "open",
          legs.map(({ picks, odds }) => ({
            picks: picks.map(({ gameId, outcome }) => ({ gameId, outcome })),
            odds,
          })),
          legs[0]!.place && legs.map(({ place }) => place!.odds),
        ],
        `multiple ${id}`,
      );
    }
  }

  #comparePayments(book: Book): void {
    for (const { id, kind, state, amount } of all((query) => book.payments(query))) {
      const hasMoved = state === "confirmed" || (kind === "withdrawal" && state === "requested");
      const moved = !hasMoved ? 0 : kind === "deposit" ? amount : 0 - amount;
      const isPaid = kind === "withdrawal" && state === "confirmed";
      deepEqual(this.#payments.get(id) ?? { moved: 0, isPaid: false }, { moved, isPaid }, `payment ${id}`);
    }
  }

  /** The markets of a fixture follow from its facts. */
  #compareResults(book: Book): void {
    for (const game of all((query) => book.games({ standalone: true, ...query }))) {
      const { type, game: told } = this.#games.get(game.id)!;
      const status =
        game.status === "settled"
          ? ["gameSettled", "gameCorrected"]
          : [game.status === "voided" ? "gameVoided" : "gameOpened"];
      ok(status.includes(type), `game ${game.id} is ${game.status} after ${type}`);
      if (game.status !== "settled") continue;
      if (told!.grades !== undefined) deepEqual(told!.grades, game.grades, `the grades of game ${game.id}`);
      else
        deepEqual(
          [told!.winner, told!.winners, told!.push],
          [game.winner ?? undefined, game.winners, game.push],
          `the result of game ${game.id}`,
        );
    }
    for (let id = 1, fixture; (fixture = book.fixture(id)) !== undefined; id++) {
      const { facts } = fixture;
      if (facts && facts.state !== "postponed")
        equal(this.#facts.get(id), factsText(facts), `the result of fixture ${id}`);
    }
  }
}

function sumOf(cashOuts: readonly { readonly price: number }[]): number {
  return cashOuts.reduce((sum, { price }) => sum + price, 0);
}

function all<Item>(list: (query: PageQuery) => Page<Item>): Item[] {
  const items: Item[] = [];
  for (let page = list({ limit: 200 }); ; page = list({ limit: 200, cursor: page.nextCursor })) {
    items.push(...page.items);
    if (page.nextCursor === null) return items;
  }
}
