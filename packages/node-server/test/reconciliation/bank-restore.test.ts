// @module-tag feature
// A bank's own layout after a restore, which has lost Ann's deposits 5 and 6 of 7.50 and her withdrawal 7 of 12.34.
import { expect, test } from "vitest";
import { BankDesk } from "./bank-desk.ts";

const says = (words: string) => expect.stringContaining(words);
const LAST = "D0,FPI,@4,20.00";
const coded = (...rows: string[]) => ["Day,Code,Narrative,Sum", ...rows, ""].join("\n");
const twoColumns = (...rows: string[]) => ["Day,Code,Narrative,Credit,Debit", ...rows, ""].join("\n");

async function restored() {
  const [desk, lost] = [new BankDesk(), new BankDesk()];
  const run = async (file: string, answers = {}) =>
    desk.run(file, { ...(await desk.yesTo(file)), ...answers });
  await run(coded(LAST));
  lost.request("deposit", "ann", 750);
  lost.request("deposit", "ann", 750);
  lost.request("withdrawal", "ann", 1_234);
  return { desk: desk.restoreInPlaceOf(lost), run };
}

test("lost deposits are entered once, and only with the answer about their kind of row", async () => {
  const { desk, run } = await restored();
  const file = twoColumns(`${LAST},`, "D1,FPI,@5,7.50,", "D1,FPI,@6,7.50,");
  await desk.run(file);
  expect(desk.balance("ann")).toBe(7_000);
  expect(await run(file)).toMatchObject({ results: ["entered", "entered"], warning: null });
  expect([await run(file), desk.balance("ann")]).toMatchObject([{ results: [], warning: null }, 8_500]);
});

test.each([
  ["D1,SO,Rent,-900.00", "went out"],
  ["D1,FPO,Ann,-30.00", "went out"],
  ["D1,FPO,@7,-12.34", "went out"],
  ["D1,Pending,Ann,-12.34", "went out"],
  [",FPO,Ann,-12.34", "not booked"],
  ["D1,FPO,Ann,", "No amount"],
  ["D1,FPO,Ann,twelve", "not an amount"],
])("the outgoing row %s needs a person", async (row, why) => {
  const { desk, run } = await restored();
  expect(await run(coded(LAST, row))).toMatchObject({ results: [says(why)], file: { skipped: 0 } });
  expect([desk.book.payment(3)!.state, desk.balance("ann")]).toEqual(["requested", 7_000]);
});

test.each([
  ["above a table without a header", `,FPO,Ann,-12.34\n${LAST}\n`],
  ["in a column that is not read", `Day,Code,Narrative,Credit,Wn\n${LAST},\nD1,FPO,Ann,,12.34\n`],
])("a payout %s is not dropped", async (_, file) => {
  expect((await (await restored()).run(file)).results).toEqual([says("payout")]);
});

test("a payout agrees by its reference, and accounts for no other row of its amount", async () => {
  const { desk, run } = await restored();
  const file = coded(LAST, "D1,FPO,@3,-30.00", "D1,FPO,@7,-12.34", "D1,FPO,Ann,-30.00", "D2,FPO,@3,-30.00");
  const { reference } = (await run(file)).differences[1]!;
  const { payment } = desk.accept("recoverPayment", {
    userId: "ann",
    kind: "withdrawal",
    amount: 1_234,
    reference,
  });
  desk.accept("confirmPayment", { paymentId: payment.id, reference });
  desk.accept("confirmPayment", { paymentId: 3, reference: "sent" });
  expect((await run(file)).differences.map(({ row }) => row)).toEqual([5, 6]);
});

test.each([
  ["has no signs", coded(LAST, "D1,FPI,@7,12.34")],
  ["may be in cents", twoColumns("D1,FPI,@5,750,")],
  ["shows that a payout came back", coded(LAST, "D1,FPO,@7,-12.34", "D2,FPI,@7,12.34")],
  ["has a payout that came back, and its undated row", coded(LAST, ",FPO,@7,-12.34", "D2,FPI,@7,12.34")],
])("no lost payment is credited from a file that %s", async (_, file) => {
  const { desk, run } = await restored();
  expect([(await run(file)).differences.at(-1)?.verdict, desk.balance("ann")]).toEqual(["conflict", 7_000]);
});

test("a later transfer under the last payment's reference does not close a gap", async () => {
  const { desk, run } = await restored();
  const file = coded("D9,FPI,@4,20.00");
  desk.credit((await run(file)).differences[0]!);
  expect(await run(file)).toMatchObject({ results: [], warning: says("lacks payment 4") });
});

test("in either reading, a lost deposit that a person has credited is not entered again", async () => {
  const { desk, run } = await restored();
  desk.credit({ userId: "ann", amount: 750, reference: "by phone" });
  const strict = await desk.run("Date,ID,Description,Credit,Debit\nD0,t-1,@5,7.50,\n");
  for (const { results } of [strict, await run(twoColumns("D0,FPI,@5,7.50,"))])
    expect(results).toEqual([says("Payment 5")]);
});

test("a deposit that was recovered by its own reference does not delay an equal one", async () => {
  const { desk } = await restored();
  for (const id of [5, 6]) await desk.run(`Date,ID,Description,Credit,Debit\nD0,t-${id},@${id},7.50,\n`);
  expect(desk.balance("ann")).toBe(8_500);
});
