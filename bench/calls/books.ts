// The books whose routes and commands are timed. The core builds each, and leaves a backup of it in a folder.
import { createWriteStream, existsSync } from "node:fs";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { AMOUNT_MAX, type BookConfig, type Command, SYSTEM } from "@quorumbook/betting-core";
import { RECOMMENDED_RULES, withKindDefaults } from "@quorumbook/betting-core/internal";
import { ARCHIVE_FOLDER, ArchiveFolder } from "@quorumbook/node-server/archive";
import { backupOfState } from "../../packages/raft-store/test/support/backup-of-state.ts";
import { customer } from "../big-day/day.ts";
import { MARKETS } from "../big-day/slips.ts";
import { sized } from "../lib/brief.ts";
import { DAY_MS, Desk } from "../years/desk.ts";
import { Dice } from "../years/dice.ts";

export type Kind = "sportsbook" | "club" | "backlog" | "site";

export interface Match {
  readonly fixtureId: number;
  readonly gameIds: readonly number[];
}

export interface BuiltBook {
  readonly kind: Kind;
  readonly backup: string;
  /** They are `customer(0)` and the following. The first has the same history in a book of any size. */
  readonly customers: number;
  readonly finished: Match | undefined;
  /** These have been played, and lack their results. */
  readonly played: readonly Match[];
  /** These begin in two days or later. */
  readonly coming: readonly Match[];
}

type Rules = NonNullable<BookConfig["rules"]>;
type Scheduled = { readonly round: number; readonly startsAt: number; readonly fields: object };
type Offered = Scheduled & Match;

const HOUR_MS = 3_600_000;
const [TEAMS, ROUNDS] = [20, 38];
/** The small sportsbook has one league, and this many customers and bets. */
const [CUSTOMERS, BETS] = [sized(2_000, 50), sized(20_000, 400)];
/** The first league's first match of each round has this share of the picks, in a book of any size. */
const TOP_MATCH_SHARE = 0.1;
const MEMBERS = sized(300, 10);
const DEPOSIT = 10_000_000;
export const SITE = { coins: "gems", stake: 100 };
const QUESTIONS = sized(380, 20);
export const BACKLOG = {
  corrections: sized(1_000, 40),
  withdrawals: sized(200, 20),
  customers: sized(40, 4),
  trebles: 30,
};

/** Takes the book that is in the folder, if there is one. @param scale 1 for the small book */
export async function bookIn(folder: string, kind: Kind, scale: number, version: number): Promise<BuiltBook> {
  const facts = join(folder, "book.json");
  if (existsSync(facts)) return JSON.parse(await readFile(facts, "utf8")) as BuiltBook;
  await mkdir(folder, { recursive: true });
  const open = (days: number, rules: Rules): Season =>
    new Season(
      new Desk(new ArchiveFolder(join(folder, ARCHIVE_FOLDER)), Date.now() - days * DAY_MS, {
        version,
        rules,
      }),
    );
  const play = { sportsbook: playSportsbook, club: playClub, backlog: playBacklog, site: playSite }[kind];
  const season = play(open, scale);
  const [{ book }, backup] = [season.desk, join(folder, "book.backup")];
  await pipeline(backupOfState(book, book.snapshot().encode()), createWriteStream(backup));
  const built: BuiltBook = { kind, backup, customers: season.customers, ...season.matches() };
  await writeFile(facts, JSON.stringify(built));
  return built;
}

type Open = (days: number, rules: Rules) => Season;

/** Four weeks with a round a day in each league, under every recommended rule. Half of the bets are accumulators. */
function playSportsbook(open: Open, scale: number): Season {
  const days = 28;
  const recommended = RECOMMENDED_RULES.filter(({ kinds }) => kinds.includes("operator"));
  const season = open(days, {
    ...Object.fromEntries(recommended.flatMap(({ rules }) => Object.entries(rules))),
    payments: "cashier",
    risk: { matchMax: AMOUNT_MAX, personMax: AMOUNT_MAX, dayMax: AMOUNT_MAX, smallStake: DEPOSIT },
    multiples: { payoutMax: AMOUNT_MAX },
  });
  season.accept({ type: "fundMultiples", amount: AMOUNT_MAX, reason: "The season" });
  for (const actor of season.join(CUSTOMERS * scale)) {
    season.accept({ type: "setTerms", userId: actor, verified: true, reason: "Passport" });
    season.accept({ type: "requestPayment", actor, key: "deposit", kind: "deposit", amount: DEPOSIT });
    season.accept({ type: "confirmPayment", paymentId: season.customers, reference: `psp_${actor}` });
  }
  const schedule = season.schedule(scale, DAY_MS);
  for (let day = 0; day < days; day++) {
    season.advanceTo(season.began + day * DAY_MS);
    season.offer(schedule.filter(({ round }) => Math.max(0, round - 10) === day));
    const near = season.offered.filter(({ round }) => round >= day && round < day + 4);
    season.bet(customer(0), near, day % 2 === 1);
    for (let bet = 0; bet < (BETS * scale) / days; bet++) season.bet(season.anyOther(), near, bet % 2 === 1);
  }
  return season;
}

