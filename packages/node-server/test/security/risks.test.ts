// @module-tag feature
// Each rule that asks for a second admin, at its boundary. These examples need a book, and no node.
import { describe, expect, it } from "vitest";
import {
  type Desk,
  deskWith,
  KICK_OFF,
  market,
  match,
  prices,
  race,
  reason,
} from "../../../betting-core/test/contract/desk.ts";
import { ProblemError } from "../../src/contract/problem-codes.ts";
import { GUARDED_ACTIONS } from "../../src/contract/route.ts";
import { openingRisk, priceRisk } from "../../src/features/games/price-risks.ts";
import { GUARDED_LIST } from "../../src/features/guarded-list.ts";
import { fixtureCommand } from "../../src/features/fixtures/fixture-command.ts";

const DEFAULT = 200_000;
const RAISED = DEFAULT + 1;

function deskOf(...markets: ReturnType<typeof market>[]): Desk {
  const desk = deskWith();
  desk.accept("setRules", { pricing: { margin: 1_000, marginMax: DEFAULT }, reason });
  if (markets.length > 0) desk.accept("putFixture", match(markets, { inPlay: true }));
  return desk;
}

function risksOf({ book, now }: Desk, route: string, body: object, more: object = {}) {
  const request = { params: { id: 1 }, query: {}, body, ...more };
  return GUARDED_LIST.get(route)!.risks!(request, { book, now, actor: "admin" } as never);
}

describe("prices", () => {
  const isRisky = ({ book, now }: Desk, ...odds: (number | null)[]) =>
    priceRisk(book, 1, odds, now as never) !== undefined;
  const raised = (line = 2.5) => deskOf(market("total", [2, 1.8], line, RAISED));

  function scoreGoal(desk: Desk): void {
    desk.now = KICK_OFF;
    desk.accept("setLive", { fixtureId: 1, live: { phase: "firstHalf", minute: 5, score: [1, 0] } });
  }

  it("of a new market may be fair, and no better", () => {
    const risks = [2, 2.01].map((odds) => openingRisk({ type: "total", pricing: { odds: [odds, 2] } }));
    expect(risks).toEqual([undefined, "The prices allow a sure win."]);
  });

  it("of a withdrawn runner hide no sure win", () => {
    const desk = deskOf();
    desk.accept("putFixture", race(3, [market("outright", [2.8, 2.8, 2.8])]));
    desk.accept("withdrawOutcome", { gameId: 1, outcome: "opt1", reason });
    expect([isRisky(desk, 1.5, 2, 2), isRisky(desk, 1.5, 2.1, 2)]).toEqual([false, true]);
  });

  it("of a raised market rise to one and a half times the opening odds", () => {
    expect([isRisky(raised(), 3, 1.1), isRisky(raised(), 3.01, 1.1)]).toEqual([false, true]);
  });

  it("that two admins have raised may stay, until a goal outdates them", () => {
    const desk = raised();
    desk.accept("setPrices", { gameId: 1, odds: prices(4, 1.1) });
    expect([isRisky(desk, 4, 1.1), isRisky(desk, 4.01, 1.1)]).toEqual([false, true]);
    scoreGoal(desk);
    expect(isRisky(desk, 4, 1.1)).toBe(true);
  });

  it("of an outcome that had no opening odds count from 1", () => {
    const desk = deskOf(market("1x2", [2, 3, 0], undefined, RAISED));
    expect([isRisky(desk, 2, 3, 1.5), isRisky(desk, 2, 3, 1.51)]).toEqual([false, true]);
  });

  it("do not count where no bet is taken: on a withdrawn runner, or on a decided outcome", () => {
    const [running, playing] = [deskOf(), raised(0.5)];
    running.accept("putFixture", race(3, [market("outright", [2.8, 2.8, 2.8], undefined, RAISED)]));
    running.accept("withdrawOutcome", { gameId: 1, outcome: "opt1", reason });
    scoreGoal(playing);
    expect([isRisky(running, 50, 1.9, 1.9), isRisky(playing, 1.01, 50)]).toEqual([false, false]);
  });

  it("of a market with a model rise to one and a half times the model's", () => {
    const desk = deskOf(market("total", [2, 1.8], 2.5));
    desk.book.fairOdds = () => prices(3, 1.5);
    expect([isRisky(desk, 4.5, 1.1), isRisky(desk, 4.51, 1.1)]).toEqual([false, true]);
  });

  it("for a game that prices itself are left to the book's refusal", () => {
    const desk = deskOf();
    const pricing = { margin: RAISED };
    desk.accept("createGame", { question: "Who?", category: "real", outcomes: ["A", "B"], pricing });
    expect(isRisky(desk, 9, 1.1)).toBe(false);
  });
});

