// @module-tag long
// Random lives of a book with multiples, next to the naive model.

import { expect, test } from "vitest";
import { checkBook, type GameView, userId } from "../../src/index.ts";
import { answerOf, command, Desk, GIFT, KICK_OFF, market, race, reason } from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";
import { Random } from "../support/random.ts";
import { reload } from "../support/reload.ts";
import { legOf, MARKETS, multiple, numberedMatch, type Order, payAll, preview } from "./multiples-desk.ts";
import {
  type Anchored,
  type Grader,
  naiveAnchored,
  type NaiveLeg,
  naiveLines,
  naiveLoad,
  naivePayout,
  naivePotential,
  naiveReserved,
  naiveStanding,
  type NaiveTerms,
  naiveWorth,
} from "./naive-multiples.ts";

const USERS = ["alice", "bob"];
const PAYOUT_MAX = 150_000;
const LIMIT = 20_000;
const MATCHES = 3;
const RACE = MATCHES + 1;
const MATCH_MARKETS = [
  ...MARKETS,
  market("doubleChance", [1.25, 1.3, 1.8]),
  market("drawNoBet", [1.45, 2.7]),
];
const RACE_MARKETS = [market("outright", [3, 4, 5, 8, 11]), market("outright", [1.6, 2, 2.4, 3.5, 5], 2)];

interface Held extends Anchored {
  readonly id: number;
  readonly user: string;
  /** The outcomes that were withdrawn before it was placed. */
  readonly withdrawn: ReadonlySet<string>;
  status: string;
  payout: number;
  changedAt: number;
  isClosed: boolean;
  /** What its open legs were worth at its last sale. */
  worths?: ReadonlyMap<NaiveLeg, number>;
}

class Life {
  readonly desk = new Desk();
  readonly all: Held[] = [];
  fund = 0;
  readonly #random: Random;
  readonly #met: Set<string>;

