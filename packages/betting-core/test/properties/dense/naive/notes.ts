// The records and the facts, noted from the commands and their answers. The book is asked only for what it has offered:
// the terms of markets, the odds that a multiple got, and the prices at a cash-out.

import type { BetView, BookEvent, Command, CommandOf, GameId } from "../../../../src/index.ts";
import { naiveWorth } from "../../../multiples/naive-multiples.ts";
import { LISTED, type Logged, type Stage } from "../stage.ts";
import {
  covers,
  deductionOf,
  dueOfMultiple,
  dueOfSingle,
  gradeOfLeg,
  isCancelled,
  isVoided,
  type Leg,
  type Market,
  type Moment,
  type Multiple,
  type Pick,
  type Single,
  type Span,
  type Term,
} from "./due.ts";

interface Match {
  readonly markets: readonly Market[];
  readonly onTie: readonly Market[];
  readonly isInPlay: boolean;
  /** When the book learned that it had begun. */
  knownAt: number;
  resultAt: number;
}

export class Notes {
  readonly singles: Single[] = [];
  readonly multiples: Multiple[] = [];
  readonly #markets = new Map<number, Market>();
  readonly #matches = new Map<number, Match>();
  /** The markets that are voided, and not settled. */
  readonly #voided = new Set<Market>();
  /** The legs whose market had no result at their multiple's last cash-out, also those on a non-runner. */
  readonly #soldBeforeResult = new Set<Leg>();
  readonly #stage: Stage;
  #now: Moment = { at: 0, index: 0 };

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  /** Notes an accepted entry. */
  take({ command, entry, applied: { outcome, events } }: Logged): void {
    this.#now = entry;
    if (outcome.status !== "accepted") return;
    // Version 4 does not record a decision about a bet that a start has voided.
    if (outcome.type === "voidBet" && !outcome.changed && this.#isOlder) return;
    if (outcome.type === "putFixture") this.#addMatch(outcome.fixtureId);
    if (outcome.type === "placeMultiple") this.#addMultiple(outcome.multipleId);
    if (outcome.type === "cashOut" && command.type === "cashOut") {
      const single = this.#single(command.betId);
      const part = command.stake ?? dueOfSingle(single).unsold;
      single.cashOuts.push({ moment: entry, part, price: outcome.price, isUndone: false });
    }
    this.#takeCommand(command);
    for (const event of events) this.#takeEvent(event, command);
  }

  get #isOlder(): boolean {
    return this.#stage.version < 5;
  }

