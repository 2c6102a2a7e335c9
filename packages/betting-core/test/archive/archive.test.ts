// @module-tag long
// The rules of the archive, one example each. lives.test.ts checks that nobody notices it.

import { readFileSync } from "node:fs";
import { describe, expect, it, onTestFinished } from "vitest";
import {
  betId,
  type Command,
  checkArchive,
  checkBook,
  gameId,
  logIndex,
  restoreBook,
  type SegmentDraft,
  unixMillis,
  userId,
} from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { answerOf, command, market, match, NO_LIMITS, RESULT, reason } from "../contract/desk.ts";
import { ALICE, collect, DAY, START } from "../fixtures.ts";
import { ArchivingDesk } from "./archiving-desk.ts";

const VOTERS = ["a", "b", "c"];
const OUTRIGHT = { question: "Who wins the league?", category: "real", outcomes: ["Red", "Blue"] };

/** Game 1 is a settled match with 20 bets, game 2 an open question with bet 21. Deposits fill the segment. */
function season(): ArchivingDesk {
  const desk = new ArchivingDesk();
  onTestFinished(() => checkBook(desk.book));
  desk.accept("putFixture", match([RESULT]));
  desk.accept("createGame", { ...OUTRIGHT, pricing: { strategy: "quoted", odds: [19_000, 19_000] } });
  for (let bet = 1; bet <= 20; bet++)
    desk.accept("placeBet", { ...desk.slip(1, 1 + (bet % 3), 100 * bet), key: `bet-${bet}` });
  desk.accept("placeBet", { ...desk.slip(2, 1, 500), key: "outright" });
  desk.record({ state: "final", score: [1, 0] });
  desk.now += DAY;
  deposits(desk, 32);
  return desk;
}

function deposits(desk: ArchivingDesk, count: number, actor = "bob"): void {
  for (let made = 0; made < count; made++)
    desk.accept("deposit", { actor, amount: 1, key: `deposit-${desk.book.index}` });
}

function dueDraft(desk: ArchivingDesk): SegmentDraft {
  desk.now += 32 * DAY;
  desk.accept("expire", { actor: "system" });
  return desk.book.archive.next(desk.policy)!;
}

/** @returns whether the rows left */
function report(
  desk: ArchivingDesk,
  draft: SegmentDraft,
  node: string,
  hash = desk.files.write(draft),
): boolean {
  const { outcome } = desk.log(draft.stored({ hash, node, voters: VOTERS }));
  return "changed" in outcome && outcome.changed;
}

describe("a segment", () => {
  it("is due when it is full and 30 days old", () => {
    const desk = season();
    desk.age(27);
    expect(desk.book.archive.segments).toEqual([]);
    desk.age(4);
    expect(desk.book.archive.segments.map(({ ledger }) => ledger)).toEqual([16, 32, 48, 64]);
  });

  it("leaves memory when a majority of the voters has reported the same hash", () => {
    const desk = season();
    const draft = dueDraft(desk);
    expect(report(desk, draft, "a")).toBe(false);
    expect(report(desk, draft, "a")).toBe(false);
    expect(report(desk, draft, "learner")).toBe(false);
    expect(report(desk, draft, "b", "another file")).toBe(false);
    expect(report(desk, draft, "c")).toBe(true);
    expect(report(desk, draft, "b", "late")).toBe(false);
    expect(desk.book.archive.segments).toHaveLength(1);
  });

  it("does not leave on reports from before one of its games was corrected", () => {
    const desk = season();
    desk.policy = { rows: 64 };
    const draft = dueDraft(desk);
    const hash = desk.files.write(draft);
    report(desk, draft, "a", hash);
    desk.record({ state: "final", score: [0, 1] }, { reason });
    expect(report(desk, draft, "b", hash)).toBe(false);
    const again = desk.book.archive.next(desk.policy)!;
    expect(report(desk, again, "b")).toBe(false);
    expect(report(desk, again, "a")).toBe(true);
  });

  it("is in no history, and refuses rows from the future", () => {
    const desk = season();
    const draft = dueDraft(desk);
    const { size } = desk.book.history;
    const stored = draft.stored({ hash: desk.files.write(draft), node: "a", voters: ["a"] });
    expect(answerOf(desk.log({ ...stored, before: unixMillis(desk.now + 1) }))).toBe("invalid_request");
    expect(answerOf(desk.log({ ...stored, rows: 1e9 }))).toBe("invalid_request");
    expect(desk.log(stored).outcome).toMatchObject({ changed: true });
    expect(desk.book.history.size).toBe(size);
  });

  it("takes its rows out of the snapshot", async () => {
    const desk = new ArchivingDesk();
    desk.policy = { rows: 1024 };
    const bytes = async () => Buffer.concat(await collect(desk.book.snapshot().encode())).length;
    const sizes = [];
    for (let month = 1; month <= 6; month++) {
      desk.accept(
        "putFixture",
        match([market("1x2", [2, 3.5, 4], undefined, 1e6)], { ref: `m${month}`, startsAt: desk.now + 1 }),
      );
      for (let bet = 0; bet < 2048; bet++) desk.place(month, 1, 10);
      desk.now += 1;
      desk.accept("recordFacts", { fixtureId: month, facts: { state: "final", score: [1, 0] } });
      desk.age(31);
      sizes.push(await bytes());
    }
    expect(sizes[5]).toBeLessThan(Math.max(sizes[0]!, sizes[1]!) + 65_536);
    expect(stateOf.get(desk.book)!.games.held).not.toContain(5);
  });
});

