// A receipt binds the names of the sides, the market and its line.

import { generateKeyPairSync, hash, sign } from "node:crypto";
import { expect, it } from "vitest";
import {
  betId,
  type Book,
  BOOK_VERSION,
  checkpointBody,
  makeReceipt,
  type Receipt,
  restoreBook,
  signedCheckpoint,
  verifierKey,
  verifyReceipt,
} from "../../src/index.ts";
import { encodeNames, sealOf } from "../../src/features/history/leaf-names.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import {
  command,
  type Desk,
  deskWith,
  market,
  match,
  race,
  reason,
  RESULT,
  TOTAL,
} from "../contract/desk.ts";
import { collect } from "../fixtures.ts";
import { fundedDesk, legOf, place } from "../multiples/multiples-desk.ts";

const { publicKey, privateKey } = generateKeyPairSync("ed25519");
const KEY = verifierKey("house", Buffer.from(publicKey.export({ format: "jwk" }).x!, "base64url"));
const EAST_WEST = match([RESULT, { ...TOTAL, period: "firstHalf" }], { participants: ["East", "West"] });

function noteOf({ history }: Book): string {
  const body = checkpointBody({ origin: "house", size: history.size, root: history.root() });
  return signedCheckpoint(body, KEY, sign(null, Buffer.from(body), privateKey));
}

const ofBet = (book: Book, id: number) => makeReceipt(book, betId(id), book.history.size, noteOf(book))!;
const ofMultiple = (book: Book, id: number) => book.multiples.receipt(id, book.history.size, noteOf(book))!;

async function picksOf(receipt: Receipt) {
  const verdict = await verifyReceipt(receipt, KEY);
  if (!verdict.valid) throw new Error(verdict.fault);
  return verdict.picks;
}

const wordsOf = async (receipt: Receipt) =>
  (await picksOf(receipt))?.map(({ question, label }) => `${question}: ${label}`);

/** The book refuses to swap two sides at once, but two renames do it. */
function swapSides(desk: Desk, [home, away]: readonly string[]): void {
  for (const participants of [
    ["One", "Other"],
    [away!, home!],
  ])
    desk.accept("renameFixture", { fixtureId: 1, participants, reason });
}

it.each([true, false])(
  "a receipt keeps the side that was backed when the sides are swapped (salted: %s)",
  async (isSalted) => {
    const desk = deskWith(EAST_WEST);
    if (isSalted) desk.accept("saltHistory", { secret: "ab".repeat(32) });
    const before = desk.place(1, 1, 100);
    const restoredEarly = await restoreBook(await collect(desk.book.snapshot().encode()));
    const { size } = desk.book.history;
    swapSides(desk, ["East", "West"]);
    const after = desk.place(1, 1, 100);
    const restored = await restoreBook(await collect(desk.book.snapshot().encode()));
    expect(desk.book.history.root(size)).toEqual(restoredEarly.history.root());
    for (const book of [desk.book, restored]) {
      expect(await wordsOf(ofBet(book, before))).toEqual(["East – West: Result: East"]);
      expect(await wordsOf(ofBet(book, after))).toEqual(["West – East: Result: West"]);
    }
  },
);

it("it binds the sides also where the market and the fixture's name do not show them", async () => {
  const desk = deskWith({ ...EAST_WEST, name: "Derby" });
  desk.place(2, 2, 100);
  swapSides(desk, ["East", "West"]);
  desk.accept("renameFixture", { fixtureId: 1, name: "Final", reason });
  desk.place(2, 2, 100);
  desk.accept("renameFixture", { fixtureId: 1, name: "Replay", reason });
  expect(await picksOf(ofBet(desk.book, 1))).toEqual([
    {
      gameId: 2,
      outcome: "opt2",
      question: "Derby: Total 2.5, first half",
      label: "Under 2.5",
      sides: ["East", "West"],
      market: { type: "total", line: 10, period: "firstHalf" },
    },
  ]);
  expect(await wordsOf(ofBet(desk.book, 2))).toEqual(["Final: Total 2.5, first half: Under 2.5"]);
});

it("a game without a fixture has its question and outcomes", async () => {
  const desk = deskWith();
  desk.accept("createGame", { question: "Rain?", category: "real", outcomes: ["Yes", "No"], pricing: {} });
  expect(await picksOf(ofBet(desk.book, desk.place(1, 2, 100)))).toEqual([
    { gameId: 1, outcome: "opt2", question: "Rain?", label: "No", sides: ["Yes", "No"] },
  ]);
});

it("a game with a market type but no fixture keeps its own words", async () => {
  const desk = deskWith();
  const game = { question: "Who wins the cup?", category: "real", outcomes: ["A", "B", "C"], pricing: {} };
  desk.accept("createGame", { ...game, marketType: "outright", line: 4 });
  expect(await picksOf(ofBet(desk.book, desk.place(1, 2, 100)))).toMatchObject([
    { question: "Who wins the cup?", label: "B", market: { type: "outright", line: 4 } },
  ]);
});

it("a multiple's receipt names every leg, and the places of an each-way bet", async () => {
  const desk = fundedDesk(2);
  const double = place(desk, 100, [
    [1, 1],
    [6, 2],
  ]);
  desk.accept(
    "putFixture",
    race(4, [market("outright", [3, 3, 4, 6], 1), market("outright", [1.6, 1.6, 2, 3], 2)]),
  );
  const legs = [{ ...legOf(desk, [7, 3]), place: { gameId: 8, odds: 20_000 } }];
  const eachWay = place(desk, 100, [], { legs });
  swapSides(desk, ["Home 1", "Away 1"]);
  expect(await wordsOf(ofMultiple(desk.book, double))).toEqual([
    "Home 1 – Away 1: Result: Home 1",
    "Home 2 – Away 2: Handicap -0.25: Away 2 +0.25",
  ]);
  expect(await wordsOf(ofMultiple(desk.book, eachWay))).toEqual([
    "Derby: Winner: Runner 3",
    "Derby: Top 2: Runner 3",
  ]);
});

