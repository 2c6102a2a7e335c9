// The routes about marks, with a stand-in for the book.
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as pause } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { Jobs } from "@quorumbook/server-kit";
import { jobsOf } from "../../src/jobs.ts";
import { newToken } from "../../src/tickets/tickets.ts";
import { refusalOf, refused, type Session, testServer } from "../fixtures.ts";
import { expectDenied } from "./expect-denied.ts";

const UNTIL = "2027-01-01T00:00:00.000Z";

async function open() {
  const book = { status: 200, breaks: [] as object[], links: [] as string[] };
  const standIn = createServer(({ method, url = "" }, response) => {
    if (method === "POST" && book.status === 200) book.links.push(url);
    response.writeHead(book.status, { "book-id": "first", connection: "close" });
    response.end(JSON.stringify({ linkAccounts: true, accounts: [], breaks: book.breaks }));
  });
  await new Promise<void>((resolve) => standIn.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void standIn.close());
  const bookUrl = `http://127.0.0.1:${(standIn.address() as AddressInfo).port}`;
  const server = await testServer({ news: { bookUrl, origins: [], everyMs: 1_000 } });
  const [boss, ann, bob] = [
    await server.join("boss", "admin"),
    await server.join("ann"),
    await server.join("bob"),
  ];
  const send = (method: "GET" | "PUT" | "PATCH" | "DELETE", path: string, payload?: object, by = boss) =>
    server.app.inject({
      method,
      url: `/api/auth/users/${path}`,
      headers: by.bearer,
      ...(payload && { payload }),
    });
  const confirm = async ({ id: userId }: Session) => {
    const token = newToken();
    await server.services.tickets.issue({
      purpose: "email",
      token,
      userId,
      content: "a@b.example",
      lifeMs: 9_000,
    });
    const { statusCode, body, headers } = await server.post("/api/auth/email/confirm", { token });
    return { statusCode, body, headers: Object.keys(headers) };
  };
  return { server, book, ann, bob, send, confirm };
}

it("the button links before it answers, and its answer tells nothing of the other account", async () => {
  const { book, ann, bob, send, confirm } = await open();
  const alone = await confirm(ann);
  book.breaks = [{ until: UNTIL }];
  expect([await confirm(bob), book.links]).toEqual([alone, [`/api/admin/users/${bob.id}/link`]]);
  expect((await send("GET", `${ann.id}/person`)).json().shared).toEqual([{ userId: bob.id, by: "address" }]);
  expect((await send("GET", `${ann.id}/person`)).json().email).toMatch(/@/);
  expectDenied(await send("GET", `${bob.id}/person`, undefined, bob), 403, "forbidden");
});

it("a reference and an erasure say what the book has not heard, and the erasure says what it keeps", async () => {
  const { book, ann, bob, send } = await open();
  const refer = ({ id }: Session, reference: string) => send("PUT", `${id}/reference`, { reference });
  expect(refusalOf(await refer(ann, "n/a - -"))).toEqual(refused(400, "invalid_request"));
  await refer(ann, "AB 123");
  await send("PATCH", ann.id, { disabled: true });
  Object.assign(book, { status: 503, breaks: [{ until: UNTIL }] });
  for (const answer of [await refer(bob, "ab123"), await send("DELETE", ann.id)])
    expect(refusalOf(answer)).toEqual(refused(503, "overloaded"));
  book.status = 200;
  expect([(await refer(bob, "ab123")).json().hasReference, book.links.length]).toEqual([true, 1]);
  expect((await send("DELETE", ann.id)).headers["break-kept-until"]).toBe(UNTIL);
  expect((await send("GET", `${ann.id}/person`)).json().keptUntil).toBe(UNTIL);
  expect(refusalOf(await send("GET", "7/person"))).toEqual(refused(404, "not_found"));
  expect(refusalOf(await refer(ann, "AB 123"))).toEqual(refused(404, "not_found"));
});

it("a reference stays while a break runs, so that one admin cannot let the same papers in again", async () => {
  const { book, ann, bob, send } = await open();
  const refer = ({ id }: Session, reference: string | null) => send("PUT", `${id}/reference`, { reference });
  await refer(ann, "OLD 111");
  Object.assign(book, { status: 503, breaks: [{ until: UNTIL }] });
  expect(refusalOf(await refer(ann, null))).toEqual(refused(503, "overloaded"));
  book.status = 200;
  expectDenied(await refer(ann, null), 403, "forbidden");
  await refer(ann, "NEW 222");
  book.breaks = [];
  for (const papers of ["old111", "new222"])
    expect((await refer(bob, papers)).json().shared).toEqual([{ userId: ann.id, by: "reference" }]);
  expect((await refer(ann, null)).json()).toEqual({ hasReference: false, shared: [] });
});

it("links are told at the start, before an idle pause, and a book that is still starting is no fault", async () => {
  const seen: string[] = [];
  const catchUp = async () => {
    seen.push("asked");
    throw new Error("away");
  };
  const jobs = new Jobs("auth-server", () => seen.push("warned"));
  onTestFinished(() => jobs.stop());
  jobs.start(...jobsOf({ linker: { catchUp } } as never, {} as never, 60_000, {} as never));
  // Timers fire in the order of their times, however busy the machine is.
  await pause(100);
  expect(seen).toEqual(["asked"]);
});

it("staff see the failed logins of a user, and how long their name must wait", async () => {
  const { server, ann, bob, send } = await open();
  const logins = async ({ id }: Session) => (await send("GET", `${id}/person`)).json().logins;
  for (let count = 0; count < 10; count++)
    await server.post("/api/auth/login", { username: "ANN", password: "not her password" });
  await expect.poll(async () => (await logins(ann)).failed).toBe(10);
  expect((await logins(ann)).retryAfter).toBeGreaterThan(0);
  expect(await logins(bob)).toMatchObject({ failed: 0, failedAt: null, retryAfter: 0 });
});
