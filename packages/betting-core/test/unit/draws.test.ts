import { expect, test } from "vitest";
import {
  amount,
  checkBook,
  type CommandOf,
  type DrawView,
  explainDraw,
  type GameId,
  gameId,
  restoreBook,
  unixMillis,
  verifyConsistency,
  verifyDraw,
} from "../../src/index.ts";
import { fromHex, toHex } from "../../src/kernel/base/hash/hex.ts";
import { sha256 } from "../../src/kernel/base/hash/sha256.ts";
import { ADMIN, ALICE, BOB, Bench, bet, createGame, DAY, HOUR, START } from "../fixtures.ts";

const SEEDS = ["11", "22", "33"].map((byte) => byte.repeat(32));
const COMMITMENTS = SEEDS.map((seed) => toHex(sha256(fromHex(seed) as Uint8Array)));
const [HOUSE = "", OTHER = ""] = SEEDS;

function opened(bench: Bench, more: Partial<CommandOf<"createGame">> = {}): GameId {
  return bench.game({
    category: "virtual",
    outcomes: ["Red", "Green", "Blue"],
    draw: { commitments: COMMITMENTS.slice(0, 2), revealBy: unixMillis(START + HOUR) },
    ...more,
  });
}

function reveal(id: GameId, seed: string): CommandOf<"revealSeed"> {
  return { type: "revealSeed", actor: BOB, gameId: id, seed };
}

function drawOf(bench: Bench, id: GameId): DrawView {
  const draw = bench.book.draw(id);
  if (draw === undefined) throw new Error("no draw");
  return draw;
}

test("the last revealed seed settles the game, and anybody can reproduce the draw", () => {
  const bench = new Bench();
  const id = opened(bench);
  bench.accept<"placeBet">(bet({ gameId: id, stake: amount(500) }));
  bench.accept<"closeGame">({ type: "closeGame", actor: ADMIN, gameId: id });
  const { size, root } = drawOf(bench, id).closing ?? { size: 0, root: "" };
  bench.accept<"revealSeed">(reveal(id, OTHER));
  expect(bench.book.game(id)?.status).toBe("closed");
  expect(verifyDraw(drawOf(bench, id))).toEqual({ valid: false, fault: "incomplete" });
  bench.accept<"revealSeed">(reveal(id, HOUSE));
  const game = bench.book.game(id);
  expect(game?.status).toBe("settled");
  const draw = JSON.parse(JSON.stringify(drawOf(bench, id))) as DrawView;
  expect(verifyDraw(draw)).toEqual({ valid: true, winner: game?.winner });
  expect(draw.seeds).toEqual([HOUSE, OTHER]);
  // The root in the draw is a prefix of the later history.
  const { history } = bench.book;
  const now = { size: history.size, root: history.root() };
  const path = history.proveConsistency(size);
  expect(verifyConsistency({ size, root: fromHex(root) as Uint8Array }, now, path)).toBe(true);
  checkBook(bench.book);
});

test("no bet can be voided once a drawn game is closed", () => {
  const bench = new Bench();
  const id = opened(bench);
  const place = (): CommandOf<"voidBet"> => {
    const { bet: placed } = bench.accept<"placeBet">(bet({ gameId: id, stake: amount(500) }));
    return { type: "voidBet", actor: ADMIN, betId: placed.id, reason: "wrong price", force: true };
  };
  const [first, second] = [place(), place()];
  bench.accept(first);
  bench.accept<"closeGame">({ type: "closeGame", actor: ADMIN, gameId: id });
  bench.refuse(second, "drawn_game");
  expect(bench.accept<"voidBet">(first).changed).toBe(false);
});

test("a draw is explained step by step, as far as it can be repeated", () => {
  const bench = new Bench();
  const id = opened(bench);
  bench.accept<"closeGame">({ type: "closeGame", actor: ADMIN, gameId: id });
  bench.accept<"revealSeed">(reveal(id, HOUSE));
  const half = explainDraw(drawOf(bench, id));
  expect(half.mixed).toBeNull();
  expect(half.parties).toEqual([
    { commitment: COMMITMENTS[0], seed: HOUSE, hash: COMMITMENTS[0] },
    { commitment: COMMITMENTS[1], seed: null, hash: null },
  ]);
  bench.accept<"revealSeed">(reveal(id, OTHER));
  const draw = drawOf(bench, id);
  const { mixed } = explainDraw(draw);
  expect(mixed?.total).toBe(3);
  // Even chances: the number is the position.
  expect(draw.winner).toBe(`opt${(mixed?.number ?? -1) + 1}`);
  // The formula of docs/reference/draws.md, put together again.
  const { size, root } = draw.closing ?? { size: 0, root: "" };
  const numbers = [id, size].map((value) => value.toString(16).padStart(16, "0"));
  const domain = toHex(Uint8Array.from("quorumbook draw 1\n", (letter) => letter.charCodeAt(0)));
  const everything = [domain, ...numbers, root, HOUSE, OTHER].join("");
  expect(mixed?.key).toBe(toHex(sha256(fromHex(everything) as Uint8Array)));
  // A seed that is not the one committed to shows by its hash, and nothing is drawn from it.
  const forged = explainDraw({ ...draw, seeds: [HOUSE, SEEDS[2] ?? ""] });
  expect(forged.parties[1]?.hash).not.toBe(COMMITMENTS[1]);
  expect(forged.mixed).toBeNull();
  expect(explainDraw({ ...draw, seeds: ["zz", OTHER] }).parties[0]?.hash).toBeNull();
});

