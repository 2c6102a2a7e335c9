// Twelve members play the example season through the book, with the default game. The true chances differ a little from
// the prices, and only the expert knows them. Eight members pick at random by the prices' chances.
// To save time, one book plays many seasons: each has its own expert, and gives all matches new results as corrections.
//
// The random members keep their picks for 25 seasons, and a shared title counts in full.

import { equal } from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import {
  BOOK_VERSION,
  type BookConfig,
  type Command,
  createBook,
  type Entry,
  userId,
} from "../../src/index.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";
import { Random } from "../support/random.ts";

/** Fewer seasons only compare the book's table with a plain sum. */
const COUNTED_FROM = 1_000;
const SEASONS = budget(10, COUNTED_FROM, 2);
const SEASONS_A_BOOK = 25;
const FILE = new URL("../../../../examples/season/premier-league-2023-24-prior.csv", import.meta.url);
const PRIORS = readFileSync(FILE, "utf8")
  .trim()
  .split("\n")
  .slice(1)
  .map((line) =>
    line
      .split(",")
      .slice(3)
      .map((part) => Number(part) / 10_000),
  );
const WINNERS = [1, 0, 2];
const SCORES = [
  [1, 0],
  [0, 0],
  [0, 1],
];

type Match = Record<"chances" | "odds" | "worth", number[]> & { readonly cap: number };

const random = new Random(1);
const unit = (): number => random.below(2 ** 30) / 2 ** 30;
const normal = (): number => Math.sqrt(-2 * Math.log(1 - unit())) * Math.cos(2 * Math.PI * unit());
const draw = ([home = 0, level = 0]: number[], at = unit()): number =>
  Number(at >= home) + Number(at >= home + level);
const best = (values: number[]): number => values.indexOf(Math.max(...values));
const byChance = ({ chances }: Match): number[] => [0, 0, 0].with(draw(chances), 1 + unit());

/** How much each member likes each outcome. The joker goes to the pick that they like best in the round. */
const MEMBERS = Object.entries<(match: Match) => number[]>({
  gambler: ({ odds }) => odds,
  favourite: ({ chances }) => chances,
  underCap: ({ odds, cap }) => odds.map((price) => (price <= cap ? price : 0)),
  ...Object.fromEntries(Array.from({ length: 8 }, (_, at) => [`member${at}`, byChance])),
});

class Club {
  readonly #book = createBook({
    openingBankroll: 0,
    version: BOOK_VERSION,
    rules: { table: true, points: {} },
  } as BookConfig);
  readonly #points = this.#book.club.points;
  readonly #matches = PRIORS.map((chances, place) => this.#open(place + 1, chances));
  /** For each member and match: the outcome, and the tenths of a point that it would give. */
  readonly #picks = new Map<string, { pick: number; tenths: number }[]>();

  pickAll(actor: string, likes: (match: Match, place: number) => number[]): void {
    const likings = this.#matches.map(likes);
    const keenness = likings.map((each) => Math.max(...each));
    const picks = this.#matches.map(({ worth }, place) => {
      const [fixtureId, first, pick] = [place + 1, place - (place % 10), best(likings[place]!)];
      const joker = first + best(keenness.slice(first, first + 10)) === place;
      this.#send({ type: "setPick", actor, fixtureId, winner: WINNERS[pick] });
      if (joker) this.#send({ type: "setJoker", actor, fixtureId, joker });
      return { pick, tenths: Math.round(worth[pick]! * (joker ? 20 : 10)) };
    });
    this.#picks.set(actor, picks);
  }

  /** Returns the champions among the members and this expert. */
  play(results: number[], expert: string): string[] {
    for (const [place, result] of results.entries()) {
      const facts = { state: "final", score: SCORES[result] };
      this.#send({ type: "recordFacts", actor: "admin", fixtureId: place + 1, facts, reason: "Again" }, 1);
    }
    const table = this.#points
      .table(1)
      .filter((row) => row.userId === expert || !row.userId.startsWith("expert"));
    equal(table.length, MEMBERS.length + 1);
    for (const row of table) {
      const right = this.#picks.get(row.userId)!.filter(({ pick }, place) => pick === results[place]);
      equal(row.points, right.reduce((sum, { tenths }) => sum + tenths, 0) / 10);
    }
    return table
      .filter(({ points }) => points === table[0]!.points)
      .map((row) => row.userId.replace(/\d+$/, ""));
  }

  #open(fixtureId: number, chances: number[]): Match {
    const odds = chances.map((chance) => Math.floor(100 / (chance * 1.01)) / 100);
    const names = { ref: `${fixtureId}`, competition: "League", participants: ["North", "South"] };
    const offer = { fixtureId, market: "1x2", odds: odds.map((price) => Math.round(price * 10_000)) };
    this.#send({ type: "putFixture", actor: "admin", ...names, startsAt: 1, markets: [] });
    this.#send({ type: "openRound", actor: "system", round: Math.ceil(fixtureId / 10), offers: [offer] });
    const { options } = this.#points.viewOf(userId("gambler"), 1, fixtureId, 0)!;
    return { chances, odds, worth: options.map(({ points }) => points), cap: this.#points.gameOf()!.cap };
  }

  #send(command: object, at = 0): void {
    const { outcome } = this.#book.apply(command as Command, { index: this.#book.index + 1, at } as Entry);
    if (outcome.status !== "accepted") throw new Error(JSON.stringify(outcome));
  }
}

function trueChances(chances: number[]): number[] {
  const raw = chances.map((chance) => chance * Math.exp(0.15 * normal()));
  return raw.map((chance) => chance / (raw[0]! + raw[1]! + raw[2]!));
}

function championsOf(seasons: number): string[] {
  const club = new Club();
  const truths = Array.from({ length: seasons }, () => PRIORS.map(trueChances));
  for (const [member, likes] of MEMBERS) club.pickAll(member, likes);
  for (const [season, truth] of truths.entries())
    club.pickAll(`expert${season}`, ({ worth }, place) =>
      worth.map((points, at) => points * truth[place]![at]!),
    );
  return truths.flatMap((truth, season) =>
    club.play(
      truth.map((chances) => draw(chances)),
      `expert${season}`,
    ),
  );
}

test("knowledge wins a season, and no simple habit does", { timeout: PATIENCE_MS }, async ({ annotate }) => {
  const titles: Record<string, number> = { expert: 0, gambler: 0, favourite: 0, underCap: 0 };
  for (let left = SEASONS; left > 0; left -= SEASONS_A_BOOK)
    for (const champion of championsOf(Math.min(left, SEASONS_A_BOOK)))
      if (champion in titles) titles[champion]!++;
  await annotate(`Titles in ${SEASONS} seasons: ${JSON.stringify(titles)}`);
  if (SEASONS < COUNTED_FROM) return;
  const { expert, ...habits } = titles;
  expect(expert).toBeGreaterThanOrEqual(0.4 * SEASONS);
  expect(Math.max(...Object.values(habits))).toBeLessThanOrEqual(0.15 * SEASONS);
});
