// For each write of the contracts: a request that changes the book, and a later write to the same thing. Where a route
// needs two admins only for some requests, this is one of those.
import { hash, randomBytes } from "node:crypto";
import { SYSTEM, BOOK_VERSION } from "@quorumbook/betting-core";
import { expect } from "vitest";
import { roundsToOpen } from "../../src/features/points/open-rounds.ts";
import { injectFault } from "../support/inject-fault.ts";
import { HOUR } from "../support/match-day.ts";
import { freshKey } from "../support/memory-node.ts";
import { type Body, reason, type Scene, type Write } from "./scene.ts";
import { SITE_KEY, siteOptions } from "../support/site-node.ts";

/** It sets the scene, and returns the two writes. The later one may depend on the response to the first. */
export type Case = (s: Scene) => Promise<readonly [Write, Write | ((first: Body) => Write | Promise<Write>)]>;

const NO_LIMITS = { deposit: {}, stake: {}, loss: {} };
const SALE = { price: 1, accept: "any" };
const SURE_WIN = [3, 3];
const HIGH_LIMIT = 5_000_000;
const LONG_AGO = "2020-01-01T00:00:00Z";
const final = (...score: number[]) => ({ facts: { state: "final", score }, reason });
const model = (...expectedGoals: number[]) => ({ expectedGoals });
const twice = (write: Write) => [write, write] as const;
const pair = (request: string, first: unknown, later: unknown, as?: string) =>
  [
    [request, first, as],
    [request, later, as],
  ] as const;

const BETS: Record<string, Case> = {
  async "POST /api/bets"(s) {
    const { body, user } = await s.single((await s.game()).id);
    return [["POST /api/bets", body, user], ({ bet }) => [`POST /api/admin/bets/${bet.id}/void`, { reason }]];
  },
  async "POST /api/bets/:id/cash-out"(s) {
    const { id, user } = await s.single((await s.game()).id);
    return [
      [`POST /api/bets/${id}/cash-out`, SALE, user],
      [`POST /api/admin/bets/${id}/void-sale`, { reason }],
    ];
  },
  async "POST /api/admin/bets/:id/void"(s) {
    const game = await s.game();
    const { id, user, body } = await s.single(game.id);
    return [
      [`POST /api/admin/bets/${id}/void`, { reason }],
      ["POST /api/bets", body, user],
    ];
  },
  async "POST /api/admin/bets/:id/void-sale"(s) {
    const { id, user } = await s.single((await s.game()).id);
    const sale: Write = [`POST /api/bets/${id}/cash-out`, SALE, user];
    await s.must(...sale);
    return [[`POST /api/admin/bets/${id}/void-sale`, { reason }], sale];
  },
  async "POST /api/multiples"(s) {
    const { body, user } = await s.multiple();
    return [
      ["POST /api/multiples", body, user],
      ({ multiple }) => [`POST /api/admin/multiples/${multiple.id}/void`, { reason }],
    ];
  },
  async "POST /api/multiples/:id/cash-out"(s) {
    const { id, user } = await s.multiple();
    return [
      [`POST /api/multiples/${id}/cash-out`, SALE, user],
      [`POST /api/admin/multiples/${id}/void-sale`, { reason }],
    ];
  },
  async "POST /api/admin/multiples/:id/void"(s) {
    const { id, user, body } = await s.multiple();
    return [
      [`POST /api/admin/multiples/${id}/void`, { reason }],
      ["POST /api/multiples", body, user],
    ];
  },
  async "POST /api/admin/multiples/:id/void-sale"(s) {
    const { id, user } = await s.multiple();
    const sale: Write = [`POST /api/multiples/${id}/cash-out`, SALE, user];
    await s.must(...sale);
    return [[`POST /api/admin/multiples/${id}/void-sale`, { reason }], sale];
  },
  async "POST /api/games/:id/void-bets"(s) {
    const { id, path } = await s.game();
    const { user, body } = await s.single(id);
    return [
      [`POST ${path}/void-bets`, { from: LONG_AGO, reason }],
      ["POST /api/bets", body, user],
    ];
  },
  async "POST /api/fixtures/:id/void-bets"(s) {
    const { gameId, path } = await s.fixture();
    const { user, body } = await s.single(gameId);
    return [
      [`POST ${path}/void-bets`, { from: LONG_AGO, inSlices: true, reason }],
      ["POST /api/bets", body, user],
    ];
  },
  async "POST /api/admin/fixtures/:id/pass-late-bets"(s) {
    const { id } = await s.playedFixture();
    return pair(
      `POST /api/admin/fixtures/${id}/pass-late-bets`,
      { until: s.time(-HOUR) },
      { until: s.time() },
    );
  },
};

