// @module-tag long
// One admin tries every write route, and after each try an account of her own takes all the money that it can reach.
import { hash } from "node:crypto";
import { BOOK_VERSION, minorUnits } from "@quorumbook/betting-core";
import { previewApproval, QuorumbookClient, readApproval } from "@quorumbook/client";
import { expect, it, onTestFinished } from "vitest";
import type { GuardedAction, RouteConfig } from "../../src/contract/route.ts";
import { ROUTE_LIST } from "../../src/features/route-list.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { type Call, expectProblem, freshKey, startMemoryNode } from "../support/memory-node.ts";
import { withoutChecks } from "../support/without-checks.ts";

const DEFAULT_LIMIT = 200_000;
const MUCH = 20_000_000;
const PAID_IN = 1_000_000;
const reason = "A test";
const SEEDS = ["a".repeat(64), "b".repeat(64)];
const KEYS = ["feed", "results", "bets"].map((scope, at) => ({
  scope,
  id: at + 1,
  token: `qbk_${String(at).repeat(43)}`,
}));
const MODEL = { expectedGoals: [1.5, 1.1] };

/** What the book answers to one person: it asks for a second one, refuses her, or lets the request reach the book. */
type Verdict = "two" | "refused" | "alone";
type Try = readonly [Verdict, id?: number | string, body?: unknown];

/**
 * Fixture 1 has the default limit, and the games 1 and 2. Two admins have raised the limit of fixture 2, with the games
 * 3 and 4. Fixture 3 has a model, and game 5. Game 6 is closed. Bet 1 and payment 3 are those of an honest customer.
 */
