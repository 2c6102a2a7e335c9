// What a newcomer's first game needs of a node: the odds of a stake, the house's draw, and the keys of the outcomes.
import { FIRST_CASHIER } from "@quorumbook/test-support";
import { gameId } from "@quorumbook/betting-core";
import { movingPricing } from "@quorumbook/betting-core/internal";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { drawWinner } from "../../src/features/draws/draw-by-house.ts";
import { expectProblem, freshKey, startMemoryNode, type TestNode } from "../support/memory-node.ts";

const admin = { as: "admin" };
const MOVING = movingPricing(10_000);

let node: TestNode;
beforeAll(async () => {
  node = await startMemoryNode({ rules: {} });
});
afterAll(() => node.close());

const open = (more: object = {}) =>
  node.openGame(["Red", "Black"], { category: "virtual", pricing: MOVING, ...more });
const draw = (id: number, key = freshKey()) => node.post(`/api/games/${id}/draw`, {}, { ...admin, key });
const oddsOf = async (id: number, stake = 1) =>
  (await node.get(`/api/games/${id}/odds?stake=${stake}`)).body["odds"] as [number, number];

describe("moving odds", () => {
  it.each([1_000, 10_000])(
    "take a stake of %i at exactly the odds named for it, and both move by 0.05",
    async (stake) => {
      const id = await open();
      const [before, [odds]] = [await oddsOf(id), await oddsOf(id, stake)];
      expect(odds).toBeLessThan(before[0]);
      const placed = await node.post(
        "/api/bets",
        { gameId: id, outcome: "opt1", stake, odds },
        { as: `new-${stake}` },
      );
      expect(placed.status, placed.text).toBe(201);
      const after = await oddsOf(id);
      expect(Math.min(before[0] - after[0], after[1] - before[1])).toBeGreaterThanOrEqual(0.05);
    },
  );

  it("are null for a stake that is far too large, and in a closed game", async () => {
    const id = await open();
    expect(await oddsOf(id, 100_000_000)).toEqual([null, null]);
    await node.post(`/api/games/${id}/close`, {}, admin);
    expect(await oddsOf(id)).toEqual([null, null]);
    expectProblem(await node.get("/api/games/999/odds"), 404, "game_not_found");
  });
});

describe("the house's draw", () => {
  it("gives all its repeats one winner, even if they come at once", async () => {
    const id = await node.openGame(
      Array.from({ length: 32 }, (_, at) => `Ball ${at}`),
      { category: "virtual" },
    );
    const key = freshKey();
    const answers = [
      ...(await Promise.all([draw(id, key), draw(id, key), draw(id)])),
      await draw(id, key),
      await draw(id),
    ];
    const { body } = await node.get(`/api/games/${id}`);
    expect(body).toMatchObject({ status: "settled", drawnByHouse: true });
    for (const answer of answers) expect(answer.body).toEqual(body);
  });

  it("shares its lots by the opening chances, and gives a withdrawn outcome none", async () => {
    const id = await node.openGame(["A", "B", "C"], { pricing: { ...MOVING, prior: [7_000, 1_000, 2_000] } });
    await node.post(`/api/games/${id}/withdraw`, { outcome: "opt2", reason: "Lame" }, admin);
    const game = node.node.services.machine.book.game(gameId(id))!;
    expect([0, 6_999, 7_000].map((lot) => drawWinner(game, () => lot))).toEqual(["opt1", "opt1", "opt3"]);
    expect([2_001, 2_000].map((back) => drawWinner(game, (lots) => lots - back))).toEqual(["opt1", "opt3"]);
  });

  it("changes nothing in a real game, a quoted one, one with parties, and one that a person has settled", async () => {
    const parties = { commitments: ["a".repeat(64), "b".repeat(64)], revealBy: "2099-01-01T00:00:00Z" };
    const [real, quoted, seeded, settled] = [
      await open({ category: "real" }),
      await open({ pricing: { odds: [1.9, 1.9] } }),
      await open({ draw: parties }),
      await open(),
    ];
    await node.post(`/api/games/${settled}/close`, {}, admin);
    await node.post(`/api/games/${settled}/settle`, { winner: "opt1" }, admin);
    const before = node.digest();
    expectProblem(await draw(real), 400, "invalid_request");
    expectProblem(await draw(quoted), 400, "invalid_request");
    expectProblem(await draw(seeded), 409, "drawn_game");
    expectProblem(await draw(settled), 409, "wrong_status");
    expect(node.digest()).toBe(before);
  });

  it("is refused from the moment that the book gets a cashier, for good", async () => {
    const other = await startMemoryNode();
    onTestFinished(() => other.close());
    const statuses = [];
    for (const change of [{ payments: "none" }, FIRST_CASHIER, { payments: "none" }]) {
      await other.call("PUT", "/api/admin/rules", { ...admin, body: { ...change, reason: "A change" } });
      const id = await other.openGame(["Red", "Black"], { category: "virtual" });
      const { body } = await other.post(`/api/games/${id}/draw`, {}, admin);
      statuses.push(body["code"] ?? body["status"]);
    }
    expect(statuses).toEqual(["settled", "not_play_money", "not_play_money"]);
    expect((await other.get("/api/rules")).body).toMatchObject({ hadCashier: true });
  });
});

it("the refusal of an unknown outcome lists the keys with their labels", async () => {
  const id = await open();
  const pick = { gameId: id, outcome: "Red" };
  for (const [path, body] of [
    ["/api/bets", { ...pick, stake: 100, odds: 1.9 }],
    ["/api/caps", { picks: [pick] }],
    [`/api/games/${id}/settle`, { winner: "Red" }],
    [`/api/games/${id}/withdraw`, { outcome: "Red", reason: "Lame" }],
  ] as const)
    expect((await node.post(path, body, admin)).body["detail"], path).toBe(
      'The game has no outcome "Red". Send one of these keys: opt1 (Red), opt2 (Black).',
    );
});