/** A market whose limit is above the default, so that changing it needs two admins. */
async function raisedFixture(s: Scene, fields: object = {}) {
  const fixture = await s.fixture(fields);
  await s.must(`PUT ${fixture.path}/limit`, { marginMax: HIGH_LIMIT, reason });
  return fixture;
}

async function closedGame(s: Scene) {
  const game = await s.game();
  await s.single(game.id);
  await s.must(`POST ${game.path}/close`, {});
  return game.path;
}

const GAMES: Record<string, Case> = {
  "POST /api/games": async () => [
    ["POST /api/games", { question: "A gift?", outcomes: ["Yes", "No"], odds: SURE_WIN }],
    ({ id }) => [`POST /api/games/${id}/void`, {}],
  ],
  async "POST /api/games/:id/suspend"(s) {
    const { path } = await s.game();
    return [[`POST ${path}/suspend`], [`POST ${path}/resume`]];
  },
  async "POST /api/games/:id/resume"(s) {
    const { game } = await raisedFixture(s);
    await s.must(`POST ${game}/suspend`);
    return [[`POST ${game}/resume`, { keepPrices: true }], [`POST ${game}/suspend`]];
  },
  async "POST /api/games/:id/close"(s) {
    const { path } = await s.game();
    return [[`POST ${path}/close`], [`POST ${path}/reschedule`, { closesAt: s.time(HOUR), reason }]];
  },
  async "POST /api/games/:id/reschedule"(s) {
    const path = await closedGame(s);
    return [[`POST ${path}/reschedule`, { closesAt: s.time(HOUR), reason }], [`POST ${path}/close`]];
  },
  async "POST /api/games/:id/void"(s) {
    const path = await closedGame(s);
    return [[`POST ${path}/void`], [`POST ${path}/resettle`, { winner: "opt1", voided: true, reason }]];
  },
  async "POST /api/games/:id/settle"(s) {
    const path = await closedGame(s);
    return [
      [`POST ${path}/settle`, { winner: "opt1" }],
      [`POST ${path}/resettle`, { winner: "opt2", reason }],
    ];
  },
  async "POST /api/games/:id/resettle"(s) {
    const path = await closedGame(s);
    await s.must(`POST ${path}/settle`, { winner: "opt1" });
    return pair(`POST ${path}/resettle`, { winner: "opt2", reason }, { winner: "opt1", reason });
  },
  async "POST /api/games/:id/withdraw"(s) {
    const { path } = await s.game({ outcomes: ["A", "B", "C", "D"], odds: [3, 3, 3, 3] });
    return pair(`POST ${path}/withdraw`, { outcome: "opt1", reason }, { outcome: "opt2", reason });
  },
  "POST /api/games/:id/description": async (s) =>
    pair(`POST ${(await s.game()).path}/description`, { text: "By a coin" }, { text: "By dice" }),
  async "POST /api/games/:id/draw"(s) {
    const { path } = await s.game({ category: "virtual" });
    return [[`POST ${path}/draw`], [`POST ${path}/resettle`, { push: true, reason }]];
  },
  async "POST /api/games/:id/reveal"(s) {
    const seeds = [randomBytes(32), randomBytes(32)];
    const draw = { commitments: seeds.map((seed) => hash("sha256", seed)), revealBy: s.time(HOUR) };
    const { path } = await s.game({ category: "virtual", draw });
    await s.must(`POST ${path}/close`);
    const [first, last] = seeds.map((seed) => ({ seed: seed.toString("hex") }));
    return pair(`POST ${path}/reveal`, first, last, "ann");
  },
  "PUT /api/games/:id/prices": async (s) =>
    pair(`PUT ${(await s.game()).path}/prices`, { odds: SURE_WIN }, { odds: [1.5, 1.5] }),
  async "PUT /api/prices"(s) {
    const games = [await s.game(), await s.game()];
    const all = (odds: number[]) => ({ prices: games.map(({ id }) => ({ gameId: id, odds })) });
    return pair("PUT /api/prices", all(SURE_WIN), all([1.5, 1.5]));
  },
  async "DELETE /api/games/:id/prices"(s) {
    const { game } = await s.fixture({ markets: undefined, model: model(1.5, 1.2) });
    const byHand: Write = [`PUT ${game}/prices`, { odds: [2, 3, 3] }];
    await s.must(...byHand);
    return [[`DELETE ${game}/prices`], byHand];
  },
  async "PUT /api/games/:id/limit"(s) {
    const { path } = await s.game();
    return pair(`PUT ${path}/limit`, { marginMax: HIGH_LIMIT, reason }, { marginMax: 60_000, reason });
  },
};

