// @module-tag feature
// Which rows of a statement are entered, and which wait for a person.
import { type Book, userId } from "@quorumbook/betting-core";
import { expect, it, vi } from "vitest";
import { waitingWithdrawals } from "@quorumbook/sources/statement-tables";
import { reason } from "../../../betting-core/test/contract/desk.ts";
import { compareStatement } from "../../src/features/reconciliation/compare-statement.ts";
import { followMovement } from "../../src/features/reconciliation/follow-movement.ts";
import { lastPaymentBefore, restoreAnswer } from "../../src/features/reconciliation/restore-answer.ts";
import { OLD, RestoredDesk } from "./restored-desk.ts";

const CALL = { actor: userId("admin") } as Parameters<typeof followMovement>[1];
const UNTOUCHED = new RestoredDesk();

/** A slash stands for a line break. The first row joins the statement up with the book. */
async function compare(
  rows: string,
  { desk = UNTOUCHED, first = "in-2,deposit,paid,50.00/", isDryRun = true } = {},
) {
  const file = await desk.read(
    `id,type,status,amount,user,note,original,refunded/${first}${rows}/`.replaceAll("/", "\n"),
  );
  const { differences, warning } = await compareStatement(desk.services, CALL, file, isDryRun);
  const verdicts = differences.map(
    ({ detail, verdict, userId: user, change }) => detail ?? `${verdict} ${user} ${change}`,
  );
  return { differences, warning, verdicts };
}

const containing = (...texts: string[]) => texts.map((text) => expect.stringContaining(text));
const check = async ([rows = "", ...verdicts]: string[]) =>
  expect((await compare(rows)).verdicts).toEqual(containing(...verdicts));

it.for([
  ["a,deposit,paid,20.00,,#4", "confirmed bob 2000"],
  ["a,deposit,failed,20.00,,#4", "failed bob 0"],
  ["a,payout,pending,30.00,,#3", "sent ann 0"],
  ["a,payout,failed,30.00,,#3", "failed ann 3000"],
  ["a,payout,paid,1.00,ann", "entered ann -100"],
  ["a,deposit,paid,30.00,ann", "entered ann 3000"],
  ["a,deposit,paid,100.00,ann,#9", "entered ann 10000"],
  ["a,deposit,paid,20.00,bob", "confirmed bob 2000"],
  ["a,,paid,20.00,,#4", "confirmed bob 2000"],
  ["a,,paid,30.00,,#3", "confirmed ann 0"],
  ["a,,paid,21.00,,#4", "came or went"],
  ["a,,paid,50.00,,#2", "came or went"],
  ["a,refund,paid,-30.00,,#3", "confirmed ann 0"],
  ["a,deposit,pending,20.00,,#4"],
  ["a,deposit,failed,1.00,ann"],
  ["a,payout,pending,1.00", "no customer"],
  ["a,deposit,paid,20.00,ann,#4,,1.00/in-1,deposit,paid,100.00,ann", "for customer bob"],
])("a row is judged by the payment that it names: %s", check);

it.for([
  ["a,chargeback,paid,1.00,ann", "entered ann -100"],
  ["a,chargeback,paid,100.00,,,in-1", "entered ann -10000"],
  ["a,chargeback,paid,1.00,,#1", "entered ann -100"],
  ["a,chargeback,paid,100.01,,#1", "more than its deposit"],
  ["a,chargeback,paid,100.00,,#1/b,chargeback,failed,1.00,,#1", "entered"],
  ["a,chargeback,paid,60.00,,#1/b,chargeback,paid,60.00,,,in-1", "more than", "more than"],
  ["a,chargeback,paid,1.00,,#4", "neither the book"],
  ["a,chargeback,paid,30.00,,#3", "neither the book"],
  ["a,chargeback,paid,1.00,ann,,lost", "neither the book"],
  [
    "a,chargeback,paid,1.00,,#9/b,deposit,paid,1.00,ann,#9/c,deposit,failed,1.00,,#9",
    "entered ann -100",
    "entered ann 100",
  ],
  ["a,chargeback,paid,1.00,,,b/b,deposit,paid,1.00,ann", "entered ann -100", "entered ann 100"],
  ["a,chargeback,paid,1.00,,,b/b,deposit,paid,20.00,,#4", "entered bob -100", "confirmed"],
  ["a,chargeback,paid,1.00,,,b/b,deposit,failed,1.00,ann", "neither the book"],
  ["a,refund,paid,-30.00,,#1", "may have it as payment 3"],
  ["a,chargeback,paid,30.00,,#1", "entered"],
])("money is taken back only if it was credited: %s", check);

