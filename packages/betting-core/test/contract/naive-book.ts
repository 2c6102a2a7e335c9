// The book for quoted markets in play, written from the rules alone. It keeps no ledger: a balance is what
// was paid in, plus the result of each bet as it stands now. It expects well-formed commands on things that exist.

import {
  BOOK_VERSION,
  type Command,
  type CommandOf,
  type CustomerTerms,
  type Facts,
  outcomePosition,
  type Verdict,
} from "../../src/index.ts";
import { naiveGrades, naiveShare } from "./naive-grades.ts";
import { max, min, type NaiveBet, NaiveMarket, stands, sum } from "./naive-market.ts";

interface Account {
  paidIn: bigint;
  gift: bigint;
  withdrawable?: bigint;
  terms: CustomerTerms;
}

const ACCEPTED = "accepted";

export class NaiveBook {
  readonly markets: NaiveMarket[] = [];
  readonly accounts = new Map<string, Account>();
  readonly #fixtures: { readonly delayMs: number; facts?: Facts }[] = [];
  /** Credits and their reversals share one series of ids. */
  readonly #credits: ({ readonly user: string; left: number } | undefined)[] = [];
  readonly #gift: bigint;
  #waiting: {
    slip: CommandOf<"placeBet" | "requestCashOut">;
    market: NaiveMarket;
    at: number;
    decideAt: number;
    stops: number;
    reserved: bigint;
  }[] = [];
  #bankroll: bigint;
  #now = 0;
  #bets = 0;

  constructor(bankroll: number, gift: number) {
    this.#bankroll = BigInt(bankroll);
    this.#gift = BigInt(gift);
  }

  balance(user: string): bigint {
    const lost = this.markets.map((market) => market.kept(market.bets.filter((bet) => bet.user === user)));
    return this.accounts.get(user)!.paidIn - sum(lost);
  }

  /**
   * Takes the book's figure, if it locks no more than the gift that is not risked yet. `test/purses` has the laws of how
   * much of that is in the balance.
   */
  withdrawable(user: string, reported: bigint): bigint {
    const risked = this.decided(user).filter(({ bet }) => bet.soldFor === undefined);
    const account = this.accounts.get(user)!;
    const locked = max(0n, account.gift - sum(risked.map(({ bet }) => bet.stake)));
    const spendable = this.balance(user) - this.#held(user);
    account.withdrawable = max(0n, spendable - locked, min(spendable, reported));
    return account.withdrawable;
  }

  /** The user's bets that were won, lost or sold, with what they paid. */
  decided(user: string): { bet: NaiveBet; paid: bigint }[] {
    return this.markets.flatMap((market) =>
      market.bets
        .filter((bet) => bet.user === user && !bet.voided && market.paid(bet) !== undefined)
        .filter((bet) => bet.soldFor !== undefined || market.grades![bet.position] !== "void")
        .map((bet) => ({ bet, paid: market.paid(bet)! })),
    );
  }

  #held(user: string): bigint {
    return sum(
      this.#waiting.map(({ slip }) =>
        slip.actor === user && slip.type === "placeBet" ? BigInt(slip.stake) : 0n,
      ),
    );
  }

  house(): bigint {
    return (
      this.#bankroll +
      sum(this.markets.map((market) => (market.grades === undefined ? -market.margin : market.kept())))
    );
  }

  #free(): bigint {
    return this.house() - this.debts() - sum(this.#waiting.map(({ reserved }) => reserved));
  }

  debts(): bigint {
    return sum([...this.accounts.keys()].map((user) => max(0n, -this.balance(user))));
  }

  /** The code of the refusal, else `accepted` or `waiting`. */
  apply(command: Command, now: number): string {
    this.#now = now;
    if ("gameId" in command) return this.#onMarket(command, this.markets[command.gameId - 1]!);
    if ("betId" in command) {
      const market = this.markets.find(({ bets }) => bets.some(({ id }) => id === command.betId));
      const bet = market?.bets.find(({ id }) => id === command.betId);
      if (market === undefined || bet === undefined) return "bet_not_found";
      if (command.type === "voidBet") return this.#voidBet(command, market, bet);
      if (command.type === "voidSale") {
        if (bet.soldFor === undefined) return "no_cash_out";
        return replaceBets(
          market,
          market.bets.with(market.bets.indexOf(bet), market.unsold(bet)),
          command.force,
        );
      }
      return this.#cashOut(command, market, this.#fixtures[market.fixtureId - 1]!.delayMs);
    }
    if (command.type === "recordFacts" || command.type === "changeFixture") {
      const markets = this.markets.filter(({ fixtureId }) => fixtureId === command.fixtureId);
      return command.type === "recordFacts"
        ? this.#record(command, markets)
        : changeFixture(command, markets);
    }
    if (command.type === "voidFixtureBets") {
      const markets = this.markets.filter(({ fixtureId }) => fixtureId === command.fixtureId);
      return this.#voidSpan(command, markets);
    }
    if (command.type === "beginLeadership") return ACCEPTED;
    if (command.type === "putFixture") return this.#putFixture(command);
    return command.type === "expire" ? this.#tick() : this.#onAccount(command);
  }

  #onAccount(command: Command): string {
    const user = "userId" in command ? command.userId : command.actor;
    const account = this.accounts.get(user) ?? { paidIn: this.#gift, gift: this.#gift, terms: {} };
    this.accounts.set(user, account);
    if (command.type === "openAccount") this.#bankroll -= this.#gift;
    if (command.type === "deposit") account.paidIn += BigInt(command.amount);
    if (command.type === "setTerms") account.terms = command;
    if (command.type === "withdraw") {
      if (command.amount > (account.withdrawable ?? 0n)) return "insufficient_balance";
      account.paidIn -= BigInt(command.amount);
    }
    if (command.type === "creditCustomer") {
      if (command.amount > this.#free()) return "house_underfunded";
      account.paidIn += BigInt(command.amount);
      this.#bankroll -= BigInt(command.amount);
      this.#credits.push({ user, left: command.amount });
    }
    if (command.type === "reverseCredit") {
      const credit = this.#credits[command.creditId - 1];
      if (credit?.user !== user || command.amount > credit.left) return "invalid_request";
      if (command.amount > (account.withdrawable ?? 0n)) return "insufficient_balance";
      credit.left -= command.amount;
      account.paidIn -= BigInt(command.amount);
      this.#bankroll += BigInt(command.amount);
      this.#credits.push(undefined);
    }
    if (command.type === "writeOff") {
      const debt = max(0n, -this.balance(user));
      account.paidIn += debt;
      this.#bankroll -= debt;
    }
    return ACCEPTED;
  }

  #putFixture({ markets, delayMs = 0 }: CommandOf<"putFixture">): string {
    const opened = markets.map(
      (kind) => new NaiveMarket(kind, this.#fixtures.length + 1, () => this.#free()),
    );
    if (sum(opened.map(({ margin }) => margin)) > this.#free()) return "house_underfunded";
    this.#fixtures.push({ delayMs });
    this.markets.push(...opened);
    return ACCEPTED;
  }

  #record({ fixtureId, facts: given }: CommandOf<"recordFacts">, markets: readonly NaiveMarket[]): string {
    const fixture = this.#fixtures[fixtureId - 1]!;
    const known = fixture.facts?.halfTime;
    const fits = known !== undefined && known.every((goals, side) => goals <= (given.score?.[side] ?? goals));
    const facts = fits ? { halfTime: known, ...given } : given;
    if (facts.state === "halfTime" && (fixture.facts ?? facts).state !== "halfTime") return "wrong_status";
    fixture.facts = facts;
    for (const market of markets.filter(({ decidedByHand }) => !decidedByHand)) {
      const grades = naiveGrades(market.kind, facts, market.odds.length, BOOK_VERSION);
      if (grades !== undefined) market.settle(grades, false);
      else if (facts.halfTime?.join() !== known?.join()) {
        market.halfTime = facts.halfTime;
        market.outdate();
      }
    }
    return ACCEPTED;
  }

  #onMarket(command: Command, market: NaiveMarket): string {
    if (command.type === "placeBet")
      return this.#place(command, market, this.#fixtures[market.fixtureId - 1]!.delayMs);
    if (command.type === "withdrawOutcome") {
      const race = this.markets.filter(({ fixtureId }) => fixtureId === market.fixtureId);
      return withdrawRunner(command, market, race);
    }
    if (command.type === "voidBets")
      return market.status === "voided" ? "wrong_status" : this.#voidSpan(command, [market]);
    if (!STATUSES_FOR[command.type]?.includes(market.status)) return "wrong_status";
    if (command.type === "setPrices") {
      market.odds = command.odds;
      market.isStale = false;
      if (!market.stoppedByHand && !market.stoppedByFixture) market.open();
    }
    if (command.type === "resumeGame") {
      if (market.isStale && !command.keepPrices) return "prices_out_of_date";
      if (market.isAllDecided) return "wrong_status";
      market.isStale = false;
    }
    if (command.type === "suspendGame") market.stop("suspended", true);
    if (command.type === "closeGame" && market.grades === undefined) market.stop("closed", true);
    if (command.type === "resumeGame") market.open();
    if (command.type === "rescheduleGame" && market.status === "closed") market.reopen();
    if (command.type === "settleGame" || command.type === "resettleGame")
      market.settle(gradesOf(command, market), true);
    if (command.type === "voidGame") {
      market.settle(gradesOf({ push: true }, market), true);
      market.status = "voided";
    }
    return ACCEPTED;
  }

  #place(slip: CommandOf<"placeBet">, market: NaiveMarket, delayMs: number, hasWaited = false): string {
    const account = this.accounts.get(slip.actor)!;
    const position = outcomePosition(slip.outcome);
    const [stake, odds] = [BigInt(slip.stake), BigInt(market.odds[position]!)];
    const { stakeMax = Infinity, shareBp = 10_000 } = account.terms;
    if (market.status !== "open") return "betting_closed";
    if (odds === 0n) return "outcome_not_offered";
    if (!{ exact: odds === BigInt(slip.odds), better: odds >= slip.odds, any: true }[slip.accept])
      return "odds_changed";
    if ((stake * odds) / 10_000n === stake) return "stake_too_small";
    const shared = market.cap(position, hasWaited ? market.marginMax : market.reach);
    if (stake > stakeMax || stake > market.cap(position) || stake > (shared * BigInt(shareBp)) / 10_000n)
      return "stake_above_cap";
    if (stake > this.balance(slip.actor) - (hasWaited ? 0n : this.#held(slip.actor)))
      return "insufficient_balance";
    if (delayMs > 0) return this.#wait(slip, market, delayMs, (stake * odds) / 10_000n - stake);
    market.bets = [
      ...market.bets,
      { id: ++this.#bets, user: slip.actor, position, stake, odds, placedAt: this.#now, deduction: 0n },
    ];
    market.growMargin();

    return ACCEPTED;
  }

  #wait(
    slip: CommandOf<"placeBet" | "requestCashOut">,
    market: NaiveMarket,
    delayMs: number,
    risk: bigint,
  ): string {
    if (this.#waiting.filter((each) => each.slip.actor === slip.actor).length === 20)
      return "too_many_waiting";
    const reserved = min(risk, market.reach - market.margin);
    this.#waiting.push({
      slip,
      market,
      at: this.#now,
      decideAt: this.#now + delayMs,
      stops: market.stops,
      reserved,
    });
    return "waiting";
  }

  #tick(): string {
    for (const due of this.#waiting.filter(({ decideAt }) => decideAt <= this.#now)) {
      const { slip, market, stops } = due;
      this.#waiting = this.#waiting.filter((each) => each !== due);
      if (stops !== market.stops) continue;
      if (slip.type === "placeBet") this.#place(slip, market, 0, true);
      else this.#cashOut(slip, market, 0);
    }
    return ACCEPTED;
  }

  #cashOut(sale: CommandOf<"cashOut" | "requestCashOut">, market: NaiveMarket, delayMs: number): string {
    const bet = market.bets.find(({ id }) => id === sale.betId)!;
    if (market.paid(bet) !== undefined) return "bet_closed";
    if (market.status !== "open") return "betting_closed";
    const soldFor = market.cashOutPrice(bet);
    if (soldFor === undefined || (delayMs > 0 && sale.type === "cashOut")) return "no_cash_out";
    if (delayMs > 0 && sale.type === "requestCashOut")
      return this.#wait(sale, market, delayMs, market.paid(bet, "won")!);
    market.bets = market.bets.with(market.bets.indexOf(bet), { ...bet, soldFor, soldAt: this.#now });
    market.growMargin();
    return ACCEPTED;
  }

  #voidSpan(
    { from, until, force }: CommandOf<"voidBets" | "voidFixtureBets">,
    markets: readonly NaiveMarket[],
  ): string {
    const end = until ?? Infinity;
    const isLate = (at = -1): boolean => at >= from && at < end;
    const changes = markets.flatMap((market) => {
      const bets = market.bets.map((bet): NaiveBet => {
        if (bet.voided) return bet;
        if (isLate(bet.placedAt)) return { ...market.unsold(bet), voided: true };
        return bet.soldFor !== undefined && isLate(bet.soldAt) ? market.unsold(bet) : bet;
      });
      return bets.some((bet, place) => bet !== market.bets[place]) ? [{ market, bets }] : [];
    });
    if (!force && changes.some(({ market, bets }) => market.exceedsMargin(bets))) return "margin_exceeded";
    for (const { market, bets } of changes) replaceBets(market, bets, true);
    for (const each of this.#waiting)
      if (markets.includes(each.market) && each.at < end && each.decideAt >= from) each.stops = -1;
    return ACCEPTED;
  }

  #voidBet({ odds, force }: CommandOf<"voidBet">, market: NaiveMarket, bet: NaiveBet): string {
    if (bet.voided) return ACCEPTED;
    if (odds !== undefined && market.withdrawn.has(bet.position)) return "outcome_withdrawn";
    if (market.status === "voided" && (bet.soldFor === undefined || odds !== undefined))
      return "wrong_status";
    const bets = market.bets.with(market.bets.indexOf(bet), { ...market.unsold(bet), voided: true });
    if (odds === undefined) return replaceBets(market, bets, force);
    const again = { ...market.unsold(bet), id: this.#bets + 1, odds: BigInt(odds), deduction: 0n };
    const answer = replaceBets(market, [...bets, again], force);
    if (answer === ACCEPTED) this.#bets++;
    return answer;
  }
}