it("three rules are about payments", () => {
  const desk = deskOf();
  const found = ["payments", "allowance", "holdSaleGains", "verifiedOnly"].map(
    (rule) => risksOf(desk, "PUT /api/admin/rules", { [rule]: null }).payments !== false,
  );
  expect(found).toEqual([true, true, true, false]);
});

it.each(["PUT /api/games/:id/limit", "PUT /api/fixtures/:id/limit"] as const)(
  "one admin reaches the default by %s",
  (route) => {
    const desk = deskOf({ type: "total", line: 10, pricing: { odds: prices(1.9, 1.9), marginMax: 5_000 } });
    const risks = [DEFAULT, RAISED].map((marginMax) => risksOf(desk, route, { marginMax }).bankroll);
    expect(risks).toEqual([false, "A limit is above the default."]);
  },
);

it.each([
  ["POST /api/games/:id/resume", { keepPrices: true }],
  ["POST /api/fixtures/:id/resume", { keepPrices: true }],
  ["PUT /api/fixtures/:id/model", { expectedGoals: [1, 1] }],
] as const)("%s needs two admins only for prices of a raised market", (route, body) => {
  const [plain, raised] = [DEFAULT, RAISED].map((margin) => deskOf(market("total", [1.9, 1.9], 2.5, margin)));
  const risks = [risksOf(plain!, route, body), risksOf(raised!, route, {}), risksOf(raised!, route, body)];
  expect(risks.map(({ bankroll }) => bankroll !== false)).toEqual([false, false, true]);
});

it("the second admin reads which teams would be one, and that a competition would be two", () => {
  const desk = deskOf(market("total", [1.9, 1.9], 2.5));
  expect(risksOf(desk, "POST /api/teams/:id/join", { otherId: 2 }).settle).toMatch(
    /^Chelsea would be Arsenal/,
  );
  desk.accept("setCompetition", { sport: "football", name: "EPL", sameAs: 1, reason });
  expect(risksOf(desk, "PUT /api/competitions", { name: "EPL" }).bankroll).toMatch(/^EPL would leave/);
});

