// @module-tag feature
import { createHash, randomBytes } from "node:crypto";
import { type DrawClaim, verifyDraw } from "@quorumbook/betting-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { DrawAnswer } from "../../src/features/draws/schemas.ts";
import { performDuties } from "../../src/features/duties/leader-duties.ts";
import { conforms, expectProblem, startMemoryNode, type TestNode } from "../support/memory-node.ts";

const REVEAL_BY = "2026-11-22T13:00:00Z";

/** The house's seed and another party's, and what they commit to: new ones for each draw. */
function parties() {
  const [house, other] = [randomBytes(32), randomBytes(32)];
  const commitments = [house, other].map((seed) => createHash("sha256").update(seed).digest("hex"));
  const draw = { commitments, revealBy: REVEAL_BY };
  return { house: house.toString("hex"), other: other.toString("hex"), commitments, draw };
}

let node: TestNode;
beforeAll(async () => {
  node = await startMemoryNode();
});
afterAll(() => node.close());

const admin = { as: "admin" };
const reveal = (id: number, seed: string, as = "ann") =>
  node.post(`/api/games/${id}/reveal`, { seed }, { as });

async function closedGame() {
  const { draw, ...rest } = parties();
  const id = await node.openGame(["Red", "Black"], { category: "virtual", draw });
  const bet = { gameId: id, outcome: "opt1", stake: 500, odds: 1.01, accept: "any" };
  expect((await node.post("/api/bets", bet, { as: "ann" })).status).toBe(201);
  expect((await node.post(`/api/games/${id}/close`, {}, admin)).status).toBe(200);
  return { id, ...rest };
}

describe("a drawn game", () => {
  it("is settled verifiably by its seeds, whoever reveals them", async () => {
    const { id, house, other, commitments } = await closedGame();
    const before = await node.get(`/api/games/${id}/draw`);
    conforms(DrawAnswer, before.body);
    expect(before.body).toMatchObject({ commitments, seeds: [null, null], weights: [1, 1] });
    expect((await reveal(id, house, "admin")).status).toBe(200);
    const last = await reveal(id, other);
    expect(last.status, last.text).toBe(200);
    conforms(DrawAnswer, last.body);
    const game = await node.get(`/api/games/${id}`);
    expect(game.body).toMatchObject({ status: "settled", winner: last.body.winner });
    expect(verifyDraw(last.body as unknown as DrawClaim)).toEqual({ valid: true, winner: last.body.winner });
  });

  it("takes no other result, and no other seed", async () => {
    const { id, house } = await closedGame();
    expectProblem(await node.post(`/api/games/${id}/settle`, { winner: "opt1" }, admin), 409, "drawn_game");
    expectProblem(await reveal(id, "c3".repeat(32)), 422, "unknown_seed");
    expectProblem(await reveal(id, "C3".repeat(32)), 400, "invalid_request");
    expectProblem(await reveal(99, house), 404, "game_not_found");
  });

  it("cannot be opened with half a draw, nor with a commitment of an earlier one", async () => {
    const { draw, commitments } = parties();
    const earlier = await closedGame();
    for (const bad of [
      { ...draw, commitments: commitments.slice(1) },
      { ...draw, commitments: [commitments[0], commitments[0]] },
      { ...draw, commitments: [commitments[0], earlier.commitments[1]] },
      { ...draw, revealBy: "2026-11-22T12:00:00Z" },
      { commitments },
    ]) {
      const body = { question: "?", category: "virtual", outcomes: ["a", "b"], draw: bad };
      expectProblem(await node.post("/api/games", body, admin), 400, "invalid_request");
    }
    const real = { question: "?", category: "real", outcomes: ["a", "b"], draw };
    expectProblem(await node.post("/api/games", real, admin), 400, "invalid_request");
  });

  it("is voided by the leader's tick where a seed is missing at the deadline", async () => {
    const { id, house, other } = await closedGame();
    await reveal(id, house);
    node.advance(3_600_000);
    expectProblem(await reveal(id, other), 409, "reveal_too_late");
    const time = Date.parse(REVEAL_BY) + 1;
    const duties = {
      permissions: node.node.services.permissions,
      log: node.log,
      book: () => node.node.services.machine.book,
      logVersion: () => node.node.services.machine.logVersion,
      rules: {},
      bankroll: 1,
      now: () => time,
    };
    while (await performDuties(duties));
    expect((await node.get(`/api/games/${id}`)).body).toMatchObject({ status: "voided" });
  });
});

describe("a game without a draw", () => {
  it("has no draw to show, and is settled by an admin", async () => {
    const id = await node.openGame(["Red", "Black"], { category: "virtual" });
    expectProblem(await node.get(`/api/games/${id}/draw`), 404, "not_found");
    expectProblem(await node.get("/api/games/99/draw"), 404, "game_not_found");
    expectProblem(await reveal(id, parties().house), 422, "unknown_seed");
    await node.post(`/api/games/${id}/close`, {}, admin);
    expect((await node.post(`/api/games/${id}/settle`, { winner: "opt2" }, admin)).status).toBe(200);
  });
});
