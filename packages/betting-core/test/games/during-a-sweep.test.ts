// While a change is on its way through the markets, only those that it will stop refuse bets.

import { expect, test } from "vitest";
import { MARKETS_PER_SLICE } from "../../src/features/sweeps/sweep.ts";
import { CLUB } from "../club/club-desk.ts";
import { Desk, match, reason, RESULT } from "../contract/desk.ts";
import { MODEL } from "../contract/live-desk.ts";
import { game, QUOTED } from "./games-desk.ts";

const BY_MODEL = { type: "1x2", pricing: {} };
const GUESS = { ...MODEL, guessed: true };

test("a sweep of guesses holds back only the guessed prices that it has yet to reach", () => {
  const desk = new Desk({ rules: { ...CLUB, overroundBp: 100 } });
  const totals = Array.from({ length: 31 }, (_, at) => ({ type: "total", line: 2 + at, pricing: {} }));
  for (let id = 1; id <= MARKETS_PER_SLICE / 32; id++)
    desk.accept("putFixture", match([BY_MODEL, ...totals], { ref: `swept-${id}`, model: GUESS }));
  const price = (gameId: number) => desk.accept("setPrices", { actor: "system", gameId, ...QUOTED }).gameId;
  const add = (...fixture: Parameters<typeof match>): number => {
    desk.accept("putFixture", match(...fixture));
    return desk.book.totals().games;
  };
  const guessed = price(add([BY_MODEL], { ref: "guessed", model: GUESS }));
  const others = [
    price(add([BY_MODEL], { ref: "modelled", model: MODEL })),
    add([RESULT], { ref: "by-hand", model: GUESS }),
    desk.accept("createGame", game()).gameId,
  ];
  desk.accept("setRules", { payments: "cashier", reason });
  const answer = (id: number) => desk.answer("placeBet", desk.slip(id, 1, 100));
  expect([desk.game(guessed).status, answer(guessed)]).toEqual(["open", "betting_closed"]);
  expect([...others, price(1)].map(answer)).toEqual(Array(4).fill("accepted"));
  desk.accept("setRules", { refuseGuessedPrices: true, reason });
  expect(others.map(answer)).toEqual(Array(3).fill("accepted"));
});
