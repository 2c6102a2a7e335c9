// Plays a season in 1 000 clubs, at the prices that a book with the recommended rules gives to guessed matches.
import {
  BOOK_VERSION,
  createBook,
  type Command,
  type Entry,
  type RulesChange,
} from "@quorumbook/betting-core";
import { expect, it } from "vitest";
import { RECOMMENDED } from "../../src/config/recommended.ts";

const CLUBS = 1_000;
const MATCHES = 380;
const ACTIVE = 10;
/** From a strong side at home to a strong side away. */
const GOALS = [
  [2.6, 0.6],
  [1.9, 0.9],
  [1.6, 1.1],
  [1.4, 1.3],
  [1.1, 1.5],
  [0.8, 2.1],
];

interface Priced {
  readonly odds: readonly number[];
  readonly chances: readonly number[];
}

function pricedMatches(rules: RulesChange): Priced[] {
  const book = createBook({
    openingBankroll: 1e9,
    version: BOOK_VERSION,
    rules: { payments: "none", ...rules },
  } as never);
  const apply = (command: object) =>
    book.apply(command as Command, { index: book.index + 1, at: 1 } as Entry);
  for (const [place, expectedGoals] of GOALS.entries()) {
    const model = { expectedGoals, guessed: true, overroundBp: rules.overroundBp ?? 1_500 };
    const match = {
      ref: `${place}`,
      competition: "League",
      participants: [`A${place}`, `B${place}`],
      startsAt: 1e6,
    };
    apply({ type: "putFixture", actor: "admin", ...match, markets: [{ type: "1x2", pricing: {} }], model });
  }
  for (const prices of book.modelPrices(book.at)) apply(prices);
  return book.games().items.map(({ outcomes }) => {
    const odds = outcomes.map((outcome) => outcome.odds! / 10_000);
    const sum = odds.reduce((total, price) => total + 1 / price, 0);
    return { odds, chances: odds.map((price) => 1 / price / sum) };
  });
}

/** The active members stake 10.00 on every match, and pick by the chances. The other one stakes 0.10 on the first. */
function shareOfIdleWinners(matches: readonly Priced[]): number {
  let seed = 1;
  const draw = ({ chances }: Priced): number => {
    seed = (seed * 48_271) % 2_147_483_647;
    const at = seed / 2_147_483_647;
    return at < chances[0]! ? 0 : at < chances[0]! + chances[1]! ? 1 : 2;
  };
  let wins = 0;
  for (let club = 0; club < CLUBS; club++) {
    const results = new Float64Array(ACTIVE);
    let idle = 0;
    for (let number = 0; number < MATCHES; number++) {
      const match = matches[number % matches.length]!;
      const winner = draw(match);
      const gain = (stake: number) =>
        (draw(match) === winner ? Math.floor(stake * match.odds[winner]!) : 0) - stake;
      if (number === 0) idle = gain(10);
      for (let member = 0; member < ACTIVE; member++) results[member]! += gain(1_000);
    }
    if (results.every((result) => result < idle)) wins++;
  }
  return wins / CLUBS;
}

it("a member who bets once beats ten active ones in at most 5 % of clubs, and in most without the rules", () => {
  const habits = RECOMMENDED.filter(({ kinds }) => kinds.includes("club")).map(({ rules }) => rules);
  const shares = [Object.assign({}, ...habits), {}].map((rules) => shareOfIdleWinners(pricedMatches(rules)));
  expect(shares[0]).toBeLessThanOrEqual(0.05);
  expect(shares[1]).toBeGreaterThan(0.5);
});