describe("without any file", () => {
  it("a bet that stayed open is listed, repeated and paid", () => {
    const desk = season();
    desk.age(40);
    desk.files.byHash.clear();
    expect(desk.book.bets({ userId: ALICE, status: "open" }).items.map(({ id }) => id)).toEqual([21]);
    expect(desk.log(command("placeBet", { ...desk.slip(2, 1, 500), key: "outright" })).replayed).toBe(true);
    const before = desk.gain();
    desk.accept("closeGame", { gameId: 2 });
    desk.accept("settleGame", { gameId: 2, winner: "opt1" });
    expect(desk.gain() - before).toBe(950);
  });

  it("an old payment is not made twice", () => {
    const desk = season();
    const payment = command("withdraw", { actor: "bob", amount: 7, key: "old-payment" });
    desk.log(payment);
    deposits(desk, 16);
    desk.age(40);
    desk.files.byHash.clear();
    expect(answerOf(desk.log(payment))).toBe("archived");
    expect(desk.book.totals().withdrawals).toBe(7);
  });

  it("limits count the last month of a customer who was away", () => {
    const desk = season();
    desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, stake: { month: 30_000 } } });
    desk.place(2, 1, 100);
    deposits(desk, 16);
    desk.age(40);
    desk.files.byHash.clear();
    desk.place(2, 1, 1_000);
    expect(desk.book.tightestBetLimit(ALICE, desk.now)?.remaining).toBe(29_000);
  });

  it("a query says which block it lacks", () => {
    const desk = season();
    desk.age(40);
    desk.files.byHash.clear();
    expect(() => desk.bet(1)).toThrow(
      expect.objectContaining({ code: "ARCHIVE_UNAVAILABLE", segment: 1, block: 1 }),
    );
  });
});