it("no other names pass, and a verifier that drops them still takes the bet", async () => {
  const desk = deskWith(EAST_WEST);
  desk.place(1, 1, 100);
  const { names, ...bare } = ofBet(desk.book, 1);
  expect(Object.keys(await verifyReceipt(bare, KEY))).toEqual(["valid", "bet", "checkpoint"]);
  const bytes = Buffer.from(names!, "base64");
  for (const at of bytes.keys()) {
    const changed = Buffer.from(bytes.map((byte, place) => (place === at ? byte ^ 1 : byte))).toString(
      "base64",
    );
    expect(await verifyReceipt({ ...bare, names: changed }, KEY)).toEqual({
      valid: false,
      fault: "not_in_history",
    });
  }
  for (const wrong of ["", "?", null, 7, bytes.subarray(0, 16).toString("base64")])
    expect(await verifyReceipt({ ...bare, names: wrong } as Receipt, KEY)).toEqual({
      valid: false,
      fault: "malformed",
    });
});

it.each([
  ["no market", []],
  ["too few outcomes", [{ name: "Rain?", sides: [] }]],
  ["a type of a later release", [{ name: "A – B", sides: ["A", "B"], sport: "football", type: "corners" }]],
])("signed names with %s are malformed", async (_fault, markets) => {
  const desk = deskWith(EAST_WEST);
  const leaf = Buffer.from(ofBet(desk.book, desk.place(1, 1, 100)).leaf, "base64");
  const [salt, names] = [new Uint8Array(16), encodeNames(markets)];
  leaf.set(sealOf(salt, hash("sha256", names, "buffer")), leaf.length - 16);
  const root = hash("sha256", Buffer.concat([Buffer.of(0), leaf]), "buffer");
  const checkpoint = noteOf({ history: { size: 1, root: () => root } } as never);
  const receipt = { leaf: leaf.toString("base64"), leafIndex: 0, path: [], checkpoint };
  const opened = Buffer.concat([salt, names]).toString("base64");
  expect(await verifyReceipt({ ...receipt, names: opened }, KEY)).toEqual({
    valid: false,
    fault: "malformed",
  });
});

it("the names have the bytes that the manual gives", () => {
  const desk = deskWith(EAST_WEST);
  const receipt = ofBet(desk.book, desk.place(2, 1, 100));
  const text = (value: string) => [value.length, ...Buffer.from(value)];
  // The dash of the name is the UTF-16 unit 8211.
  const name = [11, ...Buffer.from("East "), 147, 64, ...Buffer.from(" West")];
  const sides = [2, ...text("East"), ...text("West")];
  const names = Buffer.of(
    1,
    ...name,
    ...sides,
    1,
    ...text("football"),
    1,
    ...text("total"),
    1,
    0,
    10,
    1,
    ...text("firstHalf"),
  );
  const salt = Buffer.alloc(16);
  expect(Buffer.from(receipt.names!, "base64")).toEqual(Buffer.concat([salt, names]));
  const seal = hash("sha256", Buffer.concat([salt, hash("sha256", names, "buffer")]), "buffer").subarray(
    0,
    16,
  );
  expect(Buffer.from(receipt.leaf, "base64").subarray(-16)).toEqual(seal);
});

it("a raise keeps the old history and its receipts, and names the bets that follow", async () => {
  const desk = fundedDesk(2, deskWith(undefined, { version: 3 }));
  place(desk, 100, [
    [1, 1],
    [4, 1],
  ]);
  desk.place(1, 1, 100);
  const { book } = desk;
  const old = [ofBet(book, 1), ofMultiple(book, 1)];
  const entry = { index: book.index + 1, at: desk.now, version: BOOK_VERSION };
  book.apply(command("placeBet", desk.slip(1, 1, 100)), entry as never);
  for (const each of [book, await restoreBook(await collect(book.snapshot().encode()))]) {
    const again = [ofBet(each, 1), ofMultiple(each, 1)];
    expect(again.map(({ leaf, names }) => [leaf, names])).toEqual(old.map(({ leaf }) => [leaf, undefined]));
    for (const receipt of [...old, ...again]) expect(await picksOf(receipt)).toBeUndefined();
    expect(await wordsOf(ofBet(each, 2))).toEqual(["Home 1 – Away 1: Result: Home 1"]);
  }
});

it("an archived bet keeps its names, also when its fixture is renamed afterwards", async () => {
  const desk = new ArchivingDesk();
  desk.accept("putFixture", EAST_WEST);
  for (let count = 0; count < 300; count++) desk.place(1, 1, 100);
  desk.record({ state: "final", score: [1, 0], halfTime: [0, 0] });
  desk.age(100);
  desk.age(100);
  expect(desk.files.byHash.size).toBeGreaterThan(0);
  expect(await wordsOf(ofBet(desk.book, 7))).toEqual(["East – West: Result: East"]);
  swapSides(desk, ["East", "West"]);
  expect(await wordsOf(ofBet(desk.book, 7))).toEqual(["East – West: Result: East"]);
});