test("no other seed, commitment, order, chance or history gives a valid draw of the same result by luck alone", () => {
  const bench = new Bench();
  const id = opened(bench);
  bench.accept<"closeGame">({ type: "closeGame", actor: ADMIN, gameId: id });
  for (const seed of [HOUSE, OTHER]) bench.accept<"revealSeed">(reveal(id, seed));
  const draw = drawOf(bench, id);
  expect(verifyDraw({ ...draw, seeds: [OTHER, HOUSE] })).toEqual({ valid: false, fault: "wrong_seed" });
  expect(verifyDraw({ ...draw, seeds: [HOUSE, SEEDS[2] ?? ""] })).toEqual({
    valid: false,
    fault: "wrong_seed",
  });
  expect(verifyDraw({ ...draw, seeds: [HOUSE] })).toEqual({ valid: false, fault: "malformed" });
  expect(verifyDraw({ ...draw, seeds: [HOUSE, "zz"] })).toEqual({ valid: false, fault: "malformed" });
  expect(verifyDraw({ ...draw, closing: null })).toEqual({ valid: false, fault: "incomplete" });
  expect(verifyDraw({ ...draw, closing: { size: 3, root: "00" } })).toEqual({
    valid: false,
    fault: "malformed",
  });
  expect(verifyDraw({ ...draw, weights: [0, 0, 0] })).toEqual({ valid: false, fault: "malformed" });
  // Each public value moves the result: over many, all outcomes come up.
  const winners = (change: (number: number) => Partial<DrawView>): number =>
    new Set(
      Array.from({ length: 60 }, (_, number) => {
        const verdict = verifyDraw({ ...draw, ...change(number) });
        return verdict.valid ? verdict.winner : verdict.fault;
      }),
    ).size;
  expect(winners((number) => ({ gameId: gameId(number + 1) }))).toBe(3);
  expect(winners((size) => ({ closing: { size, root: draw.closing?.root ?? "" } }))).toBe(3);
  expect(winners((at) => ({ closing: { size: 2, root: toHex(sha256(Uint8Array.of(at))) } }))).toBe(3);
});

test("a bet changes what is drawn, so that no seed alone decides", () => {
  const roots = [100, 101].map((stake) => {
    const bench = new Bench();
    const id = opened(bench);
    bench.accept<"placeBet">(bet({ gameId: id, stake: amount(stake) }));
    bench.accept<"closeGame">({ type: "closeGame", actor: ADMIN, gameId: id });
    return drawOf(bench, id).closing?.root;
  });
  expect(roots[0]).not.toBe(roots[1]);
});

test("a drawn game's result cannot be chosen, neither before nor after", () => {
  const bench = new Bench();
  const id = opened(bench);
  const settle = { actor: ADMIN, gameId: id, winner: "opt1" };
  bench.accept<"closeGame">({ type: "closeGame", actor: ADMIN, gameId: id });
  bench.refuse({ type: "settleGame", ...settle }, "drawn_game");
  for (const seed of SEEDS.slice(0, 2)) bench.accept<"revealSeed">(reveal(id, seed));
  bench.refuse({ type: "settleGame", ...settle }, "drawn_game");
  bench.refuse({ type: "resettleGame", ...settle, reason: "no" }, "drawn_game");
});

test("seeds are accepted once each, between close and deadline, and must match a commitment", () => {
  const bench = new Bench();
  const id = opened(bench);
  bench.refuse(reveal(gameId(9), HOUSE), "game_not_found");
  bench.refuse(reveal(id, SEEDS[2] ?? ""), "unknown_seed");
  for (const seed of ["", "zz", HOUSE.toUpperCase().replace("11", "AA"), `${HOUSE}00`]) {
    bench.refuse(reveal(id, seed), "unknown_seed");
  }
  expect(bench.refuse(reveal(id, HOUSE), "wrong_status").gameStatus).toBe("open");
  bench.accept<"closeGame">({ type: "closeGame", actor: ADMIN, gameId: id });
  expect(bench.accept<"revealSeed">(reveal(id, HOUSE)).changed).toBe(true);
  const digest = bench.book.digest();
  expect(bench.accept<"revealSeed">(reveal(id, HOUSE)).changed).toBe(false);
  expect(bench.book.digest()).toBe(digest);
  bench.pass(HOUR);
  expect(bench.refuse(reveal(id, OTHER), "reveal_too_late").revealBy).toBe(START + HOUR);
  const plain = bench.game({ category: "virtual" });
  bench.refuse(reveal(plain, HOUSE), "unknown_seed");
});

