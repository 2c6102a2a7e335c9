// What the book does for a node that needs two admins: bets name their key, and sales have a bound.
import { expect, it } from "vitest";
import { betId, checkBook, decodeLogged, encodeCommand, restoreBook } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { command, Desk, KICK_OFF, match, prices, RESULT, reason, TOTAL } from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";

it("each bet keeps its key when the slots are used again, and through log, snapshot, archive and repeat", async () => {
  const desk = new ArchivingDesk();
  desk.accept("putFixture", match([RESULT]));
  const keyIds = [undefined, ...Array.from({ length: 130 }, (_, at) => 1_000 + at), 1_000, 1_129, undefined];
  const slips = keyIds.map((keyId, at) => desk.slip(1, 1, 10, { key: `bet-${at}`, ...(keyId && { keyId }) }));
  for (const slip of slips) desk.accept("placeBet", slip);
  const sent = command("placeBet", slips[1]!) as never;
  expect(decodeLogged(encodeCommand(desk.book.numbered(sent)))).toEqual(sent);
  const shown = (book = desk.book) =>
    keyIds.map((_, at) => book.bet(betId(at + 1))).map((bet) => [bet?.keyId, bet?.odds]);
  const expected = keyIds.map((keyId) => [keyId, 20_000]);
  expect(shown(await restoreBook(desk.book.snapshot().encode()))).toEqual(expected);

  desk.record({ state: "final", score: [1, 0] });
  desk.now += DAY;
  for (let made = 0; made < 32; made++) desk.accept("deposit", { actor: "bob", amount: 1 });
  desk.age(32);
  expect(desk.book.archive.segments.length).toBeGreaterThan(0);
  expect(shown()).toEqual(expected);
  expect(desk.accept("placeBet", { ...slips[1]!, keyId: 5 }).bet).toMatchObject({ id: 2, keyId: 1_000 });
  checkBook(desk.book);
});

it("an account remembers a bounded number of keys, and no bet shows a wrong one", () => {
  const desk = new Desk();
  desk.accept("putFixture", match([RESULT]));
  const keyIds = Array.from({ length: 1_300 }, (_, at) => at + 1);
  for (const keyId of keyIds) desk.accept("placeBet", desk.slip(1, 1, 1, { keyId }));
  expect(keyIds.map((id) => desk.bet(id).keyId)).toEqual(keyIds.map((id) => (id > 254 ? id : undefined)));
});

it("a bet keeps its key while it waits, and passes it on to its correction", () => {
  const desk = new Desk();
  desk.accept("putFixture", match([RESULT], { inPlay: true, delayMs: 5_000 }));
  desk.kickOff();
  expect(desk.answer("placeBet", desk.slip(1, 1, 100, { keyId: 7 }))).toBe("waiting");
  desk.tick(KICK_OFF + 6_000);
  desk.accept("voidBet", { betId: 1, odds: 15_000, reason });
  expect([desk.bet(1).keyId, desk.bet(2).keyId]).toEqual([7, 7]);
});

it("sales gain at most their bound over all games, until a result makes room", () => {
  const desk = new Desk();
  desk.accept("putFixture", match([{ ...TOTAL, line: 6 }, TOTAL]));
  const [first, second, losing] = [desk.place(1, 1, 1_000), desk.place(2, 1, 1_000), desk.place(2, 2, 100)];
  for (const gameId of [1, 2]) desk.accept("setPrices", { gameId, odds: prices(1.05, 10) });
  const sell = (bet: number) =>
    desk.answer("cashOut", { actor: "alice", betId: bet, price: 1, accept: "any", gainMax: 1_000 });
  expect([sell(first), sell(second), sell(losing)]).toEqual(["accepted", "no_cash_out", "accepted"]);
  desk.accept("voidGame", { gameId: 1, reason });
  expect(sell(second)).toBe("accepted");
  checkBook(desk.book);
});
