import { expect, test } from "vitest";
import { checkBook, gameId, restoreBook } from "../../src/index.ts";
import { type Desk, GIFT, KICK_OFF, NO_LIMITS, prices, reason } from "../contract/desk.ts";
import { ALICE, collect, START } from "../fixtures.ts";
import {
  fundedDesk,
  MARKETS,
  multiple,
  numberedMatch,
  type Order,
  orderOf,
  preview,
} from "./multiples-desk.ts";

/** Matches 1 and 2 are in play, with delays of 3 and 5 seconds. Match 3 has not begun. */
function deskInPlay(fund?: number): Desk {
  const desk = fundedDesk(0, undefined, fund);
  for (const [number, delayMs] of [
    [1, 3_000],
    [2, 5_000],
  ] as const) {
    desk.accept("putFixture", numberedMatch(number, MARKETS, { startsAt: START, inPlay: true, delayMs }));
  }
  desk.accept("putFixture", numberedMatch(3, MARKETS, { startsAt: KICK_OFF }));
  return desk;
}

function treble(desk: Desk, more: Partial<Order> = {}): Order {
  return orderOf(
    desk,
    1_000,
    [
      [1, 1],
      [4, 1],
      [7, 1],
    ],
    { key: "a-treble", ...more },
  );
}

test("it waits for the longest delay, and each leg gets the lower of its two odds", async () => {
  const desk = deskInPlay();
  const order = treble(desk, { accept: "any" });
  expect(desk.answer("placeMultiple", order)).toBe("waiting");
  expect(desk.book.multiples.totals()).toMatchObject({ open: 0, staked: 0, reserved: 8_000 });
  const restored = await restoreBook(await collect(desk.book.snapshot().encode()));
  checkBook(restored);
  expect(restored.multiples.totals()).toEqual(desk.book.multiples.totals());
  desk.accept("setPrices", { gameId: 1, odds: prices(1.5, 4, 6) });
  desk.accept("setPrices", { gameId: 4, odds: prices(3, 3, 2.5) });
  desk.tick(START + 4_999);
  expect(desk.answer("placeMultiple", order)).toBe("waiting");
  expect(desk.tick(START + 5_000)).toContainEqual(
    expect.objectContaining({ type: "multiplePlaced", key: "a-treble" }),
  );
  expect(desk.accept("placeMultiple", order)).toMatchObject({ multipleId: 1, balance: GIFT - 1_000 });
  expect(multiple(desk, 1).legs.map(({ odds }) => odds)).toEqual(prices(1.5, 2, 2));
  expect(desk.book.multiples.totals()).toMatchObject({ open: 1, reserved: 6_000 });
  expect(desk.book.multiples.loads(gameId(1))[0]).toBe(500);
});

test.each([
  [
    "betting_closed",
    (desk: Desk) =>
      ["suspendGame" as const, "resumeGame" as const].map((type) => desk.accept(type, { gameId: 7 })),
  ],
  ["odds_changed", (desk: Desk) => desk.accept("setPrices", { gameId: 7, odds: prices(1.9, 3.5, 4) })],
])("%s at the end gives back all that it held", (code, meanwhile) => {
  const desk = deskInPlay();
  const order = treble(desk);
  desk.answer("placeMultiple", order);
  meanwhile(desk);
  expect(desk.tick(START + 5_000)).toMatchObject([{ type: "multipleRefused", rejection: { code, leg: 2 } }]);
  expect(desk.refusal("placeMultiple", order)).toMatchObject({ code, leg: 2 });
  expect(desk.book.multiples.totals().reserved).toBe(0);
  expect(desk.book.multiples.loads(gameId(7))).toEqual([0, 0, 0]);
  expect(desk.book.account(ALICE)?.withdrawable).toBe(GIFT);
});

test("nothing that its owner or the house's treasurer does meanwhile refuses it", () => {
  const desk = deskInPlay(8_000);
  const order = treble(desk);
  // The cost enters the fund only at the end, so the cap counts without it.
  expect(preview(desk, order).cap).toBe(1_000);
  desk.answer("placeMultiple", order);
  expect(desk.refusal("placeMultiple", { ...order, key: "a-second-one", stake: 2_000 })).toMatchObject({
    code: "stake_above_cap",
  });
  expect(desk.answer("withdraw", { actor: "alice", amount: GIFT })).toBe("insufficient_balance");
  expect(desk.answer("fundMultiples", { amount: -1, reason })).toBe("margin_exceeded");
  desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, excludedUntil: KICK_OFF * 2 } });
  desk.tick(START + 5_000);
  expect(desk.answer("placeMultiple", order)).toBe("accepted");
});

test("it is refused if a correction has taken the money that it held", () => {
  const desk = deskInPlay();
  desk.accept("putFixture", numberedMatch(4, MARKETS, { startsAt: START, inPlay: true, delayMs: 0 }));
  desk.place(10, 1, 1_000);
  desk.accept("recordFacts", { fixtureId: 4, facts: { state: "final", score: [1, 0] } });
  desk.accept("withdraw", { actor: "alice", amount: GIFT });
  const order = treble(desk);
  expect(desk.answer("placeMultiple", order)).toBe("waiting");
  desk.accept("resettleGame", { gameId: 10, winner: "opt2", reason });
  desk.tick(START + 5_000);
  checkBook(desk.book);
  expect(desk.refusal("placeMultiple", order)).toEqual({ code: "insufficient_balance", balance: -1_000 });
  expect(desk.book.multiples.totals()).toMatchObject({ open: 0, reserved: 0 });
});

test("an account has at most 20 that wait", () => {
  const desk = deskInPlay();
  const answers = Array.from({ length: 21 }, (_, at) =>
    desk.answer("placeMultiple", treble(desk, { key: `treble-${at}` })),
  );
  expect(answers.slice(19)).toEqual(["waiting", "too_many_waiting"]);
});