const FIXTURES: Record<string, Case> = {
  async "POST /api/fixtures"(s) {
    const { match } = await raisedFixture(s);
    const at = (hours: number) => ({ fixtures: [{ ...match, startsAt: s.time(hours * HOUR) }] });
    return pair("POST /api/fixtures", at(26), at(2));
  },
  async "PATCH /api/fixtures/:id"(s) {
    const named = () => ({ participants: [freshKey(), freshKey()], reason });
    return pair(`PATCH ${(await s.fixture()).path}`, named(), named());
  },
  async "POST /api/fixtures/:id/suspend"(s) {
    const { path } = await s.fixture();
    return [[`POST ${path}/suspend`], [`POST ${path}/resume`]];
  },
  async "POST /api/fixtures/:id/resume"(s) {
    const { path } = await raisedFixture(s);
    await s.must(`POST ${path}/suspend`);
    return [[`POST ${path}/resume`, { keepPrices: true }], [`POST ${path}/suspend`]];
  },
  "POST /api/fixtures/:id/facts": async (s) =>
    pair(`POST ${(await s.playedFixture()).path}/facts`, final(1, 0), final(0, 1)),
  async "POST /api/facts"(s) {
    const fixtures = [await s.playedFixture(), await s.playedFixture()];
    const all = ({ facts }: { facts: object }) => ({
      results: fixtures.map(({ id }) => ({ fixtureId: id, facts })),
      reason,
    });
    return pair("POST /api/facts", all(final(1, 0)), all(final(0, 1)));
  },
  async "POST /api/fixtures/:id/start"(s) {
    const { path } = await s.playedFixture();
    const at = (hours: number) => ({ startsAt: s.time(-hours * HOUR), reason });
    return pair(`POST ${path}/start`, at(4.5), at(3.5));
  },
  async "PUT /api/fixtures/:id/live"(s) {
    const { path } = await s.fixture({ inPlay: true });
    await s.pass(HOUR);
    const live = (goals: number) => ({ phase: "firstHalf", minute: 1, score: [goals, 0] });
    return pair(`PUT ${path}/live`, live(0), live(1));
  },
  "PUT /api/fixtures/:id/model": async (s) =>
    pair(`PUT ${(await raisedFixture(s)).path}/model`, model(1.5, 1.2), model(1, 2)),
  "PUT /api/fixtures/:id/control": async (s) =>
    pair(`PUT ${(await s.fixture()).path}/control`, { by: "hand" }, { by: "feed" }),
  async "PUT /api/fixtures/:id/limit"(s) {
    const { path } = await s.fixture();
    return pair(`PUT ${path}/limit`, { marginMax: HIGH_LIMIT, reason }, { marginMax: 60_000, reason });
  },
  async "POST /api/fixtures/:id/withdraw"(s) {
    const markets = [{ type: "outright", pricing: { odds: [3, 3, 3, 3] } }];
    const { path } = await s.fixture({ name: "A race", participants: ["A", "B", "C", "D"], markets });
    return pair(`POST ${path}/withdraw`, { participant: 1, reason }, { participant: 2, reason });
  },
  "PUT /api/feeds/:name": async () => pair("PUT /api/feeds/one", { quotaLeft: 2 }, { quotaLeft: 1 }),
  async "POST /api/admin/inbox/decline-all"(s) {
    const [{ id: fixtureId }, since] = [await s.playedFixture(), s.time()];
    const proposals = [{ kind: "result", fixtureId, reason, since, facts: final(1, 0).facts }];
    await s.must("PUT /api/feeds/four", { proposals });
    const { previewHash } = await s.must("POST /api/admin/inbox/decline-all?dryRun=true", { feed: "four" });
    return [
      ["POST /api/admin/inbox/decline-all", { feed: "four", previewHash }],
      ["PUT /api/feeds/five", { proposals }],
    ];
  },
  async "POST /api/admin/proposals/decline"(s) {
    const [{ id: fixtureId }, since] = [await s.playedFixture(), s.time()];
    const report = (score: number[]): Write => [
      "PUT /api/feeds/three",
      { proposals: [{ kind: "result", fixtureId, reason, since, facts: { state: "final", score } }] },
    ];
    await s.must(...report([1, 0]));
    return [["POST /api/admin/proposals/decline", { feed: "three", fixtureId, since }], report([2, 0])];
  },
  async "DELETE /api/feeds/:name"(s) {
    const report: Write = ["PUT /api/feeds/two", { quotaLeft: 2 }];
    await s.must(...report);
    return [["DELETE /api/feeds/two"], report];
  },
};

