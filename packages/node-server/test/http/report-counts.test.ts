// @module-tag feature
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  type Book,
  BOOK_VERSION,
  type Command,
  createBook,
  logIndex,
  minorUnits,
  unixMillis,
} from "@quorumbook/betting-core";
import { newFolder } from "@quorumbook/test-support";
import { expect, it, onTestFinished, vi } from "vitest";
import { customersAnswer, reportAnswer } from "../../src/features/business/answers.ts";
import { DaybookKeeper } from "../../src/features/business/daybook-keeper.ts";
import { startMemoryNode } from "../support/memory-node.ts";

const BEGINS_AT = Date.UTC(2027, 0, 1);
const HOUR_MS = 3_600_000;

/** Three customers deposit in turn, every five hours. */
function bookWith(deposits: number, { amount = 100, timeZone = "UTC" } = {}): Book {
  const book = createBook({ openingBankroll: minorUnits(1e9), version: BOOK_VERSION, rules: { timeZone } });
  const commands = [
    ...["0", "1", "2"].map((actor) => ({ type: "openAccount", actor })),
    ...Array.from({ length: deposits }, (_, at) => ({ type: "deposit", actor: `${at % 3}`, amount })),
  ];
  for (const [place, command] of commands.entries())
    book.applyAll([command as Command], {
      index: logIndex(place + 1),
      at: unixMillis(BEGINS_AT + place * 5 * HOUR_MS),
    });
  return book;
}

/** Reads three reports as a node that has just started. */
async function started(book: Book, dataDir?: string, bookId = "first") {
  const keeper = new DaybookKeeper({ book: () => book, bookId: () => bookId, dataDir });
  const span = { from: "2027-01-02", to: "2027-12-31" };
  const read = await keeper.read(async (counted) => ({
    answers: [
      await customersAnswer(counted, book.at, {}, { staff: [], blocked: [] }),
      await reportAnswer(counted, book.at, { by: "day", ...span }),
      await reportAnswer(counted, book.at, { by: "customer", ...span }),
    ],
    rowsRead: counted.daybook.rowsRead,
  }));
  return { keeper, read };
}

async function saved() {
  const dataDir = newFolder();
  const { keeper, read } = await started(bookWith(20), dataDir);
  expect(read.answers[1]).toMatchObject({ sum: { deposits: 1_800 } });
  await keeper.save(1);
  return { dataDir, path: join(dataDir, "report-counts"), keeper };
}

it.each([0, 7])(
  "after a restart, a node reads only the %i new rows, and gives the same answers",
  async (more) => {
    const { dataDir } = await saved();
    const book = bookWith(20 + more);
    const { answers } = (await started(book)).read;
    // The report by customer reads each row a second time.
    expect((await started(book, dataDir)).read).toEqual({ answers, rowsRead: 2 * more });
  },
);

it("counts that were saved just after a correction are used too", async () => {
  const node = await startMemoryNode();
  onTestFinished(() => node.close());
  const gameId = await node.openGame();
  const bet = { gameId, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" };
  await node.post("/api/bets", bet, { as: "ann" });
  // The bet loses its win, so the last row that the correction has reserved stays empty.
  const steps = {
    close: {},
    settle: { winner: "opt1" },
    resettle: { winner: "opt2", reason: "A typing error" },
  };
  for (const [step, body] of Object.entries(steps))
    expect((await node.post(`/api/games/${gameId}/${step}`, body, { as: "admin" })).status).toBe(200);
  const [{ book }, dataDir] = [node.node.services.machine, newFolder()];
  const { keeper, read } = await started(book, dataDir);
  await keeper.save(1);
  // Only that empty row is read again.
  expect(read.rowsRead).toBeGreaterThan(1);
  expect((await started(book, dataDir)).read).toEqual({ ...read, rowsRead: 1 });
});

function afterDeletion(): Book {
  const book = bookWith(20);
  vi.spyOn(book.archive, "forgotten", "get").mockReturnValue(1);
  return book;
}

it.each([
  ["another book", () => bookWith(20), "second"],
  ["another history under the same id", () => bookWith(25, { amount: 101 }), "first"],
  ["a book that is behind it", () => bookWith(19), "first"],
  ["another time zone", () => bookWith(20, { timeZone: "Asia/Tokyo" }), "first"],
  ["a book whose old records were deleted", afterDeletion, "first"],
])("the file is not trusted for %s", async (_name, book, bookId) => {
  const { dataDir } = await saved();
  expect((await started(book(), dataDir, bookId)).read).toEqual((await started(book())).read);
});

it.each([
  ["empty", () => Buffer.alloc(0)],
  ["cut short", (bytes: Buffer) => bytes.subarray(0, -8)],
  ["wrong in one bit", (bytes: Buffer) => bytes.with(200, bytes[200]! ^ 1)],
])("a file that is %s is removed, and the node counts again", async (_name, damaged) => {
  const { dataDir, path } = await saved();
  writeFileSync(path, damaged(readFileSync(path)));
  expect((await started(bookWith(20), dataDir)).read).toEqual((await started(bookWith(20))).read);
  expect(existsSync(path)).toBe(false);
});

it("the file is written again only when more rows were read", async () => {
  const { keeper, path } = await saved();
  writeFileSync(path, "untouched");
  await keeper.save(1);
  expect(readFileSync(path, "utf8")).toBe("untouched");
});

it("the file goes when old records are deleted, although nobody asks for a report", async () => {
  const { dataDir, path } = await saved();
  const book = bookWith(20);
  const keeper = new DaybookKeeper({ book: () => book, bookId: () => "first", dataDir });
  await keeper.save(1);
  expect(existsSync(path)).toBe(true);
  vi.spyOn(book.archive, "forgotten", "get").mockReturnValue(1);
  await keeper.save(1);
  expect(existsSync(path)).toBe(false);
});
