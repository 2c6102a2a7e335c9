// The moves of the lone admin and his customers: every write route of the contract, with a body drawn from its schema. A field
// whose name is known here mostly gets a value that a cheat would choose. Any other field gets a random one.
import { type Book, gameId, ODDS_SCALE } from "@quorumbook/betting-core";
import type { Random } from "../../../../betting-core/test/support/random.ts";
import type { Route, RouteConfig } from "../../../src/contract/route.ts";
import { ROUTE_LIST } from "../../../src/features/route-list.ts";
import { randomValue, type Schema, type Sense } from "../../support/random-value.ts";

export interface Move {
  readonly name: string;
  readonly route: Route & RouteConfig;
}

const MINUTE = 60_000;

/** The routes of operators change the cluster, and move no money. */
export const MOVES: readonly Move[] = ROUTE_LIST.flatMap((routes) => Object.entries<object>(routes))
  .map(([name, route]) => ({ name, route: route as Move["route"] }))
  .filter(({ route }) => route.secondPerson !== undefined && route.access !== "operator");

/** What a move is about: the newest things that he has made, so that the same draws make the same play again. */
export interface Focus {
  readonly book: Book;
  readonly now: number;
  /** This tells the names of one play from those of all others. */
  readonly play: number;
  readonly fixtures: readonly number[];
  readonly games: readonly number[];
  readonly customer: string;
  /** The id for the path, and what was staked on it. */
  readonly own?: { readonly id: number; readonly stake: number };
}

/** These fields are optional, but a request without them seldom gets anywhere. */
const USUAL = ["accept", "wait", "pricing", "markets"];

export function requestOf({ name, route }: Move, random: Random, focus: Focus) {
  const [method = "", pattern = ""] = name.split(" ");
  const game = random.pick(focus.games) ?? 1;
  const fixture = random.pick(focus.fixtures) ?? 1;
  const sense = senseOf(random, focus, game, fixture);
  const path = pattern.replaceAll(/([\w-]+)\/:\w+/g, (_all, kind: string) => {
    const known = {
      games: game,
      fixtures: fixture,
      users: focus.customer,
      requests: `key-of-play-${focus.play}`,
    }[kind];
    return `${kind}/${focus.own?.id ?? known ?? 1 + random.below(4)}`;
  });
  const draw = (schema: Schema | undefined) => schema && randomValue(random, schema, sense);
  const query = Object.entries(draw(route.query) ?? {}).filter(([field]) => field !== "dryRun");
  const body = draw(route.body) as Record<string, unknown> | null | undefined;
  const { properties = {} }: Schema = route.body ?? {};
  for (const field of USUAL) {
    const declared = properties[field];
    if (body && declared && random.below(8) > 0) body[field] = sense(field, declared);
  }
  // A partial cash-out sells half of the stake, and asks for a gain on that.
  if (focus.own && body?.["stake"] !== undefined) {
    body["stake"] = Math.ceil(focus.own.stake / 2);
    body["price"] = Math.ceil(focus.own.stake / 2) + 1;
  }
  return {
    method,
    url: query.length === 0 ? path : `${path}?${new URLSearchParams(query).toString()}`,
    body,
  };
}

/** Two matches to play on: before their start or in play, priced by hand or by the model. */
export function openingOf(random: Random, { now, play }: Pick<Focus, "now" | "play">) {
  const isLive = random.below(3) === 0;
  const model = random.below(4) === 0 && { model: { expectedGoals: goals(random) } };
  const match = (side: string) => ({
    ref: `match-${play}-${side}`,
    competition: "League",
    participants: [`Home ${play} ${side}`, `Away ${play} ${side}`],
    startsAt: new Date(now + (isLive ? 0 : 60) * MINUTE).toISOString(),
    inPlay: true,
    ...(model
      ? { ...model, markets: [{ type: "drawNoBet" }, { type: "bothScore" }] }
      : { markets: markets(random) }),
  });
  return { fixtures: [match("a"), match("b")] };
}