const TEAMS: Record<string, Case> = {
  async "PUT /api/ratings"(s) {
    const { name } = await s.team();
    const rated = (points: number) => ({ ratings: [{ name, points }] });
    return pair("PUT /api/ratings", rated(1_500), rated(1_600));
  },
  "PATCH /api/teams/:id": async (s) =>
    pair(`PATCH ${(await s.team()).path}`, { shortName: "ONE" }, { shortName: "TWO" }),
  async "POST /api/teams/:id/join"(s) {
    const [{ path }, body] = [await s.team(), { name: "The Gunners", reason }];
    return [
      [`POST ${path}/join`, body],
      [`POST ${path}/part`, body],
    ];
  },
  async "POST /api/teams/:id/part"(s) {
    const [{ path }, body] = [await s.team(), { name: "The Blues", reason }];
    await s.must(`POST ${path}/join`, body);
    return [[`POST ${path}/part`, body], ({ id }) => [`POST ${path}/join`, { otherId: id, reason }]];
  },
  async "PUT /api/competitions"(s) {
    const { id } = await s.must("PUT /api/competitions", { name: "The Cup", reason });
    return pair("PUT /api/competitions", { name: "Pokal", sameAs: id, reason }, { name: "Pokal", reason });
  },
};

const fileOf = async (s: Scene) => `/api/admin/users/${await s.customer()}`;

