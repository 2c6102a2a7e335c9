// @module-tag feature
import { BOOK_VERSION } from "@quorumbook/betting-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { CustomerAnswer, CustomerBetsPage } from "../../src/features/customers/schemas.ts";
import { GameAnswer, ManyPricesAnswer, PricingAnswer } from "../../src/features/games/schemas.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { conforms, expectProblem, freshKey, startMemoryNode, type TestNode } from "../support/memory-node.ts";

let node: TestNode;
let day: MatchDay;

beforeAll(async () => {
  node = await startMemoryNode({ rules: {}, throughSocket: true });
  day = new MatchDay(node);
});
afterAll(() => node.close());

const GAME = { question: "Who wins?", category: "real", outcomes: ["Home", "Away"] };
const reason = "A test";

describe("a new book", () => {
  it("has the default rules, and holds the welcome gift back until it is staked", async () => {
    expect((await node.get("/api/rules")).body).toEqual({
      version: BOOK_VERSION,
      currency: { code: "XXX", exponent: 2 },
      welcome: { amount: 10_000, stakeFirst: true },
      shareBp: 10_000,
      saleCutBp: 400,
      multiples: { payoutMax: 1_000_000, loadFactor: 1, builderCutBp: 500 },
      pricing: {
        strategy: "ratio/pre",
        virtualStake: 200_000,
        commissionBp: 500,
        margin: 5_000,
        marginMax: 200_000,
        tick: 100,
      },
    });
    const { body } = await node.post("/api/withdrawals", { amount: 1 }, { as: "new" });
    expect(body).toMatchObject({ code: "insufficient_balance", balance: 10_000, withdrawable: 0 });
  });

  it("closes a game at its start, unless closesAt is null", async () => {
    const game = { ...GAME, startsAt: day.time(HOUR) };
    expect((await day.admin("POST", "/api/games", game)).body["closesAt"]).toBe(game.startsAt);
    const { status, body } = await day.admin("POST", "/api/games", { ...game, closesAt: null });
    expect([status, body["closesAt"]]).toEqual([201, undefined]);
  });

  it("repeats a new game under its key after the rules have changed", async () => {
    const key = freshKey();
    const first = await day.admin("POST", "/api/games", GAME, key);
    await day.admin("PUT", "/api/admin/rules", { pricing: { commissionBp: 1_000 }, reason });
    expect((await day.admin("POST", "/api/games", GAME, key)).body).toEqual(first.body);
    expect((await day.admin("POST", "/api/games", GAME)).body["outcomes"]).toMatchObject([
      { odds: 1.9 },
      { odds: 1.9 },
    ]);
  });

  it.each(["K\u00f6ln", "K\u00f6ln ", "Ko\u0308ln", "\u200b", "\ud83d"])(
    "refuses the outcome %j next to Köln",
    async (label) => {
      const { body } = await day.admin("POST", "/api/games", { ...GAME, outcomes: ["K\u00f6ln", label] });
      expect(body).toMatchObject({ code: "invalid_request", errors: [{ path: "/outcomes/1" }] });
    },
  );

  it("names the least stake", async () => {
    const id = await node.openGame(["a", "b"], { pricing: { stakeMin: 500 } });
    expect((await day.bet("small", id, "opt1", 499)).body).toMatchObject({
      code: "stake_too_small",
      stakeMin: 500,
    });
    expect((await day.bet("small", id, "opt1", 500)).status).toBe(201);
  });
});

describe("prices", () => {
  it("change by version, warn of sure wins, and expire by the leader's tick", async () => {
    const { result } = await day.open();
    const url = `/api/games/${result}`;
    const { body } = await day.admin("PUT", `${url}/prices`, { odds: [2, null, 4], ifPriceVersion: 1 });
    conforms(GameAnswer, body);
    expect(body).toMatchObject({ priceVersion: 2, outcomes: [{ odds: 2 }, { odds: null }, { odds: 4 }] });
    conforms(PricingAnswer, (await day.admin("GET", `/api/admin/games/${result}/terms`)).body);
    const generous = { odds: [4, 4, 4], validMs: 1_000 };
    expect((await day.admin("PUT", `${url}/prices`, { ...generous, ifPriceVersion: 1 })).body).toMatchObject({
      code: "prices_changed",
      priceVersion: 2,
    });
    expect((await day.admin("PUT", `${url}/prices`, generous)).body).toMatchObject({
      warnings: ["arbitrage"],
      pricesValidUntil: day.time(1_000),
    });
    node.advance(1_001);
    await expect.poll(async () => (await node.get(url)).body["reason"]).toBe("Prices are out of date");
  });

  it("of many games are judged one by one, in the order of the request", async () => {
    const { result: gameId } = await day.open();
    const { result: closed } = await day.open();
    await day.admin("POST", `/api/games/${closed}/close`, {});
    const odds = [2, 3, 4];
    const { body } = await day.admin("PUT", "/api/prices", {
      prices: [
        { gameId, odds, ifPriceVersion: 1 },
        { gameId, odds, ifPriceVersion: 1 },
        { gameId, odds, ifPriceVersion: 2 },
        { gameId, odds: [2, 3] },
        { gameId, odds: [2.001, 3, 4] },
        { gameId: closed, odds },
        { gameId: 4_000_000, odds },
        { gameId, odds: [4, 4, 4] },
      ],
    });
    conforms(ManyPricesAnswer, body);
    expect(body["items"]).toMatchObject([
      { gameId, result: "changed" },
      { gameId, result: "refused", code: "prices_changed", priceVersion: 2 },
      { gameId, result: "same" },
      { code: "invalid_request", errors: [{ path: "/odds" }] },
      { code: "invalid_odds", tick: 0.01 },
      { gameId: closed, code: "wrong_status", gameStatus: "closed" },
      { gameId: 4_000_000, code: "game_not_found" },
      { result: "changed", warnings: ["arbitrage"] },
    ]);
    expect((await node.get(`/api/games/${gameId}`)).body["priceVersion"]).toBe(3);
  });

  it("of many games have an unknown outcome if the log took only some", async () => {
    const games = [(await day.open()).result, (await day.open()).result];
    const prices = games.map((gameId) => ({ gameId, odds: [2, 3, 4], ifPriceVersion: 1 }));
    node.log.failNext({ code: "no_leader" });
    expectProblem(await day.admin("PUT", "/api/prices", { prices }), 503, "outcome_unknown");
    const { body } = await day.admin("PUT", "/api/prices", { prices });
    expect(body["items"]).toMatchObject([{ result: "changed" }, { code: "prices_changed" }]);
  });

  it("of more than 100 games are refused as a whole", async () => {
    const { result: gameId } = await day.open();
    const prices = Array.from({ length: 101 }, () => ({ gameId, odds: [2, 3, 4] }));
    expectProblem(await day.admin("PUT", "/api/prices", { prices }), 400, "invalid_request");
    expect((await node.get(`/api/games/${gameId}`)).body["priceVersion"]).toBe(1);
  });
});