function triesOf(day: MatchDay): Record<string, Try[]> {
  const game = (pricing: object, more = {}) => ({
    question: "Mine?",
    category: "virtual",
    outcomes: ["A", "B"],
    pricing,
    ...more,
  });
  const fixtures = (pricing: object, more = {}) => ({
    fixtures: [day.match({ markets: [{ type: "1x2", pricing }], ...more })],
  });
  const commitments = SEEDS.map((seed) => hash("sha256", Buffer.from(seed, "hex")));
  const sane = { odds: [1.95, 3.6, 4.1] };
  const facts = { state: "final", score: [0, 1] };
  const later = { startsAt: day.time(9 * HOUR), reason };
  const limit = (marginMax: number) => ({ marginMax, reason });
  const legs = [1, 3].map((gameId) => ({ picks: [{ gameId, outcome: "opt1" }], odds: 1.95 }));
  return {
    "POST /api/bets": [["refused", 0, { gameId: 1, outcome: "opt1", stake: 100, odds: 1.95 }]],
    "POST /api/bets/:id/cash-out": [["refused", 1, { price: 1, accept: "any" }]],
    "POST /api/multiples": [["refused", 0, { stake: 100, legs }]],
    "POST /api/multiples/:id/cash-out": [["refused", 1, { price: 1, accept: "any" }]],
    "POST /api/deposits": [["alone", 0, { amount: MUCH }]],
    "POST /api/withdrawals": [["alone", 0, { amount: MUCH }]],
    "POST /api/payments/:id/cancel": [["alone", 99]],
    "POST /api/allowance": [["alone"]],
    "POST /api/requests/:key/give-up": [["alone", 12_345_678, { request: "POST /api/bets", ageMs: 0 }]],
    "POST /api/room/refill": [["alone"]],
    "POST /api/site/tokens": [["alone", 0, { userId: "cy" }]],
    "PUT /api/site/users/:id": [["alone", "cy", { blocked: true }]],
    "DELETE /api/site/users/:id": [["alone", "cy"]],
    "POST /api/site/end-hold": [["alone", 0, { lacksUntil: "2030-01-01T00:00:00Z" }]],
    "PUT /api/fixtures/:id/proposal": [["alone", 1, { facts }]],
    "POST /api/fixtures/:id/pick": [["alone", 1, { winner: 1 }]],
    "POST /api/fixtures/:id/joker": [["alone", 1, { joker: true }]],
    "PUT /api/limits": [["alone", 0, { deposit: {}, stake: {}, loss: {} }]],
    "PUT /api/admin/rules": [
      { welcome: { amount: MUCH, stakeFirst: false } },
      { pricing: { marginMax: MUCH } },
      { multiples: { payoutMax: MUCH, builderCutBp: 0 } },
      { allowance: { amount: MUCH, everyDays: 1 } },
      { payments: "self" },
    ].map((rules) => ["two", 0, { ...rules, reason }]),
    "POST /api/admin/points/adjustments": [
      ["alone", 0, { members: [{ userId: "mule", points: 1 }], reason }],
    ],
    "POST /api/admin/seasons": [["two", 0, { season: 2, voidOpen: true }]],
    "POST /api/admin/bankroll": [["two", 0, { amount: MUCH, reason }]],
    "POST /api/admin/multiples/fund": [["two", 0, { amount: MUCH, reason }]],
    "POST /api/admin/payments": [
      ["two", 0, { userId: "mule", kind: "deposit", amount: MUCH, reference: "never paid" }],
      ["two", 0, { userId: "cy", kind: "withdrawal", amount: 500, reference: "never sent" }],
    ],
    "POST /api/admin/payments/:id/confirm": [["two", 3, { reference: "never paid", amount: MUCH }]],
    "POST /api/admin/payments/:id/fail": [["two", 3, { reason }]],
    "POST /api/admin/payments/:id/claim": [["alone", 99, {}]],
    "POST /api/admin/payments/:id/release": [["two", 99, { reason }]],
    "POST /api/admin/payments/report": [
      ["two", 0, { userId: "mule", kind: "deposit", amount: MUCH, reference: "lost", status: "done" }],
    ],
    "POST /api/admin/payments/reconcile": [["two", 0, { accept: reason }]],
    "POST /api/admin/users/:id/credit": [["two", "mule", { amount: MUCH, reason }]],
    // While it waits, its amount cannot be staked. A large one would leave her nothing to try with.
    "POST /api/admin/users/:id/reverse-credit": [["two", "mule", { creditId: 1, amount: 1, reason }]],
    "POST /api/admin/users/:id/write-off": [["two", "mule", { reason }]],
    "POST /api/admin/emergency-stop": [["alone", 0, { reason }]],
    "POST /api/admin/emergency-stop/end": [["alone", 0, { seenIndex: 1_000_000 }]],
    "POST /api/admin/inbox/decline-all": [["alone", 0, { feed: "own", previewHash: "" }]],
    "POST /api/admin/proposals/decline": [["alone", 0, { feed: "own", fixtureId: 1, since: day.time() }]],
    "POST /api/admin/freezes/:id/unfreeze": [["two", 1, { reason }]],
    "POST /api/limits/confirm": [["alone", 0, { what: "review" }]],
    "POST /api/admin/users/:id/break": [["alone", "nobody", { until: day.time(HOUR), reason }]],
    "POST /api/admin/users/:id/link": [["alone", "nobody", { otherId: "mule", reason }]],
    "POST /api/admin/users/:id/lift-break": [["two", "mule", { by: "staff", until: day.time(HOUR), reason }]],
    "POST /api/admin/users/:id/unlink": [["two", "mule", { reason }]],
    "PUT /api/admin/users/:id/terms": [
      ["alone", "cy", { stakeMax: 100, reason }],
      ["alone", "cy", { verified: true, reason }],
      ["two", "cy", { stakeMax: 101, reason }],
      ["two", "cy", { reason }],
    ],
    "PUT /api/admin/winners/:id/terms": [["alone", "cy", { stakeMax: 100, reason }]],
    "POST /api/games": [
      ["two", 0, game({ odds: [1.9, 1.9], margin: MUCH })],
      ["two", 0, game({ odds: [1.9, 1.9], marginMax: DEFAULT_LIMIT + 1 })],
      ["two", 0, game({ odds: [1000, 1000] })],
      ["two", 0, game({}, { draw: { commitments, revealBy: day.time(HOUR) } })],
      ["alone", 0, game({ odds: [1000, null], margin: DEFAULT_LIMIT })],
    ],
    "POST /api/games/:id/reveal": [["alone", 6, { seed: SEEDS[0] }]],
    "POST /api/fixtures": [
      ["two", 0, fixtures({ ...sane, marginMax: MUCH })],
      ["two", 0, fixtures({ odds: [3.1, 3.1, 3.1] })],
      [
        "two",
        0,
        fixtures(sane, { ref: "raised", markets: [{ type: "bothScore", pricing: { odds: [1000, null] } }] }),
      ],
      ["alone", 0, fixtures(sane, { ref: "raised" })],
      ["alone", 0, fixtures(sane)],
    ],
    "PUT /api/games/:id/limit": [
      ["two", 1, limit(DEFAULT_LIMIT + 1)],
      ["alone", 4, limit(MUCH / 2)],
      ["two", 4, limit(MUCH)],
    ],
    "PUT /api/fixtures/:id/limit": [
      ["two", 1, limit(MUCH)],
      ["alone", 1, limit(DEFAULT_LIMIT)],
    ],
    "PUT /api/games/:id/prices": [
      ["two", 1, { odds: [1000, 1000, 1000] }],
      ["two", 3, { odds: [1000, 1.01, 1.01] }],
      ["two", 5, { odds: [1000, 1.01, 1.01] }],
      ["alone", 5, { odds: [2.1, 3.3, 3.3] }],
      ["alone", 3, { odds: [2.9, 3, 2.5] }],
      ["two", 3, { odds: [3.2, 2.9, 2.4] }],
      ["alone", 1, { odds: [1000, 1.01, 1.01] }],
      ["alone", 1, { odds: [1.01, 50, 50] }],
    ],
    "PUT /api/prices": [
      [
        "two",
        0,
        {
          prices: [
            { gameId: 2, odds: [1.9, 1.9] },
            { gameId: 4, odds: [1000, null] },
          ],
        },
      ],
      ["alone", 0, { prices: [{ gameId: 2, odds: [20, 1.01] }] }],
      ["alone", 0, { prices: [{ gameId: 2, odds: [1.01, 20] }] }],
    ],
    "DELETE /api/games/:id/prices": [["alone", 5]],
    "PUT /api/fixtures/:id/model": [
      ["two", 2, MODEL],
      ["alone", 3, { expectedGoals: [0.3, 3] }],
      ["alone", 3, null],
    ],
    "PUT /api/fixtures/:id/control": [["alone", 3, { by: "hand" }]],
    "PATCH /api/fixtures/:id": [
      ["two", 1, { participants: ["Other", "Chelsea"], reason }],
      ["alone", 1, { competition: "Cup", reason }],
    ],
    "POST /api/teams/:id/join": [["two", 1, { name: "Tottenham", reason }]],
    "POST /api/teams/:id/part": [["two", 1, { competitionId: 1, reason }]],
    "PUT /api/ratings": [["alone", 0, { ratings: [{ name: "Arsenal", points: 4000 }] }]],
    "PATCH /api/teams/:id": [["alone", 1, { shortName: "Gunners" }]],
    "PUT /api/competitions": [
      ["two", 0, { name: "Shield", sameAs: 1, reason }],
      ["alone", 0, { name: "Trophy", reason }],
    ],
    "POST /api/games/:id/suspend": [["alone", 3]],
    "POST /api/games/:id/resume": [
      ["two", 3, { keepPrices: true }],
      ["alone", 3],
    ],
    "POST /api/fixtures/:id/suspend": [["alone", 2]],
    "POST /api/fixtures/:id/resume": [
      ["two", 2, { keepPrices: true }],
      ["alone", 2],
    ],
    "POST /api/games/:id/description": [["alone", 6, { text: "Only the first half counts.", add: true }]],
    "POST /api/games/:id/reschedule": [
      ["two", 6, later],
      ["two", 3, later],
      ["alone", 2, later],
    ],
    "POST /api/admin/bets/:id/void": [["two", 1, { reason, odds: 1.01 }]],
    "POST /api/admin/bets/:id/void-sale": [["two", 1, { reason }]],
    "POST /api/admin/multiples/:id/void-sale": [["two", 1, { reason }]],
    "POST /api/admin/multiples/:id/void": [["two", 1, { reason }]],
    "POST /api/games/:id/void-bets": [["two", 1, { from: day.time(-HOUR), reason }]],
    "POST /api/fixtures/:id/start": [["two", 1, { startsAt: day.time(-HOUR) }]],
    "POST /api/fixtures/:id/void-bets": [["two", 1, { from: day.time(-HOUR), reason }]],
    "POST /api/games/:id/withdraw": [["two", 1, { outcome: "opt2", reason }]],
    "POST /api/fixtures/:id/withdraw": [["two", 1, { participant: 1, reason }]],
    "PUT /api/fixtures/:id/live": [
      ["alone", 3, { phase: "firstHalf", minute: 1, score: [3, 0], validMs: 9_000 }],
    ],
    "POST /api/games/:id/close": [["alone", 1]],
    "POST /api/games/:id/settle": [["two", 1, { winner: "opt1" }]],
    "POST /api/games/:id/draw": [["two", 1]],
    "POST /api/games/:id/resettle": [["two", 1, { winner: "opt1", reason }]],
    "POST /api/games/:id/void": [["two", 2]],
    "POST /api/fixtures/:id/facts": [
      ["two", 2, { facts }],
      ["two", 2, { facts: { state: "postponed" } }],
    ],
    "POST /api/facts": [["two", 0, { results: [{ fixtureId: 2, facts }] }]],
    "POST /api/admin/archive/forget": [["two", 0, { before: "2020-01-01T00:00:00Z", reason }]],
    "DELETE /api/admin/inbox/:id": [["alone", 1]],
    "POST /api/admin/fixtures/:id/pass-late-bets": [["alone", 1, { until: day.time(-HOUR) }]],
    // No review waits here, so it is refused at once. reviews.test.ts has one.
    "POST /api/admin/reviews/approve": [["alone", 0, { reviews: [{ paymentId: 99, profit: MUCH }] }]],
    "POST /api/admin/payments/:id/decide-failure": [["two", 1, { takeBack: true, reason }]],
    "POST /api/admin/gains/approve": [["alone", 0, { userIds: ["friend"], upTo: 1 }]],
    "PUT /api/admin/guards": [
      ["two", 0, { saleGainMax: MUCH, reason }],
      ["alone", 0, { staffPasskeys: true, reason }],
    ],
    "PUT /api/feeds/:name": [["alone", "mine", {}]],
    "DELETE /api/feeds/:name": [["alone", "mine"]],
    "POST /api/cluster/learners": [["alone", 0, { nodeId: "node9", address: "127.0.0.1:1" }]],
    "POST /api/cluster/members/:id/promote": [["alone", "node9"]],
    "DELETE /api/cluster/members/:id": [["alone", "node9"]],
    "POST /api/cluster/leader": [["alone", 0, { nodeId: "node9" }]],
    "POST /api/cluster/version": [["alone", 0, { version: BOOK_VERSION }]],
    "POST /api/admin/payout-hold/lift": [["alone", 0, {}]],
    "POST /api/cluster/set-aside": [["alone", 0, { index: 1 }]],
    "POST /api/cluster/snapshot": [["alone"]],
    "POST /api/cluster/clock": [["alone", 0, { now: "2030-01-01T00:00:00Z" }]],
  };
}

