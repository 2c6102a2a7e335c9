// @module-tag long
// What a request may make a node do about old games, and the slices in which large games come and go.

import { describe, expect, it, onTestFinished } from "vitest";
import { betId, checkBook, gameId, logIndex, restoreBook, unixMillis } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { answerOf, command, Desk, match, prices, RESULT, reason } from "../contract/desk.ts";
import { DAY, paced } from "../fixtures.ts";
import { ArchivingDesk } from "./archiving-desk.ts";

const FINAL = { state: "final", score: [1, 0] } as const;
const SEED = "0".repeat(64);

function fill(desk: Desk, rows: number, actor = "bob"): void {
  for (let row = 0; row < rows; row++) desk.accept("deposit", { actor, amount: 1 });
}

/** Market 1 was won by its first outcome, bet 1 was voided, and game 2 was voided as a whole. */
function live(desk: Desk): void {
  desk.accept("putFixture", match([RESULT]));
  desk.accept("createGame", { question: "Rain?", category: "real", outcomes: ["Yes", "No"], pricing: {} });
  for (const game of [1, 1, 2]) desk.place(game, 1, 100);
  desk.accept("voidBet", { betId: 1, reason });
  desk.accept("voidGame", { gameId: 2 });
  desk.record(FINAL);
  desk.now += DAY;
  fill(desk, 32);
}

describe("a command that changes nothing", () => {
  const ofBoth = [1, 2].flatMap((id) => [
    command("revealSeed", { actor: "eve", gameId: id, seed: SEED }),
    command("setPrices", { gameId: id, odds: prices(2, 3, 4) }),
    command("suspendGame", { gameId: id }),
    command("resumeGame", { gameId: id }),
    command("closeGame", { gameId: id }),
    command("settleGame", { gameId: id, winner: "opt1" }),
    command("settleGame", { gameId: id, winner: "opt2" }),
    command("resettleGame", { gameId: id, winner: "opt1", reason }),
    command("resettleGame", { gameId: id, winner: "opt9", reason }),
    command("voidGame", { gameId: id }),
    command("rescheduleGame", { gameId: id, reason }),
    command("withdrawOutcome", { gameId: id, outcome: "opt2", reason }),
  ]);
  const others = [
    command("voidBet", { betId: 1, reason }),
    command("voidBet", { betId: 3, reason }),
    command("voidBets", { gameId: 2, from: 0, reason }),
    command("cashOut", { actor: "alice", betId: 2, price: 1, accept: "any" }),
    command("changeFixture", { fixtureId: 1, to: "suspended" }),
    command("recordFacts", { fixtureId: 1, facts: FINAL, reason }),
    command("recordFacts", { fixtureId: 1, facts: { state: "final", score: [0, 0] } }),
    command("recordFacts", { fixtureId: 1, facts: { state: "final", score: [1, 5_000] }, reason }),
    command("putFixture", match([RESULT])),
  ];

  it("gets the answer that a game in memory gives, and recalls nothing", () => {
    const [plain, archiving] = [new Desk(), new ArchivingDesk()];
    for (const desk of [plain, archiving]) live(desk);
    archiving.age(40);
    plain.tick(archiving.now);
    for (const sent of [...ofBoth, ...others]) {
      const digest = archiving.book.digest();
      expect(answerOf(archiving.log(sent)), sent.type).toBe("archived");
      expect(archiving.book.archive.answer(sent)?.outcome, JSON.stringify(sent)).toEqual(
        plain.apply(sent).outcome,
      );
      expect(archiving.book.digest()).toBe(digest);
    }
  });
});

it("an archived bet gets its first answer again, however many rows its customer wrote meanwhile", () => {
  const desk = new ArchivingDesk();
  desk.policy = { rows: 512 };
  desk.accept("putFixture", match([RESULT]));
  const slip = { ...desk.slip(1, 1, 100), key: "the-first" };
  const first = desk.accept("placeBet", slip);
  fill(desk, 2_500, "alice");
  desk.place(1, 2, 100);
  desk.record(FINAL);
  desk.now += DAY;
  fill(desk, 600);
  desk.age(40);
  expect(desk.book.archive.gamesAtRest({ gameId: 1 })).toEqual([1]);
  expect(desk.accept("placeBet", slip)).toEqual(first);
  expect(desk.answer("placeBet", { ...slip, key: "another" })).toBe("betting_closed");
});