it.for([
  ["a,payout,paid,30.00,,#3/a,payout,pending,30.00", "confirmed"],
  ["a,deposit,paid,1.00,ann/a,deposit,paid,2.00,ann", "Row 4 has the same", "Row 3 has the same"],
  ["a,deposit,paid,1.00,ann/b,payout,paid,2.00", "entered", "no customer"],
  ["a,deposit,paid,1.00,ann,#9/b,deposit,paid,1.00,ann,#9", "entered", "entered"],
  ["a,deposit,paid,1.00,ann,#9/b,payout,paid,1.00,ann,#9", "sent back", "sent back"],
  ["a,,failed,20.00,,#4/b,deposit,paid,20.00,,#4", "sent back"],
  ["a,payout,failed,30.00,,#3/b,deposit,paid,30.00,,#3", "sent back", "as a withdrawal"],
  ["a,deposit,paid,20.00,,#4/b,riddle,paid,1.00,,#4", "Row 4 is about", "riddle"],
  ["a,deposit,paid,1.00,ann/b,riddle,paid,1.00,,,a", "Row 4 is about", "riddle"],
  ["a,deposit,paid,1.00,ann/b,chargeback,paid,2.00,,,a", "Row 4 is about", "more than"],
  ["a,deposit,paid,1.00,ann,,agreement/b,riddle,paid,1.00,,,agreement", "entered", "riddle"],
  ["a,riddle,paid,1.00,ann,#9/b,deposit,paid,1.00,,#9", "riddle", "no customer"],
  ["a,chargeback,pending,1.00,ann/a,chargeback,paid,1.00", "entered ann"],
  ["a,deposit,paid,1.00,,,in-1", "no customer"],
  [
    "a,chargeback,paid,60.00,,,b/c,chargeback,paid,60.00,,,b/b,deposit,paid,100.00,bob",
    "more than",
    "more than",
    "is about",
  ],
  ["b,riddle,paid,1.00,,,in-2", "riddle"],
])("rows of one payment stand or fall together: %s", check);

it("a payment has at most 50 rows", async () => {
  const attempts = (length: number) =>
    Array.from({ length }, (_, at) => `a${at},deposit,${at === 0 ? "paid" : "failed"},1.00,ann,#9`).join("/");
  await check([attempts(50), "entered"]);
  await check([attempts(51), "More than 50 rows"]);
});

it.for([
  ["a,deposit,paid,1.00,ann", "does not join up"],
  ["a,chargeback,paid,1.00,ann", "does not join up"],
  ["a,deposit,paid,1.00,ann,#9", "entered"],
  ["a,deposit,paid,20.00,bob", "confirmed"],
  ["a,deposit,paid,20.00,,#4", "confirmed"],
])(
  "without the book's last payment, only a lasting id enters a new one: %s",
  async ([rows = "", words = ""]) => {
    expect(await compare(rows, { first: "" })).toMatchObject({
      verdicts: containing(words),
      warning: expect.stringContaining("lacks payment 2"),
    });
  },
);

it.each([
  ["a,deposit,paid,20.00,,#4", "other references"],
  ["a,deposit,failed,20.00,,#4", "failed bob"],
  ["a,payout,paid,30.00,,#3", "confirmed"],
])("a statement with other references than the cashier's credits no deposit: %s", async (row, words) => {
  expect(await compare(row, { first: "t,deposit,paid,50.00,,#2/" })).toMatchObject({
    verdicts: containing("in-2", words),
    warning: null,
  });
});