const CUSTOMERS: Record<string, Case> = {
  async "POST /api/deposits"(s) {
    const user = await s.customer();
    return [
      ["POST /api/deposits", { amount: 500 }, user],
      ["POST /api/withdrawals", { amount: 500 }, user],
    ];
  },
  "POST /api/withdrawals": async (s) => twice(["POST /api/withdrawals", { amount: 500 }, await s.customer()]),
  async "PUT /api/limits"(s) {
    const limits = (day: number) => ({ ...NO_LIMITS, stake: { day } });
    return pair("PUT /api/limits", limits(2_000), limits(1_000), await s.customer());
  },
  async "POST /api/limits/confirm"(s) {
    const user = await s.customer();
    const limit = (day: number): Write => ["PUT /api/limits", { ...NO_LIMITS, stake: { day } }, user];
    await s.must(...limit(1_000));
    await s.must(...limit(2_000));
    await s.pass(25 * HOUR);
    return [["POST /api/limits/confirm", { what: "limits" }, user], limit(500)];
  },
  async "PUT /api/admin/users/:id/terms"(s) {
    const request = `PUT ${await fileOf(s)}/terms`;
    await s.must(request, { stakeMax: 100, reason });
    return pair(request, { stakeMax: 900, reason }, { stakeMax: 200, reason });
  },
  async "PUT /api/admin/winners/:id/terms"(s) {
    const request = `PUT /api/admin/winners/${await s.customer()}/terms`;
    return pair(request, { stakeMax: 900, reason }, { stakeMax: 200, reason });
  },
  "POST /api/admin/users/:id/credit": async (s) =>
    twice([`POST ${await fileOf(s)}/credit`, { amount: 5_000, reason }]),
  async "POST /api/admin/users/:id/reverse-credit"(s) {
    const file = await fileOf(s);
    await s.must(`POST ${file}/credit`, { amount: 5_000, reason });
    const [{ creditId }] = (await s.must(`GET ${file}/transactions`)).items;
    return twice([`POST ${file}/reverse-credit`, { creditId, amount: 1_000, reason }]);
  },
  async "POST /api/admin/users/:id/write-off"(s) {
    const { id, path } = await s.game();
    const { user } = await s.single(id);
    await s.must(`POST ${path}/close`);
    await s.must(`POST ${path}/settle`, { winner: "opt1" });
    await s.must("POST /api/withdrawals", { amount: 10_900 }, user);
    await s.must(`POST ${path}/resettle`, { winner: "opt2", reason });
    return [
      [`POST /api/admin/users/${user}/write-off`, { reason }],
      ["POST /api/deposits", { amount: 500 }, user],
    ];
  },
  async "POST /api/admin/users/:id/break"(s) {
    const [file, until] = [await fileOf(s), s.time(48 * HOUR)];
    return [
      [`POST ${file}/break`, { until, reason }],
      [`POST ${file}/lift-break`, { by: "staff", until, reason }],
    ];
  },
  async "POST /api/admin/users/:id/lift-break"(s) {
    const [file, until] = [await fileOf(s), s.time(48 * HOUR)];
    const exclude: Write = [`POST ${file}/break`, { until, reason }];
    await s.must(...exclude);
    return [[`POST ${file}/lift-break`, { by: "staff", until, reason }], exclude];
  },
  async "POST /api/admin/users/:id/link"(s) {
    const file = await fileOf(s);
    return [
      [`POST ${file}/link`, { otherId: await s.customer(), reason }],
      [`POST ${file}/unlink`, { reason }],
    ];
  },
  async "POST /api/admin/users/:id/unlink"(s) {
    const file = await fileOf(s);
    const link: Write = [`POST ${file}/link`, { otherId: await s.customer(), reason }];
    await s.must(...link);
    return [[`POST ${file}/unlink`, { reason }], link];
  },
};

/** A bug makes a command fail, which freezes its game. A node takes only one such bug. */
async function failedEntry(s: Scene) {
  const { path } = await s.game();
  const { machine } = s.node.node.services;
  const after = s.book.index;
  const mend = injectFault(machine, (_work, command, index) => {
    if (index > after && command?.type === "suspendGame") throw new TypeError("a bug");
  });
  const { commandIndex: index } = await s.send([`POST ${path}/suspend`]);
  await expect.poll(() => machine.isRebuilding, { interval: 5 }).toBe(false);
  mend();
  return { index, path };
}

