// @module-tag feature
// Input as people and their tools really send it.
import { expect, it } from "vitest";
import { PASSWORD, type TestServer, START, testServer } from "../fixtures.ts";

it("refuses a password that is not UTF-8, or whose letters were already lost", async () => {
  const server = await testServer();
  const headers = { ...(await server.join("ann")).bearer, "content-type": "application/json" };
  const payload = Buffer.from(
    JSON.stringify({ username: "juergen", password: "Müller grüßt Köln" }),
    "latin1",
  );
  for (const [method, path] of [
    ["POST", "register"],
    ["POST", "login"],
    ["PUT", "password"],
  ] as const) {
    const answer = await server.app.inject({ method, url: `/api/auth/${path}`, headers, payload });
    expect(answer.json()).toMatchObject({ status: 400, detail: expect.stringContaining("not UTF-8") });
  }
  for (const password of ["M\uFFFDller from Cologne", "M\uD800ller from Cologne"]) {
    const answer = await server.post("/api/auth/register", { username: "juergen", password });
    expect(answer.json()).toMatchObject({ status: 400, errors: [{ path: "/password" }] });
  }
});

it("ignores blanks and invisible marks around a name, but not around a password", async () => {
  const server = await testServer();
  await server.join("ann ");
  const logIn = async (username: string, password: string) =>
    (await server.post("/api/auth/login", { username, password })).statusCode;
  expect([await logIn("\u200B Ann", PASSWORD), await logIn("ann", `${PASSWORD} `)]).toEqual([200, 401]);
});

it("finds users by a part of their name, taken literally", async () => {
  const server = await testServer();
  const headers = (await server.join("boss", "admin")).bearer;
  for (const name of ["Anna", "jo_ann", "bob"]) await server.join(name);
  const find = async (query: string) =>
    (await server.get(`/api/auth/users?${query}`, { headers }))
      .json<{ items: { username: string }[] }>()
      .items.map(({ username }) => username);
  expect(await find("q=ANN+")).toEqual(["jo_ann", "Anna"]);
  expect(await find(`q=ann&cursor=${START + 2}`)).toEqual(["Anna"]);
  expect(await find("q=_")).toEqual(["jo_ann"]);
  expect([await find("q=%25"), await find("q=%C3%A4"), await find("username=ann")]).toEqual([[], [], []]);
});

it("two installations on one host leave each other's sessions alone", async () => {
  const [one, other] = [await testServer(), await testServer()];
  // A browser keeps one set of cookies for all ports of a host.
  const jar = new Map<string, string>();
  const post = async (server: TestServer, path: string, body = {}) => {
    const headers = { host: server === one ? "localhost" : "localhost:8090" };
    const answer = await server.post(`/api/auth/${path}`, body, {
      headers,
      cookies: Object.fromEntries(jar),
    });
    for (const { name, value } of answer.cookies) {
      if (value === "") jar.delete(name);
      else jar.set(name, value);
    }
    return answer.statusCode;
  };
  for (const server of [one, other]) await post(server, "register", { username: "ann", password: PASSWORD });
  expect([await post(one, "refresh"), await post(other, "refresh")]).toEqual([200, 200]);
  await post(other, "logout");
  expect([await post(one, "refresh"), await post(other, "refresh"), await post(one, "refresh")]).toEqual([
    200, 401, 200,
  ]);
});