describe.each([{ odds: prices(2, 2) }, { strategy: "tote" as const }, { strategy: "cpmm" as const }])(
  "a large game priced by %j",
  (pricing) => {
    /** Game 1 has 200 bets, of which one was voided. */
    function archived(betsAtOnce: number): ArchivingDesk {
      const desk = new ArchivingDesk();
      onTestFinished(() => checkBook(desk.book));
      stateOf.get(paced(desk.book, 1_000))!.archive.kept.betsAtOnce = betsAtOnce;
      const question = { question: "Who wins?", category: "real", outcomes: ["Red", "Blue"] };
      desk.accept("createGame", { ...question, pricing: { ...pricing, margin: 1_000_000 } });
      for (let bet = 1; bet <= 200; bet++)
        desk.accept("placeBet", {
          ...desk.slip(1, 1 + (bet % 2), 100 + bet, { accept: "any" }),
          key: `bet-${bet}`,
        });
      desk.accept("voidBet", { betId: 7, reason, force: true });
      desk.accept("closeGame", { gameId: 1 });
      desk.accept("settleGame", { gameId: 1, winner: "opt1" });
      desk.now += DAY;
      fill(desk, 32);
      desk.age(40);
      return desk;
    }

    it("comes back in slices as it does at once, also across a restart at any part", async () => {
      const [sliced, whole] = [archived(16), archived(8_192)];
      expect(sliced.book.digest()).toBe(whole.book.digest());
      const parts = [...sliced.book.archive.recall(gameId(1))].filter((part) => part !== undefined);
      const copies = [];
      for (const part of parts) {
        expect(sliced.book.archive.gamesAtRest({ gameId: 1 })).toEqual([1]);
        if (part.part % 5 === 0 || part.last)
          copies.push(await restoreBook(sliced.book.snapshot().encode(), { archive: sliced.files }));
        sliced.log(part);
        for (const copy of copies)
          copy.apply(part, { index: logIndex(sliced.book.index), at: unixMillis(sliced.now) });
      }
      expect(parts.filter(({ text, bets }) => (text ?? bets) === undefined)).toHaveLength(26);
      for (const copy of copies) expect(copy.digest()).toBe(sliced.book.digest());
      const correction = { gameId: 1, winners: ["opt1", "opt2"], reason };
      expect(sliced.accept("resettleGame", correction)).toEqual(whole.accept("resettleGame", correction));
      expect(sliced.gain()).toBe(whole.gain());
      expect(sliced.book.oddsHistory(gameId(1))).toEqual(whole.book.oddsHistory(gameId(1)));
      expect(sliced.book.bet(betId(7))).toEqual(whole.book.bet(betId(7)));
    });
  },
);

describe("the house's statement", () => {
  /** A gift, then 30 000 audit rows that move no money, then a gift. */
  function withLongAudit(): Desk {
    const desk = new Desk();
    fill(desk, 1, "alice");
    desk.accept("putFixture", match([RESULT]));
    for (let row = 0; row < 15_000; row++)
      for (const type of ["suspendGame", "resumeGame"] as const) desk.accept(type, { gameId: 1 });
    fill(desk, 1);
    return desk;
  }

  it("reads a bounded number of rows for a page, also for a cursor of another replica", async () => {
    const { book } = withLongAudit();
    const pagesFrom = (replica: typeof book, first?: number): string[][] => {
      const pages: string[][] = [];
      for (let cursor: number | null | undefined = first; cursor !== null;) {
        const page: ReturnType<typeof book.houseStatement> = replica.houseStatement(
          cursor === undefined ? {} : { cursor },
        );
        pages.push(page.items.map(({ cause }) => cause));
        cursor = page.nextCursor;
      }
      return pages;
    };
    const old = ["margin", "welcome", "bankroll"];
    expect(pagesFrom(book)).toEqual([["welcome"], [], [], old]);
    expect(pagesFrom(book, 10)).toEqual([old]);
    expect(pagesFrom(await restoreBook(book.snapshot().encode()), 10)).toEqual([[], [], [], old]);
  });
});
