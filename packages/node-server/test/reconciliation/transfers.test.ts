// @module-tag feature
// Bank transfers, whose texts customers type.
import { expect, test } from "vitest";
import { PAST } from "../integration/payments/cashier-node.ts";
import { OLD, restored } from "./restored.ts";

const bank = (...rows: string[]) => ["Transaction ID,Reference,Money in,Money out", ...rows, ""].join("\n");

async function start(options: Parameters<typeof restored>[0] = {}) {
  const made = await restored(options);
  return { ...made, of: (id: number) => made.node.node.services.machine.book.payment(id)!.payReference! };
}

test("on an ordinary day, whole references move money, and the others wait for a person", async () => {
  const { enter, of } = await start({ isRestored: false });
  const statement = bank(
    `t-1,Bets ${of(4).toLowerCase()},19.50,`,
    `t-2,${of(3)},,30.00`,
    `t-3,${of(4).slice(0, -1)},20.00,`,
    `t-4,${of(1)},100.00,`,
    `t-5,${of(2)} ${of(1)},5.00,`,
  );
  expect(await enter(statement)).toMatchObject({
    balances: [7_000, 6_950],
    verdicts: [
      "t-1 confirmed",
      "t-2 confirmed",
      ...["cut or mistyped", "with the reference in-1", "several payments"].map((words) =>
        expect.stringContaining(words),
      ),
    ],
  });
});

test("a lost deposit comes back by its reference alone, under any title", async () => {
  const { of } = await start();
  const { enter } = await start({ past: PAST.slice(0, -1) });
  expect(
    await enter(`ID,Narrative,Money in,Money out\nin-2,Hello,50.00,\nt-1,Bob ${of(4)},20.00,\n`),
  ).toMatchObject({ verdicts: ["t-1 entered"], balances: [7_000, 7_000], hold: null });
});

test("a typed lasting id must fit an unpaid deposit, and shows no customer otherwise", async () => {
  const { preview } = await start();
  const differences = async (...rows: string[]) =>
    (await preview(bank(`in-2,${OLD}-2,50.00,`, ...rows))).differences;
  const doubt = (words: string) => ({ verdict: "conflict", detail: expect.stringContaining(words) });
  const paid = await differences(`t-1,${OLD}-2,50.00,`);
  expect(paid).toMatchObject([doubt("is paid already")]);
  expect(paid[0]?.userId).toBeUndefined();
  // On a day without payouts, no sign says which way the money went.
  const [unsigned] = (await preview(`ID,Description,Amount\nt-1,${OLD}-4,250.00\n`)).differences;
  expect([unsigned, unsigned?.userId]).toMatchObject([doubt("another amount"), undefined]);
  expect(await differences(`t-1,${OLD}-4,20.01,`)).toMatchObject([doubt("another amount")]);
  expect(await differences(`t-1,${OLD}-4,20.00,`, `t-2,${OLD}-4,20.00,`)).toMatchObject([
    doubt("row 4"),
    doubt("row 3"),
  ]);
  for (const row of [`t-1,${OLD}-4,20.00,`, `t-1,${OLD}-4 id:bob,19.00,`])
    expect(await differences(row)).toMatchObject([{ verdict: "confirmed" }]);
});

test("a cashier finds a payment by its reference, and compares only once an admin has ended the restore", async () => {
  const { node, admin, of, balanceOf } = await start();
  const headers = { authorization: `Bearer ${await node.token("cass", "cashier")}` };
  const find = async (text: string) =>
    (await node.call("GET", `/api/admin/payments?payReference=${text}`, { headers })).body;
  expect([await find(of(4)), await find(of(4).slice(1))]).toMatchObject([
    { items: [{ id: 4 }] },
    { code: "invalid_request" },
  ]);
  expect((await admin(`search?q=${of(4)}`)).body).toMatchObject({ items: [{ kind: "payment", id: 4 }] });
  const send = async (body: object) =>
    (await node.call("POST", "/api/admin/payments/reconcile", { headers, body })).status;
  const statement = bank(`t-1,${of(4)},20.00,`);
  expect([await send({ statement }), await send({ accept: "Fine" }), balanceOf("bob")]).toEqual([
    403, 403, 5_000,
  ]);
  await admin("payments/reconcile", { accept: "Nothing is lost" });
  expect([await send({ statement }), balanceOf("bob")]).toEqual([200, 7_000]);
});