/** All matches that the backlog corrects have ended with a home win, and every customer has had trebles on them. */
function playBacklog(open: Open): Season {
  const season = open(10, {
    payments: "cashier",
    welcome: { amount: 0 },
    multiples: { payoutMax: AMOUNT_MAX },
  } as Rules);
  season.accept({ type: "fundMultiples", amount: AMOUNT_MAX, reason: "The season" });
  const customers = [...season.join(BACKLOG.customers)];
  for (const userId of customers)
    season.accept({
      type: "enterPayment",
      userId,
      kind: "deposit",
      amount: DEPOSIT,
      reference: `psp_${userId}`,
    });
  const schedule = season.schedule(3, 4 * HOUR_MS).slice(0, BACKLOG.corrections + 1);
  season.offer([...schedule.slice(0, -1), { ...schedule.at(-1)!, startsAt: Date.now() + 3 * DAY_MS }]);
  const played = season.offered.slice(0, -1);
  for (const actor of customers)
    for (let bet = 0; bet < BACKLOG.trebles; bet++) {
      const first = season.dice.below(played.length - 2);
      const legs = played
        .slice(first, first + 3)
        .map(({ gameIds }) => ({ picks: [{ gameId: gameIds[0], outcome: "opt1" }], odds: 10_100 }));
      season.accept({ type: "placeMultiple", actor, stake: 100, accept: "any", legs });
    }
  season.score = () => [2, 1];
  season.advanceTo(Date.now() - HOUR_MS);
  for (let number = 0; number < BACKLOG.withdrawals; number++) {
    const actor = customers[number % customers.length];
    season.accept({ type: "requestPayment", actor, kind: "withdrawal", amount: 1_000 });
  }
  return season;
}

/** A game for points in its 36th weekly round. Every member picks every match, and places a bet in each round. */
function playClub(open: Open, scale: number): Season {
  const rounds = 36;
  const season = open(rounds * 7, {
    payments: "none",
    table: true,
    showPicks: true,
    welcome: { amount: DEPOSIT },
    allowance: { amount: 10_000, everyDays: 7 },
    points: { pick: "score", joker: true },
  } as Rules);
  const members = [...season.join(MEMBERS * scale)];
  season.offer(season.schedule(1, 7 * DAY_MS));
  for (let round = 0; round <= rounds; round++) {
    // The last round opens just before the end, so that the one before it still lacks its results.
    if (round < rounds) season.advanceTo(season.began + round * 7 * DAY_MS);
    else season.desk.now = Date.now() - HOUR_MS;
    const matches = season.offered.filter((match) => match.round === round);
    const offers = matches.map(({ fixtureId }) => season.desk.book.club.points.offerOf(fixtureId));
    season.accept({ type: "openRound", actor: SYSTEM, round: round + 1, offers });
    for (const actor of members) {
      for (const { fixtureId } of matches)
        season.accept({
          type: "setPick",
          actor,
          fixtureId,
          score: season.score(),
          salt: season.dice.below(1e6),
        });
      season.bet(actor, matches, false);
    }
  }
  return season;
}

/** Questions with moving odds in ten competitions. The first stays open, and a tenth of all bets were cashed out on it. */
function playSite(open: Open, scale: number): Season {
  const season = open(1, withKindDefaults({ site: SITE }));
  const { dice } = season;
  while (season.customers < CUSTOMERS * scale) {
    const userId = customer(season.customers++);
    season.accept({ type: "setSiteUser", userId, action: "signIn", name: `Fan ${userId}` });
    season.accept({ type: "enterPayment", userId, kind: "deposit", amount: DEPOSIT, reference: userId });
  }
  const question = { type: "createGame", question: "Who wins?", category: "real" };
  for (let gameId = 1; gameId <= QUESTIONS * scale; gameId++) {
    const names = { ref: `question-${gameId}`, competition: `Cup ${gameId % 10}` };
    season.accept({ ...question, ...names, outcomes: ["Yes", "No"], pricing: {} });
    for (let bet = 0; bet < (gameId === 1 ? BETS * scale * TOP_MATCH_SHARE : BETS / QUESTIONS); bet++) {
      const order = { actor: season.anyOther(), accept: "any" };
      const pick = { gameId, outcome: `opt${1 + dice.below(2)}`, stake: SITE.stake, odds: 10_100 };
      const placed = season.accept({ type: "placeBet", ...order, ...pick }) as { bet: { id: number } };
      if (gameId === 1) season.accept({ type: "cashOut", ...order, betId: placed.bet.id, price: 1 });
    }
    if (gameId === 1) continue;
    season.accept({ type: "closeGame", gameId });
    season.accept({ type: "settleGame", gameId, winner: "opt1" });
  }
  season.desk.tick();
  return season;
}

