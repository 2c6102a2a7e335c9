// @module-tag feature
import { expect, it } from "vitest";
import { NO_PASSWORD } from "../../src/contract/user.ts";
import { PASSWORD, START, testServer } from "../fixtures.ts";

async function start() {
  const server = await testServer();
  const ann = await server.join("ann");
  const send = (who: typeof ann, method: string, path: string, payload?: object) =>
    server.app.inject({
      method: method as "GET",
      url: `/api/auth${path}`,
      headers: who.bearer,
      ...(payload && { payload }),
    });
  const set = async (text: string, currentPassword?: string) =>
    (await send(ann, "PUT", "/destination", { text, currentPassword })).json<{ code?: string }>().code ??
    "set";
  return { server, ann, send, set };
}

it("a destination takes the password, reaches only cashiers, stays out of the audit log, and is erased", async () => {
  const { server, ann, send, set } = await start();
  const [admin, cashier, support] = [
    await server.join("eve", "admin"),
    await server.join("cass", "cashier"),
    await server.join("sam", "support"),
  ];
  expect([await set("IBAN 1"), await set("IBAN 1", "wrong"), await set(" \n", PASSWORD)]).toEqual([
    "forbidden",
    "wrong_password",
    "invalid_request",
  ]);
  expect([await set(" IBAN\n\u202E1", PASSWORD), await set("IBAN 1", PASSWORD)]).toEqual(["set", "set"]);
  const read = async (who: typeof ann) =>
    (await send(who, "GET", `/users/${ann.id}/destination`)).json<object>();
  expect([await read(cashier), await read(support)]).toMatchObject([
    { destination: { text: "IBAN 1" } },
    { code: "forbidden" },
  ]);
  expect((await send(admin, "GET", "/audit")).body.match(/destination_changed|IBAN/g)).toEqual([
    "destination_changed",
  ]);
  await send(admin, "PATCH", `/users/${ann.id}`, { disabled: true });
  await send(admin, "DELETE", `/users/${ann.id}`);
  expect(await read(cashier)).toEqual({ destination: null });
});

it("an account without a password needs a sign-in of the last ten minutes", async () => {
  const { server, ann, set } = await start();
  await server.database.queries
    .updateTable("users")
    .set({ password_hash: NO_PASSWORD })
    .where("id", "=", Number(ann.id))
    .execute();
  expect(await set("IBAN 1")).toBe("set");
  server.clock.advance(600_000);
  expect(await set("IBAN 2")).toBe("forbidden");
});

it("a wrong IBAN changes nothing, and the account of a claim outlasts later changes", async () => {
  const { server, ann, send, set } = await start();
  const cashier = await server.join("cass", "cashier");
  const answers = [];
  for (const text of [
    "DE89 3704 0044 0532 0130 00",
    "DE89 3704 0044 0532 0130 01",
    "ann\u200B@example.org",
    "In cash",
  ]) {
    answers.push(await set(text, PASSWORD));
    server.clock.advance(1_000);
  }
  expect(answers).toEqual(["set", "invalid_request", "set", "set"]);
  const textAt = async (ms: number) =>
    (
      await send(cashier, "GET", `/users/${ann.id}/destination-at?at=${new Date(START + ms).toISOString()}`)
    ).json().destination?.text;
  expect(await Promise.all([-1, 1_999, 2_000, 3_000].map(textAt))).toEqual([
    undefined,
    "DE89 3704 0044 0532 0130 00",
    "ann@example.org",
    "In cash",
  ]);
});

it("the account of a claim is not shown while a change could still replace it", async () => {
  const { server, ann, send, set } = await start();
  const cashier = await server.join("cass", "cashier");
  const atClaim = async () => {
    const at = new Date(START + 60_000).toISOString();
    return (await send(cashier, "GET", `/users/${ann.id}/destination-at?at=${at}`)).json<object>();
  };
  await set("First account", PASSWORD);
  expect(await atClaim()).toMatchObject({ code: "overloaded", detail: expect.stringContaining("clock") });
  await set("Second account", PASSWORD);
  server.clock.advance(60_490);
  const shown = { destination: { text: "Second account" } };
  expect(await atClaim()).toMatchObject(shown);
  await set("Third account", PASSWORD);
  expect(await atClaim()).toMatchObject(shown);
});