it("a paid withdrawal shows no other references, and cannot be charged back", async () => {
  const desk = new RestoredDesk();
  desk.accept("confirmPayment", { paymentId: 3, reference: "out-3" });
  expect(
    (await compare("a,deposit,paid,20.00,,#4", { desk, first: "out-3,payout,paid,30.00,,#3/" })).verdicts,
  ).toEqual(["confirmed bob 2000"]);
  expect((await compare("a,chargeback,paid,1.00,,#3", { desk })).verdicts).toEqual(
    containing("neither the book"),
  );
});

it("refunds in the rows of deposits agree with the chargebacks since the first of those deposits", async () => {
  const desk = new RestoredDesk();
  for (const [at, kind] of (
    ["chargeback", "deposit", "chargeback", "deposit", "chargeback"] as const
  ).entries())
    desk.accept("enterPayment", {
      userId: "ann",
      kind,
      amount: kind === "deposit" ? 900 : 100,
      reference: `p${at}`,
    });
  const verdictsFor = async (refunded: string) =>
    (
      await compare(
        `in-1,deposit,paid,100.00/p1,deposit,paid,9.00,,,,1.00/p3,deposit,paid,9.00,,,,${refunded}`,
        { desk },
      )
    ).verdicts;
  expect([await verdictsFor("1.00"), await verdictsFor("2.00")]).toEqual([
    [],
    containing("refunded", "refunded"),
  ]);
});

it("a difference names only what is known", async () => {
  const { differences } = await compare("a,,paid,1.00/b,,paid,20.00,,#4");
  expect(differences).toStrictEqual([
    { row: 3, reference: "a", verdict: "conflict", amount: 100, detail: expect.any(String) },
    {
      row: 4,
      reference: "b",
      verdict: "confirmed",
      amount: 2_000,
      kind: "deposit",
      userId: "bob",
      paymentId: 4,
      change: 2_000,
    },
  ]);
});

it("a deposit that the book refuses is tried twice, and holds back only its own chargeback", async () => {
  const desk = new RestoredDesk();
  const apply = desk.apply.bind(desk);
  const spy = vi
    .spyOn(desk, "apply")
    .mockImplementation((sent) =>
      apply(sent.type === "recoverPayment" && sent.reference === "b" ? { ...sent, reference: "in-1" } : sent),
    );
  const rows =
    "a,chargeback,paid,1.00,,#9/b,deposit,paid,1.00,ann,#9/c,deposit,paid,1.00,ann,#9/d,chargeback,paid,2.00,,#1";
  expect((await compare(rows, { desk, isDryRun: false })).verdicts).toEqual(
    containing("refused an earlier row", "The book refuses it", "entered", "entered"),
  );
  expect(desk.book.findPayment({ reference: "c" })?.lastingId).toBe(`${OLD}-9`);
  expect(spy.mock.calls.filter(([sent]) => "reference" in sent && sent.reference === "b")).toHaveLength(2);
});

it("a statement must have the last payment from before the restore, unless that was entered by hand", () => {
  const desk = new RestoredDesk({ isRestored: false });
  desk.accept("enterPayment", { userId: "ann", kind: "deposit", amount: 100, reference: "cash" });
  expect([lastPaymentBefore(desk.book), restoreAnswer(desk.services).restore]).toEqual([undefined, null]);
  desk.name("a".repeat(16));
  desk.accept("confirmPayment", { paymentId: 4, reference: "in-4" });
  expect(lastPaymentBefore(desk.book)?.id).toBe(2);
});