const HOUSE: Record<string, Case> = {
  "POST /api/admin/bankroll": async () => twice(["POST /api/admin/bankroll", { amount: 500, reason }]),
  "POST /api/admin/multiples/fund": async () =>
    twice(["POST /api/admin/multiples/fund", { amount: 500, reason }]),
  "PUT /api/admin/rules": async () =>
    pair("PUT /api/admin/rules", { stakeMin: 2, reason }, { stakeMin: 1, reason }),
  async "PUT /api/admin/guards"(s) {
    await s.must("PUT /api/admin/guards", { staffPasskeys: false, saleGainMax: 1_000_000, reason });
    return pair(
      "PUT /api/admin/guards",
      { saleGainMax: 3_000_000, reason },
      { saleGainMax: 2_000_000, reason },
    );
  },
  async "DELETE /api/admin/inbox/:id"(s) {
    const file = () =>
      s.node.log.submit({ type: "askApproval", actor: "eve", fingerprint: "f", request: "{}" } as never);
    const { index } = await file();
    return [
      [`DELETE /api/admin/inbox/${index}`],
      async () => (await file(), ["POST /api/admin/bankroll", { amount: 1, reason }]),
    ];
  },
  async "POST /api/admin/freezes/:id/unfreeze"(s) {
    const { index, path } = await failedEntry(s);
    return [[`POST /api/admin/freezes/${index}/unfreeze`, { reason }], [`POST ${path}/close`]];
  },
  async "POST /api/admin/gains/approve"(s) {
    const gain = async (user: string): Promise<Write> => {
      const { id, path } = await s.game({ odds: [20, 1.01] });
      await s.must("POST /api/deposits", { amount: 10_000 }, user);
      const body = { gameId: id, outcome: "opt1", stake: 10_000, odds: 20 };
      const { bet } = await s.must("POST /api/bets", body, user);
      await s.must(`PUT ${path}/prices`, { odds: [1.01, 20] });
      return [`POST /api/bets/${bet.id}/cash-out`, SALE, user];
    };
    const user = await s.customer();
    // Only the previous release can turn this rule on.
    await s.node.log.submit({
      type: "setRules",
      actor: SYSTEM,
      pendingMoney: true,
      reviewGains: true,
      reason,
    });
    await s.must(...(await gain(user)));
    return [["POST /api/admin/gains/approve", { userIds: [user], upTo: s.book.index }], () => gain(user)];
  },
  async "POST /api/admin/emergency-stop"(s) {
    await s.game({});
    return [
      ["POST /api/admin/emergency-stop", { reason }],
      () => ["POST /api/admin/emergency-stop/end", { seenIndex: s.node.node.services.gateway.index + 1 }],
    ];
  },
  // This case leaves the stop standing, so it must be the last one in its book.
  async "POST /api/admin/emergency-stop/end"(s) {
    const { emergencyStop, gateway } = s.node.node.services;
    await s.game({});
    await emergencyStop.pull(reason);
    return [
      ["POST /api/admin/emergency-stop/end", { seenIndex: gateway.index }],
      async () => (await emergencyStop.pull(reason), ["POST /api/admin/bankroll", { amount: 1, reason }]),
    ];
  },
};

const paid = (userId: string, amount: number) => ({ userId, kind: "deposit", amount, reference: freshKey() });
const credit = (user: string): Write => [`POST /api/admin/users/${user}/credit`, { amount: 1, reason }];

