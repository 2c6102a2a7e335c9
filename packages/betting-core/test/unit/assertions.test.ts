// A bug in a rule must stop its entry before the wrong money is booked for good. Each test plants one.

import { expect, test } from "vitest";
import { stateOf } from "../../src/all-features/state-of.ts";
import { type Command, createBook, type Entry } from "../../src/index.ts";
import { placeDecidedBet } from "../../src/kernel/bets/place-bet.ts";
import { giveResult } from "../../src/kernel/settlement/game-settlement.ts";
import { START } from "../fixtures.ts";

const MARGIN = 10_000;

/** Ann has 50 000 left, and 1 000 on the first outcome of game 1. */
function stateAt(version: number) {
  const book = createBook({ openingBankroll: 1_000_000, welcomeBalance: 51_000, version } as never);
  const commands = [
    {
      type: "createGame",
      actor: "admin",
      question: "Rain?",
      category: "real",
      outcomes: ["Yes", "No"],
      pricing: { odds: [20_000, 20_000], margin: MARGIN, marginMax: MARGIN },
    },
    {
      type: "placeBet",
      actor: "ann",
      gameId: 1,
      outcome: "opt1",
      stake: 1_000,
      odds: 20_000,
      accept: "exact",
    },
  ];
  for (const command of commands)
    expect(book.apply(command as Command, { index: book.index + 1, at: START } as Entry).outcome.status).toBe(
      "accepted",
    );
  return stateOf.get(book)!;
}

type State = ReturnType<typeof stateAt>;

function bet(state: State, stake: number, promise: number, position = 0): void {
  placeDecidedBet(state, 1, { gameId: 1, position, stake, hasKey: false } as never, {
    game: state.games.get(1)!,
    odds: 20_000 as never,
    promise,
  });
}

function pay(state: State, paid: number): void {
  giveResult(state, state.games.get(1)!, { type: "winner", winner: 0 }, paid);
}

const BUGS: [string, (state: State) => unknown][] = [
  ["must belong to an account", (state) => state.post(2, 1, 0, 5, 0)],
  ["must move whole minor units", (state) => state.post(1, 1, 0, 0.5, 0)],
  ["must stay exact", (state) => state.post(1, 1, 0, Number.MAX_SAFE_INTEGER, 0)],
  ["promise at least its stake", (state) => bet(state, 100, 99)],
  ["must not make a debt", (state) => bet(state, 50_001, 50_002, 1)],
  ["the margin must cover a bet", (state) => bet(state, 100, 100 + MARGIN - 999)],
  ["only an open game takes bets", (state) => (pay(state, 2_000), bet(state, 100, 200))],
  ["which its sums do not allow", (state) => pay(state, 2_001)],
];

test.each(BUGS)("version 7 asserts: %s", (message, bug) => {
  expect(() => bug(stateAt(7))).toThrow(message);
});

test.each(BUGS)("version 6 decides as it was released, without the assertion: %s", (_message, bug) => {
  expect(() => bug(stateAt(6))).not.toThrow();
});

test("the last cent that is right passes", () => {
  const state = stateAt(7);
  bet(state, 100, 100 + MARGIN - 1_000);
  expect(state.games.get(1)!.worstCase).toBe(MARGIN);
  bet(state, 49_900, 49_901, 1);
  state.post(1, 1, 0, -5, 0);
  expect(state.balanceOf(1)).toBe(-5);
});
