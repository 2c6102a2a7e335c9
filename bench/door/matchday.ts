// The book of `visit`, `door` and `machines`: a season's matches with ten markets each, and customers with money.
import type {
  NodeProcess,
  TestCluster,
} from "../../packages/node-server/test/integration/support/cluster.ts";
import { forEach, freshKey, MONEY } from "../load/bettors.ts";

const [MATCHES, MARKETS] = [380, 10];
/** The front page reads this many matches. The customers bet on these. */
const IN_SIGHT = 40;
const ODDS = 2.8;
const HOUR_MS = 3_600_000;

export interface Matchday {
  readonly firstScreenPath: string;
  /** The pages of releases up to 0.4.0 read these two instead. */
  readonly outlinePath: string;
  readonly fixturesPath: string;
  /** The main markets of the matches in sight, and the odds of each of their outcomes. */
  readonly games: readonly number[];
  readonly odds: number;
}

/** Sends a body to `POST /api/fixtures` as an admin. @returns the body of the answer */
type Importer = (body: object) => Promise<Readonly<Record<string, unknown>>>;

export function importerAt(node: NodeProcess): Importer {
  return async (body) => (await node.ask("POST", "/api/fixtures", { as: "admin", body })).body;
}

/** @param size the number of seasons' worth of matches */
export async function openMatchday(importer: Importer, size = 1): Promise<Matchday> {
  const totals = Array.from({ length: MARKETS - 1 }, (_, at) => ({
    type: "total",
    line: at + 0.5,
    pricing: { odds: [1.9, 1.9] },
  }));
  const fixtures = Array.from({ length: MATCHES * size }, (_, match) => ({
    ref: `match-${match}`,
    competition: `League ${match % 10}`,
    participants: [`Home ${match}`, `Away ${match}`],
    startsAt: new Date(Date.now() + (2 + match) * HOUR_MS).toISOString(),
    markets: [{ type: "1x2", pricing: { odds: [ODDS, ODDS, ODDS], margin: 10_000_000 } }, ...totals],
  }));
  const inSight = await importMatches(importer, fixtures.slice(0, IN_SIGHT));
  for (let from = IN_SIGHT; from < fixtures.length; from += IN_SIGHT)
    await importMatches(importer, fixtures.slice(from, from + IN_SIGHT));
  const now = new Date().toISOString();
  return {
    firstScreenPath: `/api/first-screen?resultsFrom=${now}&today=${now}`,
    outlinePath: `/api/offer?resultsFrom=${now}`,
    fixturesPath: `/api/fixtures?ids=${inSight.map(({ fixtureId }) => fixtureId).join()}`,
    games: inSight.flatMap(({ gameIds = [] }) => gameIds.slice(0, 1)),
    odds: ODDS,
  };
}

async function importMatches(importer: Importer, fixtures: readonly object[]) {
  const body = await importer({ fixtures });
  const items = (body["items"] ?? []) as { fixtureId: number; gameIds?: number[] }[];
  if (items.length === 0 || items.some(({ gameIds }) => gameIds === undefined))
    throw new Error(`the matches were not imported: ${JSON.stringify(body).slice(0, 500)}`);
  return items;
}

/** Customers with money, who come one after another. Each brings a token that no node has seen. */
export class Customers {
  readonly #issuer: TestCluster["issuer"];
  readonly #count: number;
  #made = 0;
  /** The tokens of those who come next. A visit takes one off the end. */
  readonly tokens: string[] = [];

  private constructor({ issuer }: TestCluster, count: number) {
    this.#issuer = issuer;
    this.#count = count;
  }

  static async fund(cluster: TestCluster, count: number): Promise<Customers> {
    const { leader } = await cluster.roles();
    const names = Array.from({ length: count }, (_, number) => `customer-${number}`);
    await forEach(names, async (as) => {
      const paid = await leader.ask("POST", "/api/deposits", {
        as,
        body: { amount: MONEY },
        key: freshKey(),
      });
      if (paid.status !== 201) throw new Error(`a deposit was refused: ${JSON.stringify(paid.body)}`);
    });
    return new Customers(cluster, count);
  }

  /** Replaces the used tokens. Signing takes time, so it happens between two runs. */
  async signIn(): Promise<void> {
    const inAnHour = Math.floor((Date.now() + HOUR_MS) / 1_000);
    const fresh = Array.from({ length: this.#count - this.tokens.length }, () => {
      const number = this.#made++;
      // Two tokens of one customer differ in their ends.
      const expires = inAnHour + Math.floor(number / this.#count);
      return this.#issuer.token(`customer-${number % this.#count}`, "bettor", { expires });
    });
    this.tokens.unshift(...(await Promise.all(fresh)).toReversed());
  }
}