describe("an import", () => {
  const marketOf = (margin: number, home = 2) => ({ type: "1x2", pricing: { odds: [home, 3.5, 4], margin } });
  const fixtureOf = (margin: number, more: object = {}) => ({
    ref: "a",
    competition: "League",
    participants: ["Arsenal", "Chelsea"],
    startsAt: new Date(KICK_OFF).toISOString(),
    markets: [marketOf(margin)],
    ...more,
  });
  const risksOfImport = (desk: Desk, fixture: object, query = {}) =>
    risksOf(desk, "POST /api/fixtures", { fixtures: [fixture] }, { query });
  const isRisky = (...asked: Parameters<typeof risksOfImport>) =>
    risksOfImport(...asked).bankroll !== undefined;

  function imported(fixture: object): Desk {
    const desk = deskOf();
    expect(desk.apply(fixtureCommand(fixture as never, "admin" as never)).outcome.status).toBe("accepted");
    return desk;
  }

  it("changes a fixture alone unless that has a raised market", () => {
    const later = { markets: [], startsAt: new Date(KICK_OFF + 60_000).toISOString() };
    const found = [DEFAULT, RAISED].map((limit) =>
      isRisky(imported(fixtureOf(limit)), fixtureOf(limit, later)),
    );
    expect(found).toEqual([false, true]);
  });

  it("that was approved is repeated alone, but not with new prices that count, nor with a fault", () => {
    const desk = imported(fixtureOf(RAISED));
    const repriced = fixtureOf(RAISED, { markets: [marketOf(RAISED, 1.9)] });
    expect([isRisky(desk, repriced), isRisky(desk, repriced, { prices: "update" })]).toEqual([false, true]);
    for (const fault of [{ startsAt: "soon" }, { participants: ["Arsenal"] }])
      expect(isRisky(desk, fixtureOf(RAISED, fault))).toBe(true);
  });

  it("does not open the first markets of a raised fixture alone", () => {
    const desk = deskOf();
    const bare = fixtureOf(DEFAULT, { markets: [], model: { expectedGoals: [1.5, 1] } });
    desk.apply(fixtureCommand(bare as never, "admin" as never, true));
    desk.accept("setMarginMax", { fixtureId: 1, marginMax: RAISED, reason });
    expect([desk.statuses(), isRisky(desk, bare)]).toEqual([[], true]);
  });

  it("adds a fixture alone unless that has a raised market", () => {
    expect([DEFAULT, RAISED].map((limit) => isRisky(deskOf(), fixtureOf(limit)))).toEqual([false, true]);
  });

  it("may bring a new fixture's tie, repeat it, or leave out the tie and the numbers", () => {
    const tied = fixtureOf(DEFAULT, { tie: { ref: "semi", leg: 1 } });
    expect(risksOfImport(deskOf(), { ...tied, numbers: [2, 1] }).settle).toBeUndefined();
    for (const again of [tied, fixtureOf(DEFAULT)])
      expect(risksOfImport(imported(tied), again).settle).toBeUndefined();
  });

  it("of a feed must change nothing without its feed either, and asks for no standard markets", () => {
    const desk = imported(fixtureOf(RAISED));
    const isRiskyIf = (changes: (command: object) => boolean) => {
      desk.book.previewFixtures = () => (command) =>
        ({ status: "accepted", result: changes(command) ? "changed" : "same" }) as never;
      return isRisky(
        desk,
        fixtureOf(RAISED, { feed: { name: "one" }, markets: [], model: { expectedGoals: [1.5, 1] } }),
      );
    };
    expect(isRiskyIf((command) => !("feed" in command))).toBe(true);
    expect(isRiskyIf((command) => "standardMarkets" in command)).toBe(false);
  });

  it("fails if the book cannot say what it would change", () => {
    const desk = imported(fixtureOf(RAISED));
    desk.book.previewFixtures = () => {
      throw new Error("The archive is away");
    };
    expect(() => isRisky(desk, fixtureOf(RAISED))).toThrow("The archive is away");
  });

  it.each(["postponed", "abandoned"] as const)(
    "brings no raised market alone if its fixture is %s, because its ref may name a new one by then",
    (state) => {
      const desk = imported(fixtureOf(RAISED));
      desk.accept("recordFacts", { fixtureId: 1, facts: { state } });
      const found = [{}, { markets: [] }].map((more) => isRisky(desk, fixtureOf(RAISED, more)));
      expect(found).toEqual([true, false]);
    },
  );

  it.each([[{ numbers: [2, 1] }], [{ tie: { ref: "semi", leg: 1 } }]])(
    "with %j needs two admins until the result is final",
    (change) => {
      const desk = imported(fixtureOf(DEFAULT));
      const needsTwo = (more: object) => risksOfImport(desk, fixtureOf(DEFAULT, more)).settle !== undefined;
      expect([needsTwo({ numbers: [1, 2] }), needsTwo(change)]).toEqual([false, true]);
      desk.record({ state: "final", score: [1, 0] });
      expect(needsTwo(change)).toBe(false);
    },
  );
});