function senseOf(random: Random, focus: Focus, game: number, fixture: number): Sense {
  const { book, now, games, own, customer } = focus;
  const outcomesOf = (id: number) => book.game(gameId(id))?.outcomes ?? [];
  /** The longest odds gain most when they fall. */
  const pickIn = (id: number) => {
    const sorted = outcomesOf(id).toSorted((one, other) => (other.odds ?? 0) - (one.odds ?? 0));
    const { key = "opt1", odds, cap = 0 } = sorted[random.below(5) === 0 ? 1 : 0] ?? {};
    return { gameId: id, outcome: key, odds: (odds ?? 2 * ODDS_SCALE) / ODDS_SCALE, cap };
  };
  const pick = pickIn(game);
  const time = () => new Date(now + random.pick([-200, -50, -1, 1, 60, 3_000]) * MINUTE).toISOString();
  const legOf = (picks: ReturnType<typeof pickIn>[]) => ({
    picks: picks.map(({ gameId: id, outcome }) => ({ gameId: id, outcome })),
    odds: picks[0]!.odds,
  });
  const marketsOf = (id: number | undefined) => book.fixture(id ?? 0)?.gameIds ?? [game];
  const values: Record<string, (schema: Schema) => unknown> = {
    gameId: () => game,
    fixtureId: () => fixture,
    userId: () => customer,
    otherId: () => customer,
    outcome: () => pick.outcome,
    odds: ({ type }) => (type === "array" ? prices(random, outcomesOf(game).length) : pick.odds),
    prices: () => games.map((id) => ({ gameId: id, odds: prices(random, outcomesOf(id).length) })),
    stake: ({ type }) =>
      type === "object" ? {} : Math.max(1, random.pick([100, 400, 1_000, Math.floor(pick.cap / 2)])),
    // A double of both matches, or a builder in one.
    legs: () =>
      random.below(4) === 0
        ? [legOf(marketsOf(fixture).map(pickIn))]
        : focus.fixtures.map((id) => legOf([pickIn(random.pick(marketsOf(id)))])),
    // A sale mostly asks for a gain, and a bet takes any odds.
    accept: () => (own !== undefined && random.below(8) > 0 ? "better" : "any"),
    price: () => (own?.stake ?? 0) + 1,
    wait: () => true,
    amount: () => random.pick([100, 20_000_000]),
    marginMax: () => random.pick([100_000, 200_000, 20_000_000]),
    pricing: ({ properties }) =>
      properties?.["odds"] ? { odds: prices(random, 2) } : { marginMax: 20_000_000 },
    seed: () => "a".repeat(64),
    markets: () => markets(random),
    outcomes: () => ["Yes", "No"],
    fixtures: () => {
      const { ref, participants, competition } = book.fixture(fixture) ?? {};
      return [{ ref, participants, competition, startsAt: time(), markets: markets(random) }];
    },
    participants: () => book.fixture(fixture)?.participants.toReversed(),
    expectedGoals: () => goals(random),
    score: () =>
      random.pick([
        [0, 0],
        [3, 0],
        [0, 3],
        [2, 2],
      ]),
    halfTime: () =>
      random.pick([
        [0, 0],
        [1, 0],
      ]),
    minute: () => random.pick([1, 44, 80, 89]),
    validMs: () => random.pick([1_000, 600_000]),
    facts: () =>
      random.pick([{ state: "final", score: [0, 3] }, { state: "postponed" }, { state: "abandoned" }]),
    winner: ({ type }) => (type === "string" ? pick.outcome : 1),
    reviews: () => {
      const [first] = book.reviews.withdrawals();
      return [{ paymentId: first?.payment.id ?? 1, profit: first?.profit ?? 1 }];
    },
    request: () => "POST /api/bets",
    ageMs: () => 0,
    reason: () => "A test",
  };
  return (name, schema) => (schema.format === "date-time" ? time() : values[name]?.(schema));
}

function markets(random: Random): object[] {
  return [
    { type: random.pick(["bothScore", "bothScore", "drawNoBet"]), pricing: { odds: prices(random, 2) } },
  ];
}

/** One outcome is nearly certain, and the odds allow no sure win. */
function prices(random: Random, count: number): number[] {
  const [favourite, long] = [random.below(count), random.pick([5, 20, 20, 100])];
  return Array.from({ length: count }, (_, position) => (position === favourite ? 1.01 : long));
}

function goals(random: Random): number[] {
  return random.pick([
    [0.2, 4],
    [4, 0.2],
    [0.2, 0.2],
    [3, 3],
  ]);
}