it("restores that one comparison ends are shown as one", () => {
  const desk = new RestoredDesk();
  const nextSecond = () => new Date((desk.now += 1_000)).toISOString();
  const [statementFrom, comparedAt] = [new Date(desk.now).toISOString(), nextSecond()];
  desk.accept("closeRestore", { restore: desk.book.index, reason });
  expect([restoreAnswer(desk.services).restore?.comparedAt, lastPaymentBefore(desk.book)]).toEqual([
    comparedAt,
    undefined,
  ]);
  const [lacksFrom, lacksUntil] = ["a", "b"].map((digit) => {
    const time = nextSecond();
    desk.name(digit.repeat(16), 2);
    return time;
  });
  desk.request("withdrawal", "bob", 100);
  expect(restoreAnswer(desk.services).restore).toMatchObject({
    statementFrom,
    lacksFrom,
    lacksUntil,
    comparedAt: null,
    droppedCount: 4,
    inDoubt: [{ id: 3 }],
  });
});

it("a movement that other requests keep overtaking is given up after five commands", async () => {
  const desk = new RestoredDesk();
  const apply = vi.spyOn(desk, "apply").mockImplementation(() => {
    expect(apply.mock.calls.length).toBeLessThanOrEqual(5);
    return { outcome: { status: "accepted" } } as never;
  });
  const movement = {
    reference: "a",
    kind: "chargeback",
    userId: "ann",
    amount: 100,
    status: "done",
  } as const;
  expect(await followMovement(desk.services, CALL, movement)).toHaveProperty("conflict");
});

it("a row without a direction may fail a paid withdrawal", async () => {
  const desk = new RestoredDesk();
  desk.accept("confirmPayment", { paymentId: 3, reference: "out-3" });
  expect((await compare("out-3,,failed,30.00", { desk })).verdicts).toEqual(["failed ann 3000"]);
});

it("a failed payment is no twin of a row, and a cashier's report has no twins at all", async () => {
  const desk = new RestoredDesk();
  desk.accept("failPayment", { paymentId: 4, reason });
  expect((await compare("a,deposit,paid,20.00,bob", { desk })).verdicts).toEqual(["entered bob 2000"]);
  const movement = { reference: "a", kind: "deposit", userId: "bob", amount: 5_000, status: "done" } as const;
  expect(await followMovement(desk.services, CALL, movement)).toMatchObject({ did: "recoverPayment" });
});

it("payments are read page by page, until one from before the restore is found", () => {
  const bookOf = (...indexes: number[]) =>
    ({
      restores: () => [{ comparedAt: null, index: 5 }],
      payments({ cursor = 0 }) {
        expect(cursor).not.toBeNull();
        const items = [{ id: cursor + 1, steps: [{ index: indexes[cursor] }] }];
        return { items, nextCursor: cursor + 1 < indexes.length ? cursor + 1 : null };
      },
    }) as unknown as Book;
  expect([bookOf(5, 4, 3), bookOf(7, 6)].map((book) => lastPaymentBefore(book)?.id)).toEqual([2, undefined]);
  expect(waitingWithdrawals(bookOf(1, 2))).toHaveLength(2);
});

it.for([
  [
    "NOTPROVIDED,deposit,paid,20.00,,#4/NOTPROVIDED,deposit,paid,20.00,,#4",
    "same reference",
    "same reference",
  ],
  ["in-2,deposit,paid,50.00", "Row 2 has the same reference"],
  ["a,deposit,pending,20.00,,#4/a,deposit,paid,20.00,,#4", "confirmed bob 2000"],
])("equal rows need a person, also if the book has one of them: %s", check);

it("a direct debit in Stripe's balance counts as paid only once the book has credited it", async () => {
  const desk = new RestoredDesk();
  const differences = async () => {
    const file = await desk.read(
      "id,Type,Source,Amount,Currency,Description\nt1,charge,in-2,50.00,eur,\nt2,payment,py_4,20.00,eur,#4\n",
    );
    return (await compareStatement(desk.services, CALL, file, false)).differences.map(({ detail }) => detail);
  };
  expect(await differences()).toEqual(containing("only begun"));
  desk.accept("confirmPayment", { paymentId: 4, reference: "py_4" });
  expect(await differences()).toEqual([]);
});
