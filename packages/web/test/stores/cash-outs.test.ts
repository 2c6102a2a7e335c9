import { expect, test } from "vitest";
import type { Answer, CashedOut, CashOutQuote } from "@quorumbook/client";
import { CashOutDesk } from "../../src/stores/cash-outs.ts";
import { IN_NOTICE } from "../../src/writes/write.ts";

const BET = 5;

const sold: CashedOut = {
  bet: {
    id: BET,
    gameId: 1,
    outcome: "opt1",
    stake: 1000,
    odds: 2,
    potentialPayout: 2000,
    status: "cashedOut",
    payout: 950,
    placedAt: "2026-11-22T12:00:00Z",
    index: 10,
  },
  balance: 9950,
  seq: 5,
  game: { id: 1, version: 3, outcomes: [] },
};

const accepted: Answer<CashedOut> = { ok: true, value: sold, index: 12 };
const refused = (code: string, facts: Record<string, unknown> = {}) =>
  ({ ok: false, problem: { code, status: 409, detail: code, facts } }) as const;

/** A desk whose server quotes 9.50 and answers sales in turn. */
function deskOf(
  answers: (Answer<CashedOut> | Promise<Answer<CashedOut>>)[],
  quote: Answer<CashOutQuote> = { ok: true, value: { price: 950, version: 2 }, index: 11 },
) {
  const sent: number[] = [];
  const taken: [CashedOut, number][] = [];
  const desk = new CashOutDesk({
    quote: async () => quote,
    sell: async (_bet, price) => {
      sent.push(price);
      return answers.shift() ?? refused("unexpected_extra_attempt");
    },
  });
  desk.onSold = (value, asOf) => taken.push([value, asOf]);
  return { desk, sent, taken, state: () => desk.states.value.get(BET) };
}

test("a bet is sold at the price that was shown", async () => {
  const { desk, sent, taken, state } = deskOf([accepted]);
  await desk.ask(BET);
  expect(state()).toEqual({ type: "offered", price: 950 });
  await desk.sell(BET);
  expect(sent).toEqual([950]);
  expect(taken).toEqual([[sold, 12]]);
  expect(state()).toBeUndefined();
});

test("nothing is sold before a price was shown, nor twice by two presses", async () => {
  const { promise, resolve } = Promise.withResolvers<Answer<CashedOut>>();
  const { desk, sent } = deskOf([promise]);
  await desk.sell(BET);
  expect(sent).toEqual([]);
  await desk.ask(BET);
  const first = desk.sell(BET);
  await desk.sell(BET);
  resolve(accepted);
  await first;
  expect(sent).toHaveLength(1);
});

test("a new price must be accepted", async () => {
  const { desk, sent, state } = deskOf([refused("price_changed", { currentPrice: 900 }), accepted]);
  await desk.ask(BET);
  await desk.sell(BET);
  expect(state()).toEqual({ type: "moved", from: 950, to: 900 });
  await desk.sell(BET);
  expect(sent).toEqual([950, 900]);
  expect(state()).toBeUndefined();
});

test("without a price, the refusal is kept for display", async () => {
  const { desk, state } = deskOf([], refused("no_cash_out"));
  await desk.ask(BET);
  expect(state()).toMatchObject({ type: "refused", problem: { code: "no_cash_out" } });
});

test("a sale whose outcome is open is left to its notice", async () => {
  const { desk, taken, state } = deskOf([{ ok: false, problem: IN_NOTICE }]);
  await desk.ask(BET);
  await desk.sell(BET);
  expect([state(), taken]).toEqual([undefined, []]);
});

test("a late answer for the previous user changes nothing", async () => {
  const { promise, resolve } = Promise.withResolvers<Answer<CashedOut>>();
  const { desk, taken, state } = deskOf([promise]);
  await desk.ask(BET);
  const sale = desk.sell(BET);
  desk.clear();
  resolve(accepted);
  await sale;
  expect(taken).toEqual([]);
  expect(state()).toBeUndefined();
});

test("a part is sold at the price of the newest question, and cannot change while its sale is undecided", async () => {
  const quotes: (() => void)[] = [];
  const sent: (number | undefined)[] = [];
  const desk = new CashOutDesk({
    quote: (_bet, stake = 1000) =>
      new Promise((resolve) =>
        quotes.push(() => resolve({ ok: true, value: { price: stake - 50 }, index: 11 })),
      ),
    sell(_bet, _price, _waits, stake) {
      sent.push(stake);
      return new Promise<never>(() => undefined);
    },
  });
  const asked = [desk.ask(BET, 300), desk.ask(BET, 400)];
  for (const answer of quotes.toReversed()) answer();
  await Promise.all(asked);
  expect(desk.states.value.get(BET)).toEqual({ type: "offered", price: 350, stake: 400 });
  void desk.sell(BET);
  desk.reconsider(BET);
  await desk.ask(BET, 500);
  expect([desk.states.value.get(BET), sent]).toMatchObject([{ type: "selling", stake: 400 }, [400]]);
});