  #takeCommand(command: Command): void {
    if (command.type === "cashOutMultiple") this.#sell(command);
    if (command.type === "voidBet") this.#single(command.betId).isVoidedByStaff = true;
    if (command.type === "voidMultiple") this.#multiple(command.multipleId).isVoidedByStaff = true;
    if (command.type === "voidSale") undoCashOuts(this.#single(command.betId));
    if (command.type === "voidMultipleSale") undoCashOuts(this.#multiple(command.multipleId));
    if (command.type === "recordStart") this.#recordStart(command);
    if (command.type === "recordFacts" && ["final", "abandoned"].includes(command.facts.state)) {
      const match = this.#matches.get(command.fixtureId)!;
      match.resultAt = Math.min(match.resultAt, this.#isOlder ? 0 : this.#now.at);
    }
    if (command.type === "recordFacts" && command.facts.state !== "postponed") {
      const match = this.#matches.get(command.fixtureId)!;
      match.knownAt = Math.min(match.knownAt, this.#isOlder ? 0 : this.#now.at + 1);
    }
    if (command.type !== "voidBets" && command.type !== "voidFixtureBets") return;
    const span = { from: command.from, until: command.until ?? Infinity, index: this.#now.index };
    const markets =
      command.type === "voidBets"
        ? [this.#markets.get(command.gameId)!]
        : this.#matches.get(command.fixtureId)!.markets.filter((market) => this.#isReached(market));
    this.#addSpan(markets, span);
  }

  #takeEvent(event: BookEvent, command: Command): void {
    if (event.type === "betPlaced") this.#addSingle(event.bet, command);
    if (event.type === "gameSettled") {
      const market = this.#markets.get(event.gameId)!;
      market.grades = event.grades;
      this.#voided.delete(market);
    }
    if (event.type === "gameVoided") {
      const market = this.#markets.get(event.gameId)!;
      market.grades = Array.from({ length: 32 }, () => "void");
      this.#voided.add(market);
    }
    if (event.type === "outcomeWithdrawn" && command.type === "withdrawRunner") {
      const { market, position } = this.#pick(event.gameId, event.outcome);
      market.nonRunners.push({ position, index: this.#now.index, deduction: Number(command.deduction ?? 0) });
    }
  }

  #addMatch(id: number): void {
    const { book } = this.#stage;
    const { gameIds, tieMarkets = [], inPlay } = book.fixture(id)!;
    const markets = gameIds.map((gameId): Market => {
      const { pricing } = book.game(gameId)!;
      const pool = pricing.strategy === "tote" ? pricing : undefined;
      return { id: gameId, grades: undefined, nonRunners: [], spans: [], pool, singles: [] };
    });
    for (const market of markets) this.#markets.set(market.id, market);
    const onTie = tieMarkets.map((gameId) => this.#markets.get(gameId)!);
    this.#matches.set(id, { markets, onTie, isInPlay: inPlay, knownAt: LISTED, resultAt: Infinity });
  }

  #addSingle({ id, userId, gameId, outcome, stake, odds }: BetView, command: Command): void {
    const moment = command.type === "voidBet" ? this.#single(command.betId).moment : this.#now;
    const record = { id, owner: userId, stake, odds, moment, index: this.#now.index, cashOuts: [] };
    const single = { ...record, ...this.#pick(gameId, outcome), isVoidedByStaff: false, isLateOfOld: false };
    this.singles.push(single);
    single.market.singles.push(single);
  }

  #addMultiple(id: number): void {
    const { userId, stake, folds, legs } = this.#stage.book.multiples.get(id)!;
    const wins = legs.map(({ odds, picks }) => ({
      odds,
      picks: picks.map(({ gameId, outcome }) => this.#pick(gameId, outcome)),
    }));
    const places = legs.flatMap(({ place, picks }) =>
      place ? [{ odds: place.odds, picks: [this.#pick(place.gameId, picks[0]!.outcome)] }] : [],
    );
    const parts = places.length > 0 ? [wins, places] : [wins];
    const record = { id, owner: userId, stake, folds, parts, moment: this.#now };
    this.multiples.push({ ...record, cashOuts: [], isVoidedByStaff: false });
  }

  #sell({ multipleId, stake }: CommandOf<"cashOutMultiple">): void {
    const multiple = this.#multiple(multipleId);
    const termOf = (leg: Leg): Term => {
      if (gradeOfLeg(leg) !== undefined) return "graded";
      if (isVoided(multiple, leg)) return this.#isOlder ? "graded" : "leftOut";
      return this.#worthOf(leg, multiple);
    };
    for (const leg of multiple.parts.flat()) {
      if (leg.picks.some(({ market }) => market.grades === undefined)) this.#soldBeforeResult.add(leg);
      else this.#soldBeforeResult.delete(leg);
    }
    multiple.cashOuts.push({
      moment: this.#now,
      part: stake ?? dueOfMultiple(multiple).unsold,
      cutBp: this.#stage.isClub ? 100 : 400,
      terms: new Map(multiple.parts.flat().map((leg) => [leg, termOf(leg)])),
      isUndone: false,
    });
  }

  #worthOf({ odds, picks }: Leg, { moment }: Multiple): number {
    const { market, position } = picks[0]!;
    const { pricing, places = 1, fixtureId } = this.#stage.book.game(market.id as GameId)!;
    const all = pricing.odds!.filter((_, at) => !market.nonRunners.some((each) => each.position === at));
    const pushBp = pricing.pushBp ?? 0;
    const deduction = deductionOf(market, moment.index);
    const worthWith = (bp: number): number =>
      naiveWorth({ odds, picks: [] }, deduction, pricing.odds![position]!, all, places, bp);
    const isInPlay = this.#matches.get(fixtureId!)!.knownAt <= this.#now.at + 1;
    return isInPlay && pushBp > 0 ? Math.min(worthWith(0), 100_000_000) : worthWith(pushBp);
  }

  #recordStart({ fixtureId, startsAt }: CommandOf<"recordStart">): void {
    const match = this.#matches.get(fixtureId)!;
    const hasBegun = startsAt <= this.#now.at;
    // Version 4 keeps only the start itself. Later, the bets of this millisecond have come before the entry.
    const knownAt = this.#isOlder ? startsAt : Math.min(match.knownAt, this.#now.at + 1);
    match.knownAt = hasBegun ? knownAt : LISTED;
    const replace = (markets: readonly Market[], until: number): void => {
      const reached = markets.filter((market) => this.#isReached(market));
      for (const market of reached.filter((each) => match.markets.includes(each)))
        for (const single of market.singles) single.isLateOfOld = false;
      const from = hasBegun ? startsAt : Infinity;
      this.#addSpan(reached, { from, until, index: this.#now.index, startOf: fixtureId });
    };
    if (this.#isOlder) {
      // A voided market gets no new span, but one that it has follows the start.
      for (const market of match.markets.filter((each) => !this.#isReached(each)))
        market.spans = market.spans.map((span) =>
          span.startOf === fixtureId
            ? { ...span, from: hasBegun ? startsAt : Infinity, index: this.#now.index }
            : span,
        );
      return replace(match.isInPlay ? [] : match.markets, Infinity);
    }
    replace(match.markets, match.isInPlay ? match.knownAt : Infinity);
    const otherLegs = [...this.#matches.values()].filter(
      (other) => other !== match && match.onTie.length > 0,
    );
    replace(
      otherLegs.flatMap(({ onTie }) => onTie),
      match.resultAt,
    );
  }

  /** Whether a span of its match reaches the market. */
  #isReached(market: Market): boolean {
    if (this.#voided.has(market)) return !this.#isOlder;
    return market.pool === undefined || market.grades === undefined;
  }

  /** The span of a start takes the place of the one that its match had. */
  #addSpan(markets: readonly Market[], span: Span): void {
    const isOlder = this.#isOlder;
    const kept = isOlder ? this.#voidAsVersion4(markets, span) : markets;
    for (const market of markets) {
      const others = market.spans.filter(({ startOf }) => startOf === undefined || startOf !== span.startOf);
      const isKept = kept.includes(market) || others.length < market.spans.length;
      market.spans = isKept ? [...others, { ...span, isOlder }] : others;
    }
    for (const multiple of isOlder ? this.multiples : [])
      if (dueOfMultiple(multiple).sold.length === 0) undoCashOuts(multiple);
  }

  /** Version 4 changes the bets themselves. @returns the markets in which the span has voided a leg or a cash-out */
  #voidAsVersion4(markets: readonly Market[], span: Span): Market[] {
    const kept: Market[] = [];
    const soldIn = (bet: Single | Multiple): boolean =>
      bet.cashOuts.some(({ moment, isUndone }) => !isUndone && covers(span, moment));
    for (const single of markets.flatMap((market) => market.singles).filter((each) => !isCancelled(each))) {
      const isLate = covers(span, single.moment);
      if (isLate) single[span.startOf === undefined ? "isVoidedByStaff" : "isLateOfOld"] = true;
      else if (!soldIn(single)) continue;
      if (single.cashOuts.some(({ isUndone }) => !isUndone)) kept.push(single.market);
      undoCashOuts(single);
    }
    for (const multiple of this.multiples.filter(({ isVoidedByStaff }) => !isVoidedByStaff)) {
      const isHit = (leg: Leg): boolean =>
        !isVoided(multiple, leg) &&
        (covers(span, multiple.moment) || (soldIn(multiple) && this.#soldBeforeResult.has(leg)));
      const picks = multiple.parts.flatMap((part) => part.filter(isHit).flatMap((leg) => leg.picks));
      // A multiple with several of the markets counts in the first.
      const first = markets.find((market) => picks.some((pick) => pick.market === market));
      if (first === undefined) continue;
      kept.push(first);
      if (soldIn(multiple)) undoCashOuts(multiple);
    }
    return kept;
  }

  #pick(gameId: number, outcome: string): Pick {
    return { market: this.#markets.get(gameId)!, position: Number(outcome.slice("opt".length)) - 1 };
  }

  #single(id: number): Single {
    return this.singles[id - 1]!;
  }

  #multiple(id: number): Multiple {
    return this.multiples[id - 1]!;
  }
}

function undoCashOuts({ cashOuts }: Single | Multiple): void {
  for (const cashOut of cashOuts) cashOut.isUndone = true;
}
