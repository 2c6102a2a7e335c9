// Twelve members play the example season through the book, with the default game. The true chances differ a little from
// the prices, and only the expert knows them. Eight members pick at random by the prices' chances.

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
const SEASONS = budget(10, COUNTED_FROM, 1);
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

type Match = Record<"chances" | "truth" | "odds" | "worth", number[]> & { readonly cap: number };

const random = new Random(1);
const unit = (): number => random.below(2 ** 30) / 2 ** 30;
const normal = (): number => Math.sqrt(-2 * Math.log(1 - unit())) * Math.cos(2 * Math.PI * unit());
const draw = ([home = 0, level = 0]: number[], at = unit()): number =>
  Number(at >= home) + Number(at >= home + level);
const best = (values: number[]): number => values.indexOf(Math.max(...values));
const byChance = ({ chances }: Match): number[] => [0, 0, 0].with(draw(chances), 1 + unit());

/** How much each member likes each outcome. The joker goes to the pick that they like best in the round. */
const MEMBERS = Object.entries<(match: Match) => number[]>({
  expert: ({ truth, worth }) => truth.map((chance, at) => chance * worth[at]!),
  gambler: ({ odds }) => odds,
  favourite: ({ chances }) => chances,
  underCap: ({ odds, cap }) => odds.map((price) => (price <= cap ? price : 0)),
  ...Object.fromEntries(Array.from({ length: 8 }, (_, at) => [`member${at}`, byChance])),
});

function playSeason() {
  const rules = { payments: "none", table: true, points: {} };
  const book = createBook({ openingBankroll: 1e12, version: BOOK_VERSION, rules } as BookConfig);
  const { points } = book.club;
  const tenths = new Map<string, number>();
  let at = 0;
  const send = (command: object) => book.apply(command as Command, { index: book.index + 1, at } as Entry);
  for (let round = 1; round <= PRIORS.length / 10; round++) {
    const matches = PRIORS.slice(10 * round - 10, 10 * round).map((chances, place) => {
      const fixtureId = 10 * round - 9 + place;
      const odds = chances.map((chance) => Math.floor(100 / (chance * 1.01)) / 100);
      const markets = [{ type: "1x2", pricing: { odds: odds.map((price) => Math.round(price * 10_000)) } }];
      const names = { ref: `${fixtureId}`, competition: "League", participants: [`H${place}`, `A${place}`] };
      send({ type: "putFixture", actor: "admin", ...names, startsAt: at + 1, markets });
      send({ type: "openRound", actor: "system", round, offers: [points.offerOf(fixtureId)] });
      const worth = points.viewOf(userId("expert"), 1, fixtureId, at)!.options.map((each) => each.points);
      const raw = chances.map((chance) => chance * Math.exp(0.15 * normal()));
      const truth = raw.map((chance) => chance / (raw[0]! + raw[1]! + raw[2]!));
      return { fixtureId, chances, truth, odds, worth, cap: points.gameOf()!.cap, result: draw(truth) };
    });
    for (const [actor, likes] of MEMBERS) {
      const likings = matches.map(likes);
      const joker = best(likings.map((each) => Math.max(...each)));
      send({ type: "setJoker", actor, fixtureId: matches[joker]!.fixtureId, joker: true });
      for (const [place, { fixtureId, worth, result }] of matches.entries()) {
        const pick = best(likings[place]!);
        send({ type: "setPick", actor, fixtureId, winner: WINNERS[pick] });
        const gain = pick === result ? Math.round(worth[pick]! * (place === joker ? 20 : 10)) : 0;
        tenths.set(actor, (tenths.get(actor) ?? 0) + gain);
      }
    }
    at++;
    for (const { fixtureId, result } of matches)
      send({
        type: "recordFacts",
        actor: "admin",
        fixtureId,
        facts: { state: "final", score: SCORES[result] },
      });
  }
  return { table: points.table(1), tenths };
}

test("knowledge wins a season, and no simple habit does", { timeout: PATIENCE_MS }, async ({ annotate }) => {
  const titles: Record<string, number> = { expert: 0, gambler: 0, favourite: 0, underCap: 0 };
  for (let season = 0; season < SEASONS; season++) {
    const { table, tenths } = playSeason();
    expect(new Map(table.map((row) => [row.userId, Math.round(10 * row.points)]))).toEqual(tenths);
    for (const row of table) if (row.rank === 1 && row.userId in titles) titles[row.userId]!++;
  }
  await annotate(`Titles in ${SEASONS} seasons: ${JSON.stringify(titles)}`);
  if (SEASONS < COUNTED_FROM) return;
  const { expert, ...habits } = titles;
  expect(expert).toBeGreaterThanOrEqual(0.4 * SEASONS);
  expect(Math.max(...Object.values(habits))).toBeLessThanOrEqual(0.15 * SEASONS);
});