/** The book while it is being built. */
class Season {
  readonly desk: Desk;
  readonly began: number;
  readonly dice = new Dice(1);
  readonly offered: Offered[] = [];
  customers = 0;
  readonly #finished = new Set<Offered>();
  #bets = 0;

  constructor(desk: Desk) {
    this.desk = desk;
    this.began = desk.now;
  }

  /** @throws Error if the book refuses */
  accept(fields: object): object {
    const { outcome } = this.desk.applyAll([{ actor: "admin", ...fields } as Command])[0]!;
    if (outcome.status !== "accepted")
      throw new Error(`${JSON.stringify(fields)} was answered with ${JSON.stringify(outcome)}`);
    return outcome;
  }

  *join(count: number): Generator<string> {
    while (this.customers < count) {
      const actor = customer(this.customers++);
      this.accept({ type: "openAccount", actor });
      yield actor;
    }
  }

  anyOther(): string {
    return customer(1 + this.dice.skewed(this.customers - 1));
  }

  score(): number[] {
    return [this.dice.below(4), this.dice.below(3)];
  }

  /** In each league, every team meets every other twice. A round is played in the middle of its period. */
  schedule(leagues: number, periodMs: number): Scheduled[] {
    const perRound = TEAMS / 2;
    return Array.from({ length: ROUNDS * leagues * perRound }, (_, at) => {
      const [round, pair] = [Math.floor(at / perRound / leagues), at % perRound];
      const league = 1 + (Math.floor(at / perRound) % leagues);
      const turned = (place: number): number => (round + place) % (TEAMS - 1);
      const sides = [pair === 0 ? TEAMS - 1 : turned(pair), turned(TEAMS - 1 - pair)];
      const teams = sides.map((side) => `Team ${league}-${side + 1}`);
      return {
        round,
        startsAt: this.began + (round + 0.5) * periodMs,
        fields: {
          ref: `match-${at}`,
          competition: `League ${league}`,
          round: `Round ${round + 1}`,
          participants: round < ROUNDS / 2 ? teams : teams.toReversed(),
        },
      };
    });
  }

  offer(matches: readonly Scheduled[]): void {
    const markets = MARKETS.map(({ kind, prices }) => ({ ...kind, pricing: { odds: prices, margin: 1e9 } }));
    for (const match of matches) {
      const put = this.accept({ type: "putFixture", ...match.fields, startsAt: match.startsAt, markets });
      const { fixtureId, gameIds } = put as Match;
      this.offered.push({ ...match, fixtureId, gameIds });
    }
  }

  /** Records the results of the matches that begin before that time, and pays their bets. */
  advanceTo(time: number): void {
    this.desk.now = Math.max(this.desk.now, time);
    for (const match of this.offered) {
      if (match.startsAt > time || this.#finished.has(match)) continue;
      this.#finished.add(match);
      const facts = { state: "final", score: this.score() };
      this.accept({ type: "recordFacts", fixtureId: match.fixtureId, facts });
    }
    this.desk.tick();
  }

  bet(actor: string, matches: readonly Offered[], isMultiple: boolean): void {
    const { dice, desk } = this;
    const chosen = new Set(dice.next() < TOP_MATCH_SHARE ? matches.slice(0, 1) : []);
    const count = isMultiple ? 2 + dice.below(4) : 1;
    while (chosen.size < count) chosen.add(matches[dice.below(matches.length)]!);
    const picks = [...chosen].map(({ gameIds }) => ({
      gameId: gameIds[dice.skewed(gameIds.length)],
      outcome: `opt${1 + dice.below(2)}`,
    }));
    const slip = { actor, key: `bet-${this.#bets++}`, stake: 100 + dice.skewed(1_000), accept: "any" };
    const odds = 10_100;
    if (!isMultiple) return void this.accept({ type: "placeBet", ...slip, ...picks[0], odds });
    const legs = picks.map((pick) => ({ picks: [pick], odds }));
    const builders = desk.book.multiples.priceBuilders({ legs } as never, desk.now);
    this.accept({ type: "placeMultiple", ...slip, legs, builders });
  }

  matches(): Pick<BuiltBook, "finished" | "played" | "coming"> {
    const left = this.offered.filter((match) => !this.#finished.has(match));
    const firstTen = (list: readonly Match[]): Match[] =>
      list.slice(0, 10).map(({ fixtureId, gameIds }) => ({ fixtureId, gameIds }));
    const round = [...this.#finished].at(-1)?.round;
    return {
      finished: firstTen(this.offered.filter((match) => match.round === round))[0],
      played: firstTen(left.filter(({ startsAt }) => startsAt < Date.now())),
      coming: firstTen(left.filter(({ startsAt }) => startsAt > Date.now() + 2 * DAY_MS)),
    };
  }
}