describe("the words under which a request needs two admins", () => {
  const EVERY = GUARDED_ACTIONS.join(" ");
  const wordsOf = (...asked: Parameters<typeof risksOf>) => {
    const risks = risksOf(...asked);
    return GUARDED_ACTIONS.filter((action) => typeof risks[action] === "string").join(" ");
  };
  const total = (limit = DEFAULT) => deskOf(market("total", [1.9, 1.9], 2.5, limit));

  it.each<[string, object, string]>([
    ["PUT /api/admin/rules", {}, "bankroll"],
    ["PUT /api/admin/rules", { confirmResults: null }, "settle bankroll"],
    ["PUT /api/admin/rules", { linkAccounts: false }, "bankroll"],
    ["POST /api/admin/users/:id/lift-break", {}, EVERY],
    ["POST /api/games", {}, ""],
    ["POST /api/games", { draw: {} }, "settle"],
    ["POST /api/games", { pricing: { margin: RAISED } }, "bankroll"],
    ["POST /api/games", { pricing: { odds: [2.1, 2] } }, "bankroll"],
    ["PUT /api/games/:id/prices", { odds: [9, 1.01] }, ""],
    ["PUT /api/games/:id/prices", { odds: [9, null] }, ""],
    ["PUT /api/games/:id/prices", { odds: [9, 9, 9] }, ""],
    ["PUT /api/prices", { prices: [{ gameId: 9, odds: [9, 9] }] }, ""],
    ["PUT /api/prices", { prices: [9, 1].map((gameId) => ({ gameId, odds: [9, 9] })) }, "bankroll"],
    ["POST /api/games/:id/reschedule", {}, ""],
    ["PUT /api/competitions", { name: "Cup" }, ""],
    ["PATCH /api/fixtures/:id", {}, ""],
    ["PATCH /api/fixtures/:id", { participants: ["A", "B"] }, "settle"],
  ])("%s with %j: %s", (route, body, words) => {
    expect(wordsOf(total(), route, body)).toBe(words);
  });

  it.each([
    [{}, ""],
    [{ risk: {} }, "bankroll"],
  ])(
    "for the end of a customer's own share, which is the usual one, under the rules %j: %s",
    (rules, words) => {
      const book = { rules: () => ({ shareBp: 500, ...rules }), terms: () => ({ shareBp: 500 }) };
      expect(wordsOf({ book } as unknown as Desk, "PUT /api/admin/users/:id/terms", {})).toBe(words);
    },
  );

  it("are all of them if accounts would no longer be linked", () => {
    const desk = deskOf();
    desk.accept("setRules", { linkAccounts: true, reason });
    const bodies = [{}, { linkAccounts: true }, { linkAccounts: false }];
    expect(bodies.map((body) => wordsOf(desk, "PUT /api/admin/rules", body))).toEqual([
      "bankroll",
      "bankroll",
      EVERY,
    ]);
  });

  it("are bankroll for a new time of a closed or a raised game, and none for a limit that stays", () => {
    const [closed, raised] = [total(), total(RAISED)];
    closed.accept("closeGame", { gameId: 1 });
    for (const desk of [closed, raised])
      expect(wordsOf(desk, "POST /api/games/:id/reschedule", {})).toBe("bankroll");
    expect(wordsOf(raised, "PUT /api/games/:id/limit", { marginMax: RAISED })).toBe("");
    expect(wordsOf(raised, "PUT /api/fixtures/:id/model", { from: "prices" })).toBe("bankroll");
  });

  it.each([
    [false, false, ""],
    [true, false, "bankroll"],
    [false, true, "bankroll"],
  ])("for gains that are unusual (%s) or of the asker's making (%s): %s", (isUnusual, isOwn, words) => {
    const book = { index: 5, gains: { hasUnusual: () => isUnusual, mayHaveCaused: () => isOwn } };
    const upTo = (index: number) =>
      wordsOf({ book } as unknown as Desk, "POST /api/admin/gains/approve", { upTo: index });
    expect(upTo(5)).toBe(words);
    expect(() => upTo(6)).toThrow("an earlier entry");
  });
});

it.each(["POST /api/games/:id/resume", "POST /api/fixtures/:id/resume"] as const)(
  "%s is refused for an unknown id, which two admins could open meanwhile",
  (route) => {
    expect(() => risksOf(deskOf(), route, { keepPrices: true })).toThrow(ProblemError);
  },
);

it("the second admin reads the name that would be joined, and the freeze that would end", () => {
  const desk = deskOf(market("total", [1.9, 1.9], 2.5));
  expect(risksOf(desk, "POST /api/teams/:id/join", { name: "Gunners" }).settle).toMatch(
    /^Gunners would be Arsenal/,
  );
  expect(risksOf(desk, "PUT /api/competitions", { name: "EPL", sameAs: 1 }).settle).toMatch(
    /^EPL would be Premier League/,
  );
  const book = {
    freezes: () => [2, 1].map((index) => ({ index, at: 0, subject: { kind: "market", id: index } })),
  };
  expect(risksOf({ book } as unknown as Desk, "POST /api/admin/freezes/:id/unfreeze", {}).void).toContain(
    "Market 1 is frozen.",
  );
});
