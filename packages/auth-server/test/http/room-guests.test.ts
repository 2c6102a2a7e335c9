// @module-tag feature
import { expect, it } from "vitest";
import { testServer } from "../fixtures.ts";

async function room() {
  const server = await testServer({ room: { hostKey: "" }, rateLimit: 0 });
  const headers = (await server.join("host", "admin")).bearer;
  const { code } = (
    await server.app.inject({ method: "PUT", url: "/api/auth/room/code", headers, payload: { open: true } })
  ).json();
  const phone = (cookies: Record<string, string> = {}) => {
    let username: string | undefined;
    const enter = async (way: string, body: object) => {
      const response = await server.post(`/api/auth/room/${way}`, body, { cookies });
      for (const { name, value } of response.cookies) cookies[name] = value;
      const { user } = response.json();
      username = user?.username ?? username;
      return user as { id: string; username: string } | undefined;
    };
    return {
      cookies,
      join: async (shownName: string, earlier = username) =>
        (await enter("join", { invitation: code, shownName, earlier }))!,
      return: async () => (await enter("return", { username }))?.id,
    };
  };
  return {
    phone,
    setRemoved: async ({ id }: { id: string }, disabled: boolean) => {
      const response = await server.app.inject({
        method: "PATCH",
        url: `/api/auth/users/${id}`,
        headers,
        payload: { disabled },
      });
      expect(response.statusCode).toBe(200);
    },
    removed: async () => (await server.get("/api/auth/room/removed", { headers })).json().items,
    present: async () => (await server.post("/internal/guests", {})).json(),
  };
}

it.each(["Bob", "Bobby"])(
  "a guest who has joined again as %s ends with their first account and nickname",
  async (name) => {
    const { phone, setRemoved, removed, present } = await room();
    const bobs = phone();
    const first = await bobs.join("Bob");
    await setRemoved(first, true);
    expect(await bobs.return()).toBeUndefined();
    const second = await bobs.join(name);
    expect(await removed()).toMatchObject([{ userId: first.id, name: "Bob", playsAs: name }]);

    // A retry changes nothing more.
    await setRemoved(first, false);
    await setRemoved(first, false);
    expect(await present()).toEqual([{ userId: first.id, name: "Bob" }]);
    expect(await removed()).toMatchObject([{ userId: second.id, name, playsAs: "Bob" }]);
    expect(await bobs.return()).toBe(first.id);

    await setRemoved(second, false);
    expect(await present()).toEqual([{ userId: second.id, name }]);
    expect(await bobs.return()).toBe(second.id);
  },
);

it("a guest whose nickname was taken meanwhile gets it with a number", async () => {
  const { phone, setRemoved, present } = await room();
  const first = await phone().join("Bob");
  await setRemoved(first, true);
  await phone().join("bob");
  await phone().join("Bob 2");
  await setRemoved(first, false);
  expect(await present()).toMatchObject([
    { name: "Bob 2" },
    { name: "bob" },
    { userId: first.id, name: "Bob 3" },
  ]);
});

it("only a guest's own phone is linked to their account", async () => {
  const { phone, setRemoved, removed, present } = await room();
  const bob = await phone().join("Bob");
  await setRemoved(bob, true);
  const others = phone();
  const ann = await others.join("Ann", bob.username);
  expect(await removed()).toMatchObject([{ playsAs: null }]);
  await setRemoved(bob, false);
  expect(await present()).toHaveLength(2);
  await setRemoved(ann, true);
  expect(await others.return()).toBeUndefined();
});

it.each(["Bob", "Bobby"])(
  "a guest who presses Join as %s after being let back in gets their account",
  async (name) => {
    const { phone, setRemoved, present } = await room();
    const bobs = phone();
    const first = await bobs.join("Bob");
    await setRemoved(first, true);
    await setRemoved(first, false);
    expect(await bobs.join(name)).toMatchObject({ id: first.id });
    expect(await present()).toEqual([{ userId: first.id, name: "Bob" }]);
  },
);

it("a removed guest's cookie gives one new account, however often it is used", async () => {
  const { phone, setRemoved, present } = await room();
  const bobs = phone();
  const first = await bobs.join("Bob");
  await setRemoved(first, true);
  const otherTab = phone({ ...bobs.cookies });
  const second = await bobs.join("Bobby");
  expect(await otherTab.join("Robert", first.username)).toMatchObject({ id: second.id });
  expect(await present()).toEqual([{ userId: second.id, name: "Bobby" }]);
});