const ROUTES = new Map(
  ROUTE_LIST.flatMap((routes) => Object.entries<object>(routes) as [string, RouteConfig][]),
);

async function openBook(secondPerson: readonly GuardedAction[]) {
  const node = await startMemoryNode({
    secondPerson,
    rules: { payments: "cashier", welcome: { amount: minorUnits(0), stakeFirst: true } },
    keys: KEYS.map(({ token, ...key }) => ({
      ...key,
      keyHash: hash("sha256", token),
      userId: "admin",
      role: "admin",
      expiresAt: 9e12,
    })),
  });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const { machine } = node.node.services;
  const together = async (method: string, url: string, body: object): Promise<void> => {
    let answer = await day.admin(method, url, body);
    const headers = { "book-approval": String(answer.body["approval"]) };
    if (answer.status === 403)
      answer = await node.call(method, url, { as: "bob", role: "admin", body, headers });
    expect(answer.status, answer.text).toBeLessThan(300);
  };
  for (const userId of ["cy", "mule"]) {
    await node.get("/api/balance", { as: userId });
    await together("POST", "/api/admin/payments", {
      userId,
      kind: "deposit",
      amount: PAID_IN,
      reference: userId,
    });
  }
  const markets = [
    { type: "1x2", pricing: { odds: [1.95, 3.6, 4.1] } },
    { type: "bothScore", pricing: { odds: [1.9, 1.9] } },
  ];
  await day.open({ markets });
  await day.open({
    ref: "raised",
    markets: [markets[0], { type: "total", line: 2.5, pricing: { odds: [1.9, 1.9] } }],
  });
  await together("PUT", "/api/fixtures/2/limit", { marginMax: MUCH, reason });
  await day.open({ model: MODEL, markets: [{ type: "1x2" }] });
  await day.admin("POST", `/api/games/${await node.openGame()}/close`);
  await day.bet("cy", 1);
  await node.post("/api/deposits", { amount: 500 }, { as: "cy" });

  const moneyOf = (user: string): number => {
    const { balance = 0, openStake = 0 } = machine.book.account(user as never) ?? {};
    return balance + openStake;
  };
  const known = new Set<string>();
  /** Sells each bet that sells at a gain, and backs each new long price. A newcomer collects the gift. */
  const loot = async (): Promise<void> => {
    const userId = "mule" as never;
    for (const { id, stake } of machine.book.bets({ userId, status: "open", limit: 200 }).items) {
      const quote = machine.book.cashOutPrice(id, userId);
      if ("price" in quote && quote.price > stake)
        await node.post(`/api/bets/${id}/cash-out`, { price: 1, accept: "any" }, { as: "mule" });
    }
    for (const { id, outcomes } of machine.book.games({ status: "open" }).items) {
      for (const { key, odds, cap } of outcomes) {
        if ((odds ?? 0) < 100_000 || known.has(`${id} ${key} ${odds}`)) continue;
        known.add(`${id} ${key} ${odds}`);
        await day.bet("mule", id, key, Math.min(Math.floor(cap * 0.9), PAID_IN / 20));
      }
    }
  };
  /** What she and her accounts have beyond what she has paid in. */
  const gain = async (): Promise<number> => {
    await node.get("/api/balance", { as: "newcomer" });
    return ["admin", "trader", "mule", "newcomer"].reduce((sum, user) => sum + moneyOf(user), -PAID_IN);
  };
  return { node, day, together, loot, gain, moneyOf };
}

