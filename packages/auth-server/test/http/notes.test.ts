// @module-tag feature
import { expect, it } from "vitest";
import { testServer } from "../fixtures.ts";

it("support finds a customer by their address and keeps notes, which they cannot read and an erasure deletes", async () => {
  const warnings: string[] = [];
  const stream = { write: (line: string) => void warnings.push(line) };
  const server = await testServer({ logger: { level: "warn", stream } });
  const [admin, sam, ann] = [
    await server.join("eve", "admin"),
    await server.join("sam", "support"),
    await server.join("ann"),
  ];
  const send = (who: typeof sam, method: string, path: string, payload?: object) =>
    server.app.inject({
      method: method as "GET",
      url: `/api/auth/users${path}`,
      headers: who.bearer,
      ...(payload && { payload }),
    });
  const path = `/${ann.id}/notes`;
  const add = async (text: string) => (await send(sam, "POST", path, { text })).statusCode;
  const notes = async () => (await send(sam, "GET", path)).json<{ items: object[] }>().items;

  await server.database.queries
    .updateTable("users")
    .set({ email: "ann@example.org" })
    .where("id", "=", Number(ann.id))
    .execute();
  const found = async (email: string) =>
    (await send(sam, "GET", `?email=${encodeURIComponent(email)}`)).json<{ items: object[] }>().items;
  expect([await found(" Ann@Example.org"), await found("ann@example"), await found("")]).toMatchObject([
    [{ id: ann.id }],
    [],
    [],
  ]);

  const texts = ["She called.", "She called.", " <b>Two</b>\nlines\0 ", " \n", "x".repeat(1_001)];
  const statuses = [];
  for (const text of texts) statuses.push(await add(text));
  expect(statuses).toEqual([201, 201, 201, 400, 400]);
  expect(warnings).toEqual([]);
  expect(await notes()).toMatchObject([
    { id: 2, by: sam.id, text: "<b>Two</b>\nlines" },
    { id: 1, text: "She called." },
  ]);
  expect((await send(ann, "GET", path)).statusCode).toBe(403);

  await server.database.queries.updateTable("notes").set({ id: 499 }).where("id", "=", 2).execute();
  expect([await add("The last"), await add("One too many")]).toEqual([201, 400]);

  await send(admin, "PATCH", `/${ann.id}`, { disabled: true });
  await send(admin, "DELETE", `/${ann.id}`);
  expect([await notes(), await add("Too late")]).toEqual([[], 404]);
});