  constructor(seed: number, met: Set<string>) {
    const { desk } = this;
    this.#random = new Random(seed);
    this.#met = met;
    const limited = (markets: typeof MARKETS) =>
      markets.map((each) => ({ ...each, pricing: { ...each.pricing, margin: LIMIT } }));
    for (let number = 1; number <= MATCHES; number++) {
      desk.accept(
        "putFixture",
        numberedMatch(number, limited(MATCH_MARKETS), { startsAt: KICK_OFF + number * 0.9 * DAY }),
      );
    }
    desk.accept("putFixture", { ...race(5, limited(RACE_MARKETS)), startsAt: KICK_OFF + 2 * DAY });
    desk.accept("setRules", { multiples: { payoutMax: PAYOUT_MAX }, reason });
    this.moveFund(this.#random.magnitude(20_000, 400_000));
  }

  get open(): Held[] {
    return this.all.filter(({ status }) => status === "open");
  }

  get free(): number {
    return this.fund - naiveReserved(this.open);
  }

  gamesOf(fixture: number): GameView[] {
    return this.desk.book.fixture(fixture)!.gameIds.map((id) => this.desk.game(id));
  }

  step(): void {
    const random = this.#random;
    // Once most matches have begun, little is left to bet on.
    const roll = this.desk.now > KICK_OFF + 2 * DAY ? 60 + random.below(40) : random.below(100);
    if (roll < 50) this.place();
    else if (roll < 58) this.reprice();
    else if (roll < 68) this.sell();
    else if (roll < 70) this.voidSale();
    else if (roll < 72) this.voidOne();
    else if (roll < 76) this.moveFund(random.below(60_000) - 30_000 || 1);
    else if (roll < 80) this.withdrawRunner();
    else if (roll < 82) this.desk.answer("voidGame", { gameId: this.anyGame().id, reason });
    else if (roll < 95) this.giveResult();
    else this.desk.now += (this.all.length > 12 && roll === 99 ? 29 : 0.6) * DAY;
    payAll(this.desk);
    this.compare();
  }

  anyGame(): GameView {
    return this.#random.pick(this.gamesOf(1 + this.#random.below(RACE)));
  }

  place(): void {
    const { desk } = this;
    const random = this.#random;
    const user = random.pick(USERS);
    const isEachWay = random.below(8) === 0;
    const fixtures = isEachWay ? [RACE] : [1, 2, 3, RACE].filter(() => random.below(3) > 0);
    const legs = fixtures.map((fixture): Order["legs"][number] => {
      const games = this.gamesOf(fixture);
      const game = isEachWay ? games[0]! : random.pick(games);
      const outcome = 1 + random.below(game.outcomes.length);
      const leg = legOf(desk, [game.id, outcome]);
      if (isEachWay)
        return { ...leg, place: { gameId: games[1]!.id, odds: legOf(desk, [games[1]!.id, outcome]).odds } };
      const isBuilder = fixture !== RACE && random.below(6) === 0;
      return isBuilder
        ? legOf(desk, [games[0]!.id, 1 + random.below(3)], [games[1]!.id, 1 + random.below(2)])
        : leg;
    });
    const some = legs.map((_, at) => at + 1).filter(() => random.below(2) === 0);
    const folds = some.length > 0 && random.below(3) === 0 ? some : [legs.length];
    const offer = preview(desk, { actor: user, legs, folds });
    if (offer.code !== undefined) return;
    const parts = [
      offer.legs.map(({ picks, odds }) => ({ odds, picks: picks.map(naivePick) })),
      ...(isEachWay
        ? [
            offer.legs.map(({ picks, place }) => ({
              odds: place!.odds,
              picks: [naivePick({ ...picks[0]!, ...place })],
            })),
          ]
        : []),
    ];
    const termsAt = (stake: number): NaiveTerms => ({ stake, folds, parts });
    if (offer.cap > 0) expect(this.passes(termsAt(offer.cap), user)).toBe(true);
    expect(this.passes(termsAt(offer.cap + 1), user)).toBe(false);
    const stake = Math.max(
      1,
      random.pick([offer.cap, offer.cap + 1, random.magnitude(1, 600), random.magnitude(50, 600)]),
    );
    const terms = termsAt(stake);
    const cost = stake * naiveLines(terms).length;
    const builders = desk.book.multiples.priceBuilders({ legs: offer.legs }, desk.now);
    const answer = desk.answer("placeMultiple", {
      actor: user,
      stake,
      folds,
      legs: offer.legs,
      accept: "exact",
      builders,
    });
    const expected =
      naivePotential(terms) <= cost ? "stake_too_small" : stake > offer.cap ? "stake_above_cap" : "accepted";
    expect(answer).toBe(expected);
    this.#met.add(answer);
    if (answer !== "accepted") return;
    const withdrawn = new Set(
      this.gamesOf(RACE).flatMap(({ id, outcomes }) =>
        outcomes.flatMap((each, at) => (each.withdrawn ? [`${id} ${at}`] : [])),
      ),
    );
    const id = this.all.length + 1;
    this.all.push({
      ...this.anchored(terms),
      id,
      user,
      withdrawn,
      status: "open",
      payout: 0,
      changedAt: 0,
      isClosed: false,
    });
    this.fund += cost;
    if (legs.some(({ picks }) => picks.length > 1)) this.#met.add("builder");
  }

  anchored(terms: NaiveTerms): Anchored {
    return naiveAnchored(
      terms,
      this.open,
      (game) => !["outright", "doubleChance"].includes(this.desk.game(game).type!),
    );
  }

  /** The three tests of the cap. */
  passes(terms: NaiveTerms, user: string): boolean {
    const own = this.open.filter((each) => each.user === user);
    const loading = this.all.filter(({ status }) => status !== "lost" && status !== "void");
    return (
      this.free >= 0 &&
      naiveReserved([...this.open, this.anchored(terms)]) <=
        this.fund + terms.stake * naiveLines(terms).length &&
      [...own, terms].reduce((sum, each) => sum + naivePotential(each), 0) <= PAYOUT_MAX &&
      terms.parts
        .flat()
        .every(({ picks }) => picks.every((pick) => naiveLoad([...loading, terms], pick) <= LIMIT))
    );
  }

  reprice(): void {
    const game = this.anyGame();
    const moved = (odds: number): number =>
      Math.max(10_100, Math.round((odds * (0.85 + 0.25 * this.#random.fraction())) / 100) * 100);
    this.desk.answer("setPrices", {
      gameId: game.id,
      odds: game.outcomes.map(({ odds, withdrawn }) => (withdrawn ? 0 : moved(odds ?? 30_000))),
    });
    this.desk.answer("resumeGame", { gameId: game.id });
  }

  withdrawRunner(): void {
    const outcome = `opt${1 + this.#random.below(5)}`;
    const deduction = 5 * this.#random.below(12);
    for (const { id } of this.gamesOf(RACE))
      this.desk.answer("withdrawOutcome", { gameId: id, outcome, deduction, reason });
  }

  giveResult(): void {
    const { desk } = this;
    const random = this.#random;
    const fixtureId = 1 + random.below(RACE);
    const { startsAt } = desk.book.fixture(fixtureId)!;
    if (startsAt > desk.now + (this.all.length > 8 ? DAY : 0)) return;
    desk.now = Math.max(desk.now, startsAt);
    if (fixtureId !== RACE && random.below(4) === 0) {
      const { id, status } = this.gamesOf(fixtureId)[0]!;
      desk.answer("closeGame", { gameId: id });
      desk.answer(status === "settled" ? "resettleGame" : "settleGame", {
        gameId: id,
        winners: ["opt1", "opt2"],
        reason,
      });
      return;
    }
    const left = this.gamesOf(RACE)[0]!.outcomes.flatMap(({ withdrawn }, at) => (withdrawn ? [] : [at + 1]));
    const [first = 1, ...rest] = left.toSorted(() => random.below(3) - 1);
    const order = random.pick([
      [[first], rest],
      [[first], ...rest.map((each) => [each])],
      [[first, ...rest]],
    ]);
    const score = [random.below(3), random.below(3)] as const;
    desk.answer("recordFacts", {
      fixtureId,
      reason,
      facts: fixtureId === RACE ? { state: "final", order } : { state: "final", score },
    });
  }

  sell(): void {
    const held = this.#random.pick(this.open) as Held | undefined;
    if (held === undefined) return;
    const { desk } = this;
    const grader = this.graderOf(held);
    const open = held.parts
      .flat()
      .filter(({ picks }) => picks.some((pick) => grader(pick).grade === undefined));
    const games = open.flatMap(({ picks }) =>
      picks.filter((pick) => grader(pick).grade === undefined).map(({ game }) => desk.game(game)),
    );
    const isPriced =
      open.every(({ picks }) => picks.length === 1) && games.every((game) => !runnersOf(game).includes(0));
    const worths = new Map(
      (isPriced ? open : []).map((leg) => {
        const pick = leg.picks[0]!;
        const game = desk.game(pick.game);
        const own = game.outcomes[pick.position]!.odds!;
        return [
          leg,
          naiveWorth(
            leg,
            grader(pick).deduction,
            own,
            runnersOf(game),
            game.places ?? 1,
            game.pricing.pushBp ?? 0,
          ),
        ];
      }),
    );
    const price = naivePayout(held, grader, worths, 96n);
    const hasNoPrice =
      price === 0 ||
      !isPriced ||
      this.fund - price < naiveReserved(this.open.filter((each) => each !== held));
    const isClosed = games.some(({ status, closesAt }) => status !== "open" || desk.now >= closesAt!);
    const answer = desk.answer("cashOutMultiple", {
      actor: held.user,
      multipleId: held.id,
      price: Math.max(1, price),
      accept: "exact",
    });
    expect(answer).toBe(isClosed ? "betting_closed" : hasNoPrice ? "no_cash_out" : "accepted");
    if (answer !== "accepted") return;
    held.worths = worths;
    this.change(held, "cashedOut", price);
  }

  voidSale(): void {
    const held = this.#random.pick(this.all.filter(({ status }) => status === "cashedOut")) as
      | Held
      | undefined;
    if (held === undefined) return;
    const { status, payout } = naiveStanding(held, this.graderOf(held));
    const force = this.#random.below(2) === 0;
    const exceeds =
      this.fund + held.payout - payout < naiveReserved([...this.open, ...(status === "open" ? [held] : [])]);
    const answer = this.desk.answer("voidMultipleSale", { multipleId: held.id, reason, force });
    expect(answer).toBe(
      this.isFinal(held) ? "bet_closed" : exceeds && !force ? "margin_exceeded" : "accepted",
    );
    if (answer === "accepted") this.change(held, status, payout);
  }

  voidOne(): void {
    const held = this.#random.pick(this.all) as Held | undefined;
    if (held === undefined) return;
    const cost = held.stake * naiveLines(held).length;
    const force = this.#random.below(2) === 0;
    const exceeds = this.fund + held.payout - cost < naiveReserved(this.open.filter((each) => each !== held));
    // One that results have voided can be voided for good.
    const isClosed = held.isClosed || this.isFinal(held);
    const answer = this.desk.answer("voidMultiple", { multipleId: held.id, reason, force });
    expect(answer).toBe(isClosed ? "bet_closed" : exceeds && !force ? "margin_exceeded" : "accepted");
    if (answer === "accepted") this.change(held, "void", cost, true);
  }

  moveFund(amount: number): void {
    const answer = answerOf(this.desk.apply(command("fundMultiples", { amount, reason })));
    expect(answer).toBe(amount < 0 && -amount > this.free ? "margin_exceeded" : "accepted");
    if (answer === "accepted") this.fund += amount;
  }

  isFinal({ status, changedAt }: Held): boolean {
    return status !== "open" && this.desk.now >= changedAt + 30 * DAY;
  }

  change(held: Held, status: string, payout: number, isClosed = false): void {
    this.#met.add(`${held.status} to ${status}`);
    this.fund -= payout - held.payout;
    Object.assign(held, { status, payout, isClosed, changedAt: this.desk.now });
  }

  graderOf({ withdrawn }: Held): Grader {
    return ({ game, position }) => {
      const { status, outcomes, winner, winners, push, grades } = this.desk.game(game);
      if (outcomes[position]!.withdrawn) return { grade: "void", deduction: 0 };
      const later = outcomes.filter((each, at) => each.withdrawn && !withdrawn.has(`${game} ${at}`));
      const deduction = Math.min(
        90,
        later.reduce((sum, each) => sum + (each.deduction ?? 0), 0),
      );
      if (status === "voided" || push) return { grade: "void", deduction };
      if (status !== "settled") return { grade: undefined, deduction };
      const best: readonly string[] = winners ?? [winner!];
      const byWinners = !best.includes(`opt${position + 1}`)
        ? "lost"
        : best.length === 1
          ? "won"
          : `1/${best.length}`;
      const grade = grades?.[position] ?? byWinners;
      this.#met.add(grade.includes("/") ? "part" : grade);
      if (deduction > 0 && grade === "won") this.#met.add("deduction");
      return { grade, deduction };
    };
  }

  compare(): void {
    const { desk } = this;
    for (const held of this.all) {
      if (held.isClosed || this.isFinal(held)) continue;
      const { status, payout } =
        held.status === "cashedOut"
          ? { status: held.status, payout: naivePayout(held, this.graderOf(held), held.worths, 96n) }
          : naiveStanding(held, this.graderOf(held));
      if (status !== held.status || payout !== held.payout) this.change(held, status, payout);
    }
    const shown = this.all
      .map(({ id }) => multiple(desk, id))
      .map(({ status, payout }) => `${status} ${payout ?? 0}`);
    expect(shown).toEqual(this.all.map(({ status, payout }) => `${status} ${payout}`));
    expect(desk.book.multiples.totals()).toMatchObject({
      fund: this.fund,
      free: this.free,
      open: this.open.length,
    });
    for (const user of USERS) {
      const own = this.all.filter((each) => each.user === user);
      const gain = own.reduce((sum, each) => sum + each.payout - each.stake * naiveLines(each).length, 0);
      expect(desk.book.account(userId(user))?.balance ?? GIFT).toBe(GIFT + gain);
    }
  }
}

/** The odds of the outcomes that were not withdrawn, with 0 for a missing price. */
function runnersOf({ outcomes }: GameView): number[] {
  return outcomes.filter(({ withdrawn }) => !withdrawn).map(({ odds }) => odds ?? 0);
}

function naivePick({ gameId, outcome }: { gameId: number; outcome: string }) {
  return { game: gameId, position: Number(outcome.slice(3)) - 1 };
}

test("caps, reserves, sales and payouts are those of the naive model, through results and corrections", {
  timeout: PATIENCE_MS,
}, async () => {
  const met = new Set<string>();
  for (let seed = 1; seed <= budget(60, 5_000, 12); seed++) {
    const life = new Life(seed, met);
    for (let step = 0; step < 90; step++) life.step();
    checkBook(life.desk.book);
    const restored = await reload(life.desk.book);
    expect(restored.multiples.totals()).toEqual(life.desk.book.multiples.totals());
    expect(restored.multiples.exposure()).toEqual(life.desk.book.multiples.exposure());
  }
  const grades = ["halfWon", "halfLost", "part", "deduction", "builder", "stake_above_cap"];
  const changes = [
    "open to won",
    "open to cashedOut",
    "open to void",
    "won to lost",
    "lost to open",
    "cashedOut to open",
  ];
  expect([...met]).toEqual(expect.arrayContaining([...grades, ...changes]));
});

/** Every list of grades that a market with one place can get. */
function resultsOf({ outcomes, type }: GameView): string[][] {
  const all = (grade: string): string[] => outcomes.map(() => grade);
  const results = [
    all("void"),
    all(`1/${outcomes.length}`),
    ...outcomes.map((_, at) => all("lost").with(at, "won")),
  ];
  if (type === "outright" || type === "doubleChance") return [all("won")];
  return outcomes.length === 2 ? [...results, ["halfWon", "halfLost"], ["halfLost", "halfWon"]] : results;
}

test("in a small book, no set of results pays more than is reserved", { timeout: PATIENCE_MS }, () => {
  for (let seed = 1; seed <= budget(24, 2_000, 3); seed++) {
    const random = new Random(seed);
    const { desk } = new Life(seed, new Set());
    const games = [1, 2, 3].map((fixture) => desk.game(random.pick(desk.book.fixture(fixture)!.gameIds)));
    const placed: NaiveTerms[] = [];
    for (let count = 0; count < 8; count++) {
      const legs = games
        .filter((_, at) => at !== random.below(5))
        .map(({ id, outcomes }) => legOf(desk, [id, 1 + random.below(outcomes.length)]));
      const stake = random.magnitude(1, 300);
      if (desk.answer("placeMultiple", { actor: "alice", stake, legs, accept: "exact" }) !== "accepted")
        continue;
      placed.push({
        stake,
        folds: [legs.length],
        parts: [legs.map(({ odds, picks }) => ({ odds, picks: picks.map(naivePick) }))],
      });
    }
    const sets = games
      .map(resultsOf)
      .reduce<string[][][]>(
        (so, results) => so.flatMap((set) => results.map((each) => set.concat([each]))),
        [[]],
      );
    const paidUnder = (set: string[][]): number => {
      const grader: Grader = ({ game, position }) => ({
        grade: set[games.findIndex(({ id }) => id === game)]![position],
        deduction: 0,
      });
      return placed.reduce((sum, terms) => sum + naivePayout(terms, grader), 0);
    };
    const worst = Math.max(...sets.map(paidUnder));
    expect(worst).toBeGreaterThan(0);
    expect(worst).toBeLessThanOrEqual(desk.book.multiples.totals().reserved);
  }
});