describe("a game at rest", () => {
  const parts = (desk: ArchivingDesk) =>
    [...desk.book.archive.recall(gameId(1))].filter((part) => part !== undefined);

  it("is not recalled for a bettor, nor for a file that is sent again", () => {
    const desk = season();
    desk.age(40);
    expect(desk.apply(command("placeBet", { ...desk.slip(1, 2, 100), key: "bet-1" }))).toMatchObject({
      replayed: true,
      outcome: { bet: { id: 1 } },
    });
    expect(desk.answer("placeBet", desk.slip(1, 2, 100))).toBe("betting_closed");
    expect(desk.answer("cashOut", { actor: "bob", betId: 1, price: 1, accept: "any" })).toBe("bet_not_found");
    expect(desk.accept("putFixture", match([RESULT])).result).toBe("same");
    expect(desk.record({ state: "final", score: [1, 0] }).changed).toBe(false);
    expect(desk.book.archive.gamesAtRest({ fixtureId: 1 })).toEqual([1]);
  });

  it("is corrected after two years, and comes to rest again", () => {
    const desk = season();
    desk.age(730);
    desk.record({ state: "final", score: [0, 0] }, { reason });
    expect(desk.book.archive.gamesAtRest({ gameId: 1 })).toEqual([]);
    desk.now += DAY;
    deposits(desk, 32);
    desk.age(32);
    expect(desk.book.archive.gamesAtRest({ gameId: 1 })).toEqual([1]);
    expect(desk.bet(1)).toMatchObject({ status: "won", payout: 350 });
    checkArchive(desk.book);
  });

  it.each([
    [
      "another text",
      (part: Command) =>
        "text" in part ? { ...part, text: part.text?.replace("Arsenal", "Arsenol") } : part,
    ],
    [
      "another bet",
      (part: Command) => ("bets" in part ? { ...part, bets: `B${part.bets?.slice(1)}` } : part),
    ],
    ["no bets", (part: Command) => ("bets" in part ? { ...part, bets: "?" } : part)],
  ])("does not come back with %s", (_, change) => {
    const desk = season();
    desk.age(40);
    const answers = parts(desk).map((part) => answerOf(desk.log(change(part))));
    expect(answers).toEqual(["accepted", "invalid_request"]);
    expect(desk.book.archive.gamesAtRest({ gameId: 1 })).toEqual([1]);
  });

  it("comes back once if two nodes recall it, also across a restart", async () => {
    const desk = season();
    desk.age(40);
    const [first, last] = parts(desk) as [Command, Command];
    for (const part of [last, first, first]) expect(desk.log(part).outcome).toMatchObject({ changed: false });
    const restarted = await restoreBook(desk.book.snapshot().encode());
    restarted.apply(last, { index: logIndex(desk.book.index + 1), at: desk.book.at });
    expect(desk.log(last).outcome).toMatchObject({ changed: true });
    expect(restarted.digest()).toBe(desk.book.digest());
    expect(desk.log(last).outcome).toMatchObject({ changed: false });
  });
});

describe("a search by date", () => {
  it("skips the later segments", () => {
    const desk = season();
    for (let day = 0; day < 300; day++) {
      desk.now += DAY;
      deposits(desk, 16, "alice");
    }
    desk.age(40);
    desk.files.reads = 0;
    const { items } = desk.book.bets({ userId: ALICE, to: unixMillis(START + DAY) });
    expect(items.at(-1)?.id).toBe(1);
    expect(desk.files.reads).toBeLessThan(50);
  });

  it("does not walk through a busy customer's rows", () => {
    const desk = season();
    desk.age(31);
    desk.policy = { rows: 2_048 };
    for (let block = 0; block < 64; block++) {
      deposits(desk, 1, "alice");
      deposits(desk, 255, "bob");
    }
    desk.age(40);
    desk.files.reads = 0;
    const { items } = desk.book.bets({ userId: ALICE, to: unixMillis(START + DAY) });
    expect(items.at(-1)?.id).toBe(1);
    expect(desk.files.reads).toBeLessThan(50);
  });

  it("without a date, ends its page early and goes on from the cursor", () => {
    const desk = season();
    deposits(desk, 16 * 300, "alice");
    desk.age(40);
    const first = desk.book.bets({ userId: ALICE });
    expect(first.items).toEqual([]);
    expect(desk.book.bets({ userId: ALICE, cursor: first.nextCursor! }).items).toHaveLength(21);
  });
});