test("with two admins, a cashier's statement waits in the inbox without names and accounts", async () => {
  const { node, admin, of, balanceOf } = await start({ isRestored: false, secondPerson: ["void"] });
  const path = "/api/admin/payments/reconcile";
  const statement = bank(
    `0071,Jones DE89370400440532013000 ${of(4)},20.00,`,
    "t-2,Jones,5.00,",
    `=3,${of(3)},,30.00`,
  );
  const headers = { authorization: `Bearer ${await node.token("cass", "cashier")}` };
  const asked = await node.call("POST", path, { headers, body: { statement } });
  expect([asked.body["code"], balanceOf("bob")]).toEqual(["second_person_required", 5_000]);
  const [{ body, approval }] = (await admin("inbox")).body["approvals"] as [
    { body: object; approval: string },
  ];
  for (const told of [asked, await admin("inbox")])
    expect(JSON.stringify(told.body)).toContain("lacks 1 of the rows");
  expect(JSON.stringify(body)).not.toMatch(/Jones|DE89/);
  const done = await node.call("POST", path, { as: "admin", body, headers: { "book-approval": approval } });
  expect([done.body["differences"], balanceOf("bob")]).toMatchObject([
    [
      { reference: "0071", verdict: "confirmed" },
      { reference: "=3", verdict: "confirmed" },
    ],
    7_000,
  ]);
});

test.each([
  ["Description", "conflict"],
  ["lastingId", "entered"],
])("a second payment under the title %s has the verdict %s", async (title, verdict) => {
  const { preview } = await start();
  const statement = `id,type,amount,${title}\nin-2,deposit,50.00,${OLD}-2\nt-1,deposit,7.00,${OLD}-2\n`;
  expect((await preview(statement)).differences).toMatchObject([{ verdict }]);
});

test.each([
  ["TransferWise ID,Transaction Type,Currency,Amount,Payment Reference,Exchange From", "CREDIT"],
  ["ID,Type,Payment currency,Amount,Reference,Orig currency", "TOPUP"],
])("under the header %s, only a conversion excuses another amount", async (header, type) => {
  const { preview } = await start();
  const verdicts = [];
  for (const [amount, sentIn] of [
    ["20.50", ""],
    ["20.50", "EUR"],
    ["20.50", "CZK"],
    ["21.01", "CZK"],
  ]) {
    const { differences } = await preview(
      `${header}\nin-2,${type},EUR,50.00,,\nt-1,${type},EUR,${amount},${OLD}-4,${sentIn}\n`,
    );
    verdicts.push(differences[0]?.verdict);
  }
  expect(verdicts).toEqual(["conflict", "conflict", "confirmed", "conflict"]);
});

test("without the bank's ids, a failed transfer does not hide a good one with the same text", async () => {
  const { enter, of } = await start({ isRestored: false });
  const statement = `reference,type,amount,status\n${of(4)},deposit,20.00,failed\n${of(4)},deposit,20.00,completed\n`;
  expect((await enter(statement)).verdicts).toEqual([expect.stringContaining("has the same reference")]);
});

test("a row with several references agrees with the book once a person has decided it", async () => {
  const { admin, enter, of } = await start({ isRestored: false });
  await admin("payments/4/confirm", { reference: "t-1" });
  expect((await enter(bank(`t-1,${of(1)} ${of(4)},20.00,`))).verdicts).toEqual([]);
});

test("after a restore, a cashier's statement does not reach the inbox either", async () => {
  const { node, admin, of } = await start({ secondPerson: ["payments"] });
  const headers = { authorization: `Bearer ${await node.token("cass", "cashier")}` };
  for (const body of [{ statement: bank(`t-1,Jones ${of(4)},20.00,`) }, { accept: "Fine" }]) {
    const asked = await node.call("POST", "/api/admin/payments/reconcile", { headers, body });
    expect(asked.body["code"]).toBe("forbidden");
  }
  expect((await admin("inbox")).body["approvals"]).toEqual([]);
});