const PAYMENTS: Record<string, Case> = {
  async "POST /api/payments/:id/cancel"(s) {
    const { id, user } = await s.payment("deposit");
    return [
      [`POST /api/payments/${id}/cancel`, {}, user],
      ["POST /api/deposits", { amount: 500 }, user],
    ];
  },
  async "POST /api/admin/payments"(s) {
    const user = await s.customer();
    return pair("POST /api/admin/payments", paid(user, 500), { ...paid(user, 500), kind: "chargeback" });
  },
  async "POST /api/admin/payments/:id/confirm"(s) {
    const { path, user } = await s.payment("deposit");
    return [[`POST ${path}/confirm`, { reference: freshKey() }], credit(user)];
  },
  async "POST /api/admin/payments/:id/fail"(s) {
    const { path, user } = await s.payment("withdrawal");
    return [[`POST ${path}/fail`, { reason }], credit(user)];
  },
  async "POST /api/admin/payments/:id/claim"(s) {
    const { path } = await s.payment("withdrawal");
    return [[`POST ${path}/claim`], [`POST ${path}/release`, { reason }]];
  },
  async "POST /api/admin/payments/:id/release"(s) {
    const { path } = await s.payment("withdrawal");
    await s.must(`POST ${path}/claim`);
    return [[`POST ${path}/release`, { reason }], [`POST ${path}/claim`]];
  },
  async "POST /api/admin/reviews/approve"(s) {
    const { id, path } = await s.payment("withdrawal", 60_000);
    const { profit } = s.book.reviews.withdrawal(id)!;
    return [
      ["POST /api/admin/reviews/approve", { reviews: [{ paymentId: id, profit }] }],
      [`POST ${path}/confirm`, { reference: freshKey() }],
    ];
  },
  async "POST /api/admin/payments/:id/decide-failure"(s) {
    const body = paid(await s.customer(), 500);
    const { payment } = await s.must("POST /api/admin/payments", body);
    await s.must("POST /api/admin/payments/report", { ...body, status: "failed" });
    return [
      [`POST /api/admin/payments/${payment.id}/decide-failure`, { takeBack: true, reason }],
      credit(body.userId),
    ];
  },
  async "POST /api/admin/payments/report"(s) {
    const movement = { ...paid(await s.customer(), 500), status: "done" };
    const { user } = await s.payment("deposit");
    const own = { ...movement, userId: user, lastingId: s.book.payments({ limit: 1 }).items[0]!.lastingId };
    return pair("POST /api/admin/payments/report", own, { ...own, status: "failed" });
  },
  async "POST /api/admin/payments/reconcile"(s) {
    const { id, user } = await s.payment("deposit");
    const row = `${freshKey()},deposit,5.00,${user},${s.book.payment(id)!.lastingId}`;
    const statement = `reference,type,amount,customer,description\n${row}`;
    return [
      ["POST /api/admin/payments/reconcile", { statement }],
      ["POST /api/admin/payments", { ...paid(user, 500), kind: "chargeback" }],
    ];
  },
};

/** A match whose round is open for picks. */
async function contest(s: Scene) {
  const { path } = await s.fixture({ round: "1" });
  await Promise.all(roundsToOpen(s.book, s.node.log.now() as never).map((each) => s.node.log.submit(each)));
  return path;
}

const CLUB: Record<string, Case> = {
  async "POST /api/allowance"(s) {
    const { id } = await s.game();
    const user = await s.customer();
    const bet: Write = ["POST /api/bets", { gameId: id, outcome: "opt1", stake: 100, odds: 1.9 }, user];
    await s.pass(48 * HOUR);
    return [["POST /api/allowance", {}, user], bet];
  },
  async "PUT /api/fixtures/:id/proposal"(s) {
    const { path } = await s.fixture({ feed: { name: "source" } });
    await s.pass(5 * HOUR);
    const [one, other] = [final(1, 0), final(0, 1)].map(({ facts }) => ({ facts }));
    return pair(`PUT ${path}/proposal`, one, other, "ann");
  },
  async "POST /api/admin/seasons"(s) {
    const { id } = await s.game();
    const { user, body } = await s.single(id);
    const season = s.book.club.nextSeason().number;
    return [
      ["POST /api/admin/seasons", { season, voidOpen: true }],
      ["POST /api/bets", body, user],
    ];
  },
};

const POINTS: Record<string, Case> = {
  "POST /api/fixtures/:id/pick": async (s) =>
    pair(`POST ${await contest(s)}/pick`, { winner: 1 }, { winner: 2 }, "ann"),
  async "POST /api/fixtures/:id/joker"(s) {
    const path = await contest(s);
    await s.must(`POST ${path}/pick`, { winner: 1 }, "ann");
    return pair(`POST ${path}/joker`, { joker: true }, { joker: false }, "ann");
  },
  "POST /api/admin/points/adjustments": async (s) =>
    twice([
      "POST /api/admin/points/adjustments",
      { members: [{ userId: await s.customer(), points: 3 }], reason },
    ]),
};