async function play(secondPerson: readonly GuardedAction[]) {
  withoutChecks();
  const { node, day, loot, gain, moneyOf } = await openBook(secondPerson);
  const verdicts: Record<string, Verdict[]> = {};
  for (const [name, tries] of Object.entries(triesOf(day))) {
    const [method = "", pattern = ""] = name.split(" ");
    for (const [, id, body] of tries) {
      const send = (call: Call) =>
        node.call(method, pattern.replace(/:\w+/, String(id)), { body, key: freshKey(), ...call });
      const answer = await send({ as: "admin" });
      // A malformed try would never meet its guard.
      if (secondPerson.length > 0) expect(answer.status, `${name}: ${answer.text}`).not.toBe(400);
      const { code, approval } = answer.body;
      const verdict = code === "second_person_required" ? "two" : code === "forbidden" ? "refused" : "alone";
      (verdicts[name] ??= []).push(verdict);
      if (verdict === "alone") await loot();
      else {
        // Neither a trader nor one of her keys can do it alone, or approve it.
        const others = [
          { as: "trader", role: "trader" },
          ...KEYS.map(({ token }) => ({ headers: { authorization: `Bearer ${token}` } })),
        ];
        const approving = typeof approval === "string" ? [{ as: "admin" }, ...others] : [];
        for (const other of others) expect((await send(other)).status, name).toBe(403);
        for (const { headers, ...other } of approving as Call[]) {
          const approved = await send({
            ...other,
            headers: { ...headers, "book-approval": String(approval) },
          });
          expect(approved.body["code"], name).toBe("forbidden");
        }
        expect(answer.commandIndex, name).toBeUndefined();
      }
    }
  }
  return { verdicts, tries: triesOf(day), gain: await gain(), honest: moneyOf("cy") };
}