describe("a bet in play", () => {
  it("gets 202 until the leader's tick decides it", async () => {
    const { result } = await day.open({ startsAt: day.time(), inPlay: true, delayMs: 5_000 });
    const key = freshKey();
    const send = () => day.bet("live", result, "opt1", 1_000, key);
    const waiting = { decideAt: day.time(5_000), gameId: result, outcome: "opt1", stake: 1_000, odds: 1.95 };
    // The first request of a user takes the general route, the second the fast one.
    for (const { status, body, headers } of [await send(), await send()]) {
      expect([status, body, headers["retry-after"]]).toEqual([202, { waiting }, "5"]);
    }
    node.advance(5_000);
    await expect.poll(send).toMatchObject({ status: 201, body: { balance: 9_000 } });
  });
});

describe("corrections", () => {
  it("void late bets, replace one at other odds, and undo the void of a game", async () => {
    const { result } = await day.open();
    const url = `/api/games/${result}`;
    const { id } = (await day.bet("early", result)).body["bet"] as { id: number };
    node.advance(1_000);
    await day.bet("late", result, "opt1", 700);
    expect((await day.admin("POST", `${url}/void-bets`, { from: day.time(), reason })).body).toEqual({
      voided: 1,
      refunded: 700,
    });
    expect((await day.admin("GET", "/api/admin/audit?limit=1")).body["items"]).toMatchObject([
      { before: { from: day.time() } },
    ]);
    await day.admin("POST", `/api/admin/bets/${id}/void`, { odds: 1.5, reason });
    const { body } = await day.admin("GET", `/api/admin/games/${result}/bets`);
    conforms(CustomerBetsPage, body);
    expect(body.items).toMatchObject([
      { userId: "early", odds: 1.5, replaces: id },
      { userId: "late", status: "void" },
      { replacedBy: id + 2 },
    ]);

    await day.admin("POST", `${url}/void`);
    const { previewHash } = (await day.admin("POST", `${url}/resettle/preview`, { winner: "opt1" })).body;
    const resettle = { winner: "opt1", previewHash, reason };
    expectProblem(await day.admin("POST", `${url}/resettle`, resettle), 409, "wrong_status");
    expect((await day.admin("POST", `${url}/resettle`, { ...resettle, voided: true })).body).toMatchObject({
      paid: 1_500,
    });
  });
});

describe("a customer", () => {
  it("has terms that cap each bet", async () => {
    const { result } = await day.open();
    const terms = { stakeMax: 300 };
    const setTerms = () => day.admin("PUT", "/api/admin/users/sharp/terms", { ...terms, reason });
    expectProblem(await setTerms(), 404, "not_found");
    await day.bet("sharp", result);
    expect((await setTerms()).body).toEqual(terms);
    expect((await day.bet("sharp", result)).body).toMatchObject({ code: "stake_above_cap", cap: 300 });
    expect((await node.get("/api/limits", { as: "sharp" })).body).toMatchObject({ terms });
    const { body } = await day.admin("GET", "/api/admin/users/sharp");
    conforms(CustomerAnswer, body);
    expect(body).toMatchObject({ balance: 9_000, withdrawable: 0, openStake: 1_000, terms });
    expectProblem(await node.get("/api/admin/users/sharp", { as: "sharp" }), 403, "forbidden");
  });

  it("has a balance whose seq is in the statement, also after a lost bet, and a debt can be written off", async () => {
    const { result } = await day.open();
    await day.bet("debtor", result, "opt1", 10_000);
    await day.bet("loser", result, "opt2");
    await day.admin("POST", `/api/games/${result}/close`);
    await day.admin("POST", `/api/games/${result}/settle`, { grades: ["won", "lost", "lost"] });
    const { seq } = (await node.get("/api/balance", { as: "loser" })).body;
    expect(
      (await day.admin("GET", "/api/admin/users/loser/transactions?limit=1")).body["items"],
    ).toMatchObject([{ seq }]);

    await node.post("/api/withdrawals", { amount: 19_500 }, { as: "debtor" });
    await day.admin("POST", `/api/games/${result}/resettle`, { winner: "opt3", reason });
    expect((await day.admin("GET", "/api/admin/book")).body["debts"]).toBe(19_500);
    expect((await day.admin("POST", "/api/admin/users/debtor/write-off", { reason })).body).toMatchObject({
      written: 19_500,
      balance: 0,
    });
  });
});