const STATUSES_FOR: Partial<Record<Command["type"], readonly string[]>> = {
  setPrices: ["open", "suspended"],
  suspendGame: ["open", "suspended"],
  resumeGame: ["open", "suspended"],
  closeGame: ["open", "suspended", "closed"],
  rescheduleGame: ["open", "suspended", "closed"],
  voidGame: ["open", "suspended", "closed", "voided"],
  settleGame: ["closed"],
  resettleGame: ["settled", "voided"],
};

function gradesOf(
  { grades, push, winner, winners = [winner ?? ""] }: Verdict,
  market: NaiveMarket,
): readonly string[] {
  if (push) return market.odds.map(() => "void");
  return (
    grades ??
    market.odds.map((_, at) =>
      winners.includes(`opt${at + 1}`) ? naiveShare(market.places, winners.length) : "lost",
    )
  );
}

function changeFixture({ to }: CommandOf<"changeFixture">, markets: readonly NaiveMarket[]): string {
  for (const market of markets) {
    market.stoppedByFixture = to === "suspended";
    if (to === "suspended" && market.status === "open") market.stop(to, false);
    if (to === "open" && market.status === "suspended" && !market.stoppedByHand) market.open();
  }
  return ACCEPTED;
}

function withdrawRunner(
  { outcome, deduction = 0, force }: CommandOf<"withdrawOutcome">,
  named: NaiveMarket,
  race: readonly NaiveMarket[],
): string {
  const position = outcomePosition(outcome);
  if (named.grades !== undefined) return "wrong_status";
  if (named.kind.type !== "outright") return "invalid_request";
  const running = race.filter(({ grades }) => grades === undefined);
  const staying = running.filter((market) => market.running.length > market.places + 1);
  const before = staying.map(({ bets, margin }) => ({ bets, margin }));
  for (const market of staying) {
    const bets = market.bets.map((bet): NaiveBet => {
      if (!stands(bet)) return { ...bet, missed: (bet.missed ?? 0n) + BigInt(deduction) };
      return bet.position === position
        ? { ...bet, voided: true }
        : { ...bet, deduction: min(90n, bet.deduction + BigInt(deduction)) };
    });
    const others = market.running.filter((other) => other !== position);
    if (!force && market.exceedsMargin(bets, others)) {
      for (const [at, each] of staying.entries()) Object.assign(each, before[at]);
      return "margin_exceeded";
    }
    market.bets = bets;
    market.growMargin();
  }
  for (const market of running) {
    if (!staying.includes(market)) {
      market.settle(gradesOf({ push: true }, market), true);
      market.status = "voided";
      continue;
    }
    market.withdrawn.add(position);
    market.odds = market.odds.with(position, 0);
    market.stop(market.status === "closed" ? "closed" : "suspended", true);
    market.outdate();
  }
  return ACCEPTED;
}

function replaceBets(market: NaiveMarket, bets: readonly NaiveBet[], force = false): string {
  if (!force && market.exceedsMargin(bets)) return "margin_exceeded";
  market.bets = bets;
  market.growMargin();
  return ACCEPTED;
}