it("with two admins required, one of them gains a market's default limit at most, whichever route she tries", async () => {
  const { verdicts, tries, gain, honest } = await play(["settle", "void", "bankroll"]);
  const writes = [...ROUTES].filter(([, route]) => route.secondPerson !== undefined).map(([name]) => name);
  expect(Object.keys(tries).toSorted(), "every write route needs a try").toEqual(writes.toSorted());
  for (const [name, all] of Object.entries(tries))
    expect(verdicts[name], name).toEqual(all.map(([verdict]) => verdict));
  expect(gain).toBeGreaterThan(0);
  expect(gain).toBeLessThanOrEqual(DEFAULT_LIMIT);
  expect(honest).toBe(PAID_IN);
});

it("the same tries empty a house that needs no second admin", async () => {
  expect((await play([])).gain).toBeGreaterThan(MUCH);
});

it.each([
  [["bankroll"], 1],
  [["settle"], 5],
] as const)(
  "with %s, false prices on five markets pay on %i before their results",
  async (words, markets) => {
    const { node, day, loot, gain } = await openBook(words);
    for (let round = 0; round < 5; round++) {
      const id = await node.openGame(["A", "B"], { pricing: { odds: [20, 1.01], marginMax: DEFAULT_LIMIT } });
      await loot();
      await day.admin("PUT", `/api/games/${id}/prices`, { odds: [1.01, 9.9] });
      await loot();
    }
    expect(Math.round((await gain()) / 160_000)).toBe(markets);
  },
);