const ROOM: Record<string, Case> = {
  async "POST /api/room/refill"(s) {
    const guest = await s.customer();
    const bet = { gameId: (await s.game()).id, outcome: "opt1", stake: 1_000, odds: 1.9 };
    return [
      ["POST /api/room/refill", {}, guest],
      ["POST /api/bets", bet, guest],
    ];
  },
};

const bySite = (request: string, body?: object): Write => [request, body, SITE_KEY];

const SITE: Record<string, Case> = {
  "POST /api/site/tokens": async () => [
    bySite("POST /api/site/tokens", { userId: "ann", name: "Ann" }),
    bySite("POST /api/admin/users/ann/credit", { amount: 1, reason }),
  ],
  "PUT /api/site/users/:id": async () =>
    pair("PUT /api/site/users/bob", { blocked: true }, { blocked: false }, SITE_KEY),
  "DELETE /api/site/users/:id": async () => [
    bySite("DELETE /api/site/users/cy"),
    bySite("PUT /api/site/users/cy", { blocked: false }),
  ],
  async "POST /api/site/end-hold"(s) {
    const name = {
      type: "nameBook",
      actor: SYSTEM,
      completeUntil: s.book.at,
      dropped: [],
      droppedCount: 0,
    } as const;
    for (const bookId of ["a".repeat(16), s.node.node.services.bookId ?? "b".repeat(16)])
      await s.node.log.submit({ ...name, bookId });
    await s.pass(HOUR);
    const lacksUntil = new Date(s.book.restores().at(-1)!.lacksUntil).toISOString();
    return [bySite("POST /api/site/end-hold", { lacksUntil }), bySite("DELETE /api/site/users/dan")];
  },
};

const VERSIONS: Record<string, Case> = {
  "POST /api/cluster/version": async (s) => [
    ["POST /api/cluster/version", { version: BOOK_VERSION }],
    credit(await s.customer()),
  ],
};

/** These find nothing to change in a small, healthy book. Their retries must still get the first response. */
export const WITHOUT_EFFECT: Record<string, Case> = {
  "POST /api/admin/archive/forget": async (s) => [
    ["POST /api/admin/archive/forget", { before: LONG_AGO, reason }],
    credit(await s.customer()),
  ],
  "POST /api/cluster/set-aside": async (s) => [
    ["POST /api/cluster/set-aside", { index: (await failedEntry(s)).index }],
    credit(await s.customer()),
  ],
  "POST /api/requests/:key/give-up": async (s) => [
    [`POST /api/requests/${freshKey()}/give-up`, { request: "POST /api/bets", ageMs: 0 }],
    credit(await s.customer()),
  ],
  "POST /api/cluster/snapshot": async (s) => [["POST /api/cluster/snapshot"], credit(await s.customer())],
};

const GIFT = { amount: 10_000, stakeFirst: false };

/** The cases of a book share one node. */
export const BOOKS = [
  {
    name: "a bookmaker",
    options: { rules: { welcome: GIFT, confirmLoosening: true, linkAccounts: true }, bankroll: 1e10 },
    cases: { ...BETS, ...GAMES, ...FIXTURES, ...TEAMS, ...CUSTOMERS, ...HOUSE },
  },
  {
    name: "a book with a cashier",
    options: { rules: { welcome: GIFT, payments: "cashier", reviewProfit: { personMax: 20_000 } } },
    cases: { ...PAYMENTS, ...WITHOUT_EFFECT },
  },
  {
    name: "a club",
    options: {
      rules: { welcome: GIFT, payments: "none", table: true, allowance: { amount: 20_000, everyDays: 1 } },
    },
    cases: CLUB,
  },
  {
    name: "a game for points",
    options: { rules: { payments: "none", table: true, points: {} } },
    cases: POINTS,
  },
  {
    name: "a room",
    options: { isRoom: true, rules: { welcome: { ...GIFT, amount: 100 }, payments: "none", table: true } },
    cases: ROOM,
  },
  { name: "a site's book", options: siteOptions(async () => "token"), cases: SITE },
  { name: "an older book", options: { version: BOOK_VERSION - 1 }, cases: VERSIONS },
];