test("a seed that is not revealed in time voids the game, by log time and also after a restart", async () => {
  const bench = new Bench();
  const id = opened(bench);
  bench.accept<"placeBet">(bet({ gameId: id, actor: ALICE, stake: amount(500) }));
  bench.accept<"closeGame">({ type: "closeGame", actor: ADMIN, gameId: id });
  bench.accept<"revealSeed">(reveal(id, HOUSE));
  const copy = new Bench(await restoreBook(bench.book.snapshot().encode()));
  copy.index = bench.index;
  for (const each of [bench, copy]) {
    each.now = START;
    expect(each.book.tickDue(unixMillis(START + HOUR - 1))).toBe(false);
    expect(each.book.tickDue(unixMillis(START + HOUR))).toBe(true);
    each.pass(HOUR).accept<"expire">({ type: "expire", actor: ADMIN });
    expect(each.book.game(id)?.status).toBe("voided");
    expect(each.book.account(ALICE)?.balance).toBe(10_000);
    expect(each.book.audit({ limit: 1 }).items[0]).toMatchObject({
      action: "voidGame",
      actor: "system",
      reason: "a seed was not revealed in time",
    });
    checkBook(each.book);
  }
  expect(copy.book.digest()).toBe(bench.book.digest());
  expect(copy.book.draw(id)).toEqual(bench.book.draw(id));
});

test("the game closes by the clock as well, and then its history is noted too", () => {
  const bench = new Bench();
  const id = opened(bench, { closesAt: unixMillis(START + 5_000) });
  bench.pass(5_000).accept<"expire">({ type: "expire", actor: ADMIN });
  expect(bench.book.game(id)?.status).toBe("closed");
  expect(drawOf(bench, id).closing?.size).toBe(1);
});

test("a draw is for virtual games, with two to four parties, and with time to show the seeds", () => {
  const bench = new Bench();
  const revealBy = unixMillis(START + HOUR);
  const draw = { commitments: COMMITMENTS, revealBy };
  const create = (more: Partial<CommandOf<"createGame">>): string =>
    bench.refuse({ ...createGame(), category: "virtual", draw, ...more }, "invalid_request").path;
  expect(create({ category: "real" })).toBe("draw");
  for (const commitments of [
    [],
    COMMITMENTS.slice(0, 1),
    [...COMMITMENTS, ...COMMITMENTS],
    [COMMITMENTS[0] ?? "", COMMITMENTS[0] ?? ""],
    [COMMITMENTS[0] ?? "", "x"],
  ]) {
    expect(create({ draw: { commitments, revealBy } })).toBe("draw.commitments");
  }
  expect(create({ draw: { commitments: COMMITMENTS, revealBy: unixMillis(START) } })).toBe("draw.revealBy");
  expect(create({ closesAt: revealBy })).toBe("draw.revealBy");
});

test("a commitment serves one draw of the book, or the house could open a game with a seed that it has seen", async () => {
  const bench = new Bench();
  const id = opened(bench);
  const partner = COMMITMENTS[1] ?? "";
  const again = {
    ...createGame(),
    category: "virtual" as const,
    draw: { commitments: [COMMITMENTS[2] ?? "", partner], revealBy: unixMillis(START + DAY) },
  };
  expect(bench.refuse(again, "invalid_request").path).toBe("draw.commitments");
  bench.accept<"closeGame">({ type: "closeGame", actor: ADMIN, gameId: id });
  for (const seed of SEEDS.slice(0, 2)) bench.accept<"revealSeed">(reveal(id, seed));
  const copy = new Bench(await restoreBook(bench.book.snapshot().encode()));
  copy.index = bench.index;
  for (const each of [bench, copy]) {
    expect(each.refuse(again, "invalid_request").path).toBe("draw.commitments");
    // The refused draw has used up nothing.
    each.accept({ ...again, draw: { ...again.draw, commitments: [COMMITMENTS[2] ?? "", "ab".repeat(32)] } });
  }
});

test("the audit log counts the seeds, and one that comes at the deadline is refused for good", () => {
  const bench = new Bench();
  const id = opened(bench);
  const early = { ...reveal(id, HOUSE), key: "early-seed" };
  const late = { ...reveal(id, OTHER), key: "late-seed" };
  for (const sent of [early, early]) expect(bench.refuse(sent, "wrong_status").gameStatus).toBe("open");
  bench.accept<"closeGame">({ type: "closeGame", actor: ADMIN, gameId: id });
  // Each command of a bench takes a millisecond.
  bench.now = START + HOUR - 2;
  bench.accept<"revealSeed">(reveal(id, HOUSE));
  expect(bench.book.audit().items[0]).toMatchObject({
    before: { revealed: 0 },
    after: { revealed: 1, commitments: 2 },
  });
  expect(drawOf(bench, id)).not.toHaveProperty("winner");
  for (const sent of [late, late]) expect(bench.refuse(sent, "reveal_too_late").revealBy).toBe(START + HOUR);
});