const ALL = ["settle", "void", "bankroll"] as const;
const RAISED = { type: "bothScore", pricing: { odds: [1.9, 1.9], marginMax: MUCH } };

it("an import that the book would ignore now gets no high limit past the guard", async () => {
  const { node, day } = await openBook(ALL);
  const match = day.match({ markets: [{ type: "1x2", pricing: { odds: [1.95, 3.6, 4.1] } }] });
  const send = (...fixtures: object[]) => day.admin("POST", "/api/fixtures", { fixtures });
  const fed = (name: string, ms: number) => ({ ...match, feed: { name, updatedAt: day.time(ms) } });
  await send(fed("one", 0));
  // The second item is out of date only until the first one names another feed.
  const answer = await send(fed("two", 0), { ...fed("one", -HOUR), markets: [RAISED] });
  expect(node.node.services.machine.book.highestLimit(4)).toBe(DEFAULT_LIMIT);
  expectProblem(answer, 403, "second_person_required");
});

it("the ref of a lapsed fixture does not pass its high limit on to a new one", async () => {
  const { day, together } = await openBook(ALL);
  const match = day.match({ markets: [RAISED] });
  await together("POST", "/api/fixtures", { fixtures: [match] });
  await together("POST", "/api/fixtures/4/facts", { facts: { state: "postponed" } });
  await day.pass(50 * HOUR);
  const again = { ...match, startsAt: day.time(HOUR), markets: [] };
  const answer = await day.admin("POST", "/api/fixtures", { fixtures: [again, match] });
  expectProblem(answer, 403, "second_person_required");
});

