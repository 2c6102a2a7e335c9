// @module-tag long
// The parts in which a game comes back from the archive. A game with more than two bets counts as large here.

import { expect, onTestFinished, test, vi } from "vitest";
import { BOOK_VERSION, gameId, type RecallGame } from "../../src/index.ts";
import { internals } from "../../src/invariants.ts";
import { KEPT_WORDS, KeptBets } from "../../src/kernel/archive/kept-bets.ts";
import { LargeGames } from "../../src/kernel/large-games/large-games.ts";
import { answerOf, match, RESULT } from "../contract/desk.ts";
import { ArchivingDesk } from "./archiving-desk.ts";

const BET_BYTES = 4 * KEPT_WORDS;

function archived(bets: number, version: number = BOOK_VERSION): ArchivingDesk {
  const desk = new ArchivingDesk({}, version);
  desk.policy = { rows: 128 };
  internals(desk.book).archive.kept.betsAtOnce = 2;
  desk.accept("putFixture", match([RESULT]));
  const slip = desk.slip(1, 1, 10);
  for (let bet = 0; bet < bets; bet++) desk.accept("placeBet", slip);
  desk.record({ state: "final", score: [1, 0] });
  desk.age(40);
  return desk;
}

const partsOf = ({ book }: ArchivingDesk) =>
  [...book.archive.recall(gameId(1))].filter((part) => part !== undefined);
const isBack = ({ book }: ArchivingDesk) => book.archive.gamesAtRest({ gameId: 1 }).length === 0;
const send = (desk: ArchivingDesk, parts: RecallGame[]) =>
  parts.map((part) => answerOf(desk.log(part))).at(-1);

test.each([
  [2, 3, 2],
  [3, 3, 6],
  [3, 2, 2],
])("%i bets come back to a book of version %i in %i parts, and only once", (bets, version, count) => {
  const desk = archived(bets, version);
  const parts = partsOf(desk);
  send(desk, parts);
  expect([parts.length, isBack(desk), partsOf(desk)]).toEqual([count, true, []]);
  expect(internals(desk.book).archive.kept.isLarge(1)).toBe(bets > 2);
  for (const part of parts) expect(desk.log(part).outcome).toMatchObject({ changed: false });
});

test("a part has up to 1 024 bets, and reading them pauses after every 64", () => {
  const steps = [...archived(1_025, 2).book.archive.recall(gameId(1))];
  const parts = steps.filter((part) => part !== undefined);
  expect(parts.map(({ bets = "" }) => Buffer.byteLength(bets, "base64") / BET_BYTES)).toEqual([0, 1_024, 1]);
  expect([parts.findIndex(({ last }) => last), steps.length - parts.length]).toEqual([2, 16]);
});

test.each([
  [98_304, 1],
  [98_305, 2],
])("a text of %i letters takes %i parts", (letters, count) => {
  const desk = archived(1);
  const { files } = internals(desk.book);
  const padded = files.gameText(1).padEnd(letters);
  files.gameText = () => padded;
  expect(partsOf(desk).filter(({ text }) => text !== undefined)).toHaveLength(count);
});

test("each empty part adds or sums one slice of a large game's bets", () => {
  const desk = archived(5);
  const [add, sum] = [vi.spyOn(KeptBets.prototype, "add"), vi.fn<() => void>()];
  const reader = vi.spyOn(LargeGames.prototype, "readerOf").mockReturnValue(sum);
  onTestFinished(() => {
    for (const spy of [add, reader]) spy.mockRestore();
  });
  const done = partsOf(desk).map((part) => {
    desk.log(part);
    return `${add.mock.calls.length} ${sum.mock.calls.length}`;
  });
  expect(done).toEqual(["0 0", "0 0", "2 0", "4 0", "5 0", "5 2", "5 4", "5 5"]);
});

function rotated(bets: string): string {
  const bytes = Buffer.from(bets, "base64");
  return Buffer.concat([bytes.subarray(BET_BYTES), bytes.subarray(0, BET_BYTES)]).toString("base64");
}

test.each<[string, (part: RecallGame) => RecallGame]>([
  ["a broken text", (part) => ({ ...part, text: part.text?.slice(1) ?? "" })],
  ["bets in another order", (part) => ({ ...part, bets: rotated(part.bets ?? "") })],
])("a recall with %s is refused, and the next one succeeds", (_, damage) => {
  const desk = archived(3);
  expect(send(desk, partsOf(desk).map(damage))).toBe("invalid_request");
  expect([send(desk, partsOf(desk)), isBack(desk)]).toEqual(["accepted", true]);
});

test.each(["low", "high"] as const)("the %s half of the stored hash must fit", (half) => {
  const desk = archived(1);
  const { places } = internals(desk.book).archive;
  places.set(1, { ...places.of(1), [half]: 1 });
  expect(send(desk, partsOf(desk))).toBe("invalid_request");
});

test("the next segment ends a recall that is under way, which can then begin again", () => {
  const desk = archived(1);
  const parts = partsOf(desk);
  send(desk, parts.slice(0, 1));
  desk.accept("deposit", { actor: "bob", amount: 1 });
  desk.policy = { rows: 1 };
  desk.age(40);
  expect([send(desk, parts.slice(1)), isBack(desk)]).toEqual(["accepted", false]);
  expect([send(desk, parts), isBack(desk)]).toEqual(["accepted", true]);
});