describe("forgetting", () => {
  function afterYears(): ArchivingDesk {
    const desk = season();
    desk.accept("voidGame", { gameId: 2, reason });
    desk.now += DAY;
    deposits(desk, 32);
    desk.age(800);
    deposits(desk, 3, "alice");
    return desk;
  }

  it("refuses the last year", () => {
    const desk = afterYears();
    expect(desk.refusal("forgetArchive", { before: desk.now - 364 * DAY, reason })).toMatchObject({
      path: "before",
    });
  });

  it("keeps segments with bets of a game in memory", () => {
    const desk = season();
    desk.age(800);
    desk.accept("forgetArchive", { before: START + 400 * DAY, reason });
    expect(desk.book.archive.forgotten).toBe(1);
  });

  it("leaves the proofs of later bets and checkpoints as they were", () => {
    const desk = new ArchivingDesk();
    desk.policy = { rows: 128 };
    desk.accept("saltHistory", { secret: "ab".repeat(32) });
    for (const game of [1, 2]) {
      deposits(desk, game === 1 ? 900 : 0);
      desk.accept("createGame", { ...OUTRIGHT, pricing: {} });
      for (let bet = 0; bet < 300; bet++) desk.place(game, 1 + (bet % 2), 10);
      desk.accept("voidGame", { gameId: game, reason });
      desk.age(400);
    }
    const proofs = ({ history } = desk.book) => [
      history.proveBet(betId(590), 1500),
      history.exposesLeaf(1491, 1500),
      history.proveConsistency(1491, 1500),
    ];
    const before = proofs();
    desk.accept("forgetArchive", { before: START + 100 * DAY, reason });
    expect(desk.book.archive.forgotten).toBeGreaterThan(8);
    expect(proofs()).toEqual(before);
  });

  it("ends lists, keeps money and keys, and is audited", async () => {
    const desk = afterYears();
    const [account, totals] = [desk.book.account(ALICE), desk.book.totals()];
    desk.accept("forgetArchive", { before: START + 400 * DAY, reason });
    desk.files.byHash.clear();
    const book = await restoreBook(desk.book.snapshot().encode(), { archive: desk.files });
    expect([book.account(ALICE), book.totals()]).toEqual([account, totals]);
    expect(book.transactions(ALICE)).toMatchObject({ items: { length: 3 }, nextCursor: null });
    for (const page of [
      book.bets(),
      book.bets({ userId: ALICE }),
      book.games(),
      book.fixtures(),
      book.houseStatement(),
    ])
      expect(page).toEqual({ items: [], nextCursor: null });
    expect(book.audit().items).toMatchObject([{ action: "forgetArchive", reason }]);
    expect(() => book.bet(betId(1))).toThrow(expect.objectContaining({ code: "ARCHIVE_FORGOTTEN" }));
    expect(answerOf(desk.log(command("deposit", { actor: "bob", amount: 1, key: "deposit-24" })))).toBe(
      "archived",
    );
    checkArchive(book);
  });
});

it("a snapshot of the first release archives its past once the book is raised", async () => {
  const golden = JSON.parse(readFileSync(new URL("../golden/v9.json", import.meta.url), "utf8")) as {
    snapshot: string[];
  };
  const { files } = new ArchivingDesk();
  const open = () =>
    restoreBook(
      golden.snapshot.map((chunk) => Buffer.from(chunk, "hex")),
      { archive: files },
    );
  const [book, plain] = [await open(), await open()];
  const tick = (each: typeof book, version: number) =>
    each.apply(command("expire", { actor: "system" }), {
      index: logIndex(each.index + 1),
      at: unixMillis(each.at + 40 * DAY),
      version,
    });
  for (const each of [book, plain]) tick(each, 1);
  expect(book.archive.next({ rows: 2 })).toBeUndefined();
  for (const each of [book, plain]) tick(each, 2);
  for (
    let draft = book.archive.next({ rows: 2 });
    draft !== undefined;
    draft = book.archive.next({ rows: 2 })
  ) {
    book.apply(draft.stored({ hash: files.write(draft), node: "a", voters: ["a"] }), {
      index: logIndex(book.index + 1),
      at: book.at,
    });
  }
  expect(book.archive.segments.at(-1)?.bets).toBeGreaterThan(0);
  const answers = (each: typeof book) => [
    each.games(),
    each.bets(),
    each.audit(),
    each.history.proveBet(betId(1)),
    [...each.userIds()].map((user) => each.transactions(userId(user))),
  ];
  expect(answers(book)).toEqual(answers(plain));
  checkBook(book);
  checkArchive(book);
});

it("leaves a void bet out of the settlement of a game at rest", () => {
  const desk = new ArchivingDesk();
  desk.accept("putFixture", match([RESULT]));
  for (const outcome of [1, 2]) desk.accept("placeBet", desk.slip(1, outcome, 100));
  desk.accept("voidBet", { betId: 1, reason });

  const { events } = desk.log(command("voidGame", { gameId: 1, reason }));
  const settlements = events.filter((event) => event.type === "betsSettled");
  desk.record({ state: "final", score: [1, 0] });
  const told = desk.book.settledFor(ALICE, settlements, 10);
  expect(told).toMatchObject([[{ type: "betSettled", betId: 2 }, { type: "balanceChanged" }]]);
  deposits(desk, 32);
  desk.age(40);
  expect(desk.book.archive.gamesAtRest({ gameId: gameId(1) })).toEqual([1]);
  expect(desk.book.settledFor(ALICE, settlements, 10)).toEqual(told);
});