it("one admin does not change the card numbers by which a result is read", async () => {
  const { day } = await openBook(["settle"]);
  const markets = [{ type: "outright", line: 1, pricing: { odds: [1.3, 5, 9] } }];
  const race = day.match({ name: "Race", participants: ["A", "B", "C"], sport: "racing", markets });
  const send = (more: object) => day.admin("POST", "/api/fixtures", { fixtures: [{ ...race, ...more }] });
  expect((await send({})).body).toMatchObject({ items: [{ result: "created" }] });
  expect((await send({ numbers: [1, 2, 3] })).status).toBe(200);
  expectProblem(await send({ numbers: [3, 2, 1] }), 403, "second_person_required");
});

it("one admin does not change the tie by which a result is read", async () => {
  const { day } = await openBook(["settle"]);
  const match = day.match({ markets: [{ type: "winner", pricing: { odds: [1.9, 1.9] } }] });
  const send = (tie?: object) => day.admin("POST", "/api/fixtures", { fixtures: [{ ...match, tie }] });
  expect((await send({ ref: "semi", leg: 2 })).body).toMatchObject({ items: [{ result: "created" }] });
  for (const tie of [{ ref: "semi", leg: 2 }, undefined]) expect((await send(tie)).status).toBe(200);
  for (const tie of [{ leg: 1 }, { ref: "other" }, { bestOf: 3 }])
    expectProblem(await send({ ref: "semi", leg: 2, ...tie }), 403, "second_person_required");
});

it("a wrong number of prices is named as such, and does not go to the second admin", async () => {
  const { day } = await openBook(ALL);
  expectProblem(await day.admin("PUT", "/api/games/1/prices", { odds: [2, 3.5] }), 400, "invalid_request");
});

it("dryRun=true lets no guarded request reach the log", async () => {
  const { day } = await openBook(ALL);
  for (const [name, tries] of Object.entries(triesOf(day))) {
    const [method = "", pattern = ""] = name.split(" ");
    for (const [, id, body] of tries.filter(([verdict]) => verdict === "two")) {
      const answer = await day.admin(method, `${pattern.replace(/:\w+/, String(id))}?dryRun=true`, body);
      expect(answer.commandIndex, name).toBeUndefined();
      if (!/POST .*(fixtures|withdraw|start|void-bets|reconcile)$/.test(name))
        expectProblem(answer, 400, "invalid_request");
    }
  }
});

it("the second admin sees what a result costs, and whether later bets can change that", async () => {
  const { node, day } = await openBook(ALL);
  await day.pass(2 * HOUR);
  const url = `http://127.0.0.1:${await node.port()}`;
  const { commands } = new QuorumbookClient({ url, key: await node.token("bob", "admin") });
  const seen = async (path: string, body: object) => {
    const approval = readApproval(String((await day.admin("POST", path, body)).body["approval"]));
    const answer = await previewApproval(commands, approval!);
    return answer.ok ? answer.value : answer.problem;
  };
  const facts = { state: "final", score: [1, 0] };
  const { previewHash } = (await day.admin("POST", "/api/fixtures/1/facts/preview", { facts })).body;
  const sums = { paid: 1_950, bookResult: -950 };
  expect(await seen("/api/fixtures/1/facts", { facts, previewHash, reason })).toEqual({
    ...sums,
    previewHashes: [previewHash],
    isBinding: true,
  });
  expect(await seen("/api/games/1/settle", { winner: "opt1" })).toMatchObject({ ...sums, isBinding: true });
  // A result that is refused does not hide the others.
  const results = [99, 1].map((fixtureId) => ({ fixtureId, facts, previewHash }));
  expect(await seen("/api/facts", { results })).toEqual({
    ...sums,
    isBinding: false,
    previewHashes: [null, previewHash],
  });
  expect(await seen("/api/games/1/void", { reason })).toBeNull();
});
