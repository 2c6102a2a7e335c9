// @module-tag long
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { createAuthServer, makeKey, readConfig } from "../../src/index.ts";
import { reportNewBook } from "../fixtures.ts";

const password = "a long enough password";

async function startServer() {
  const dataDir = await mkdtemp(join(tmpdir(), "quorumbook-locked-"));
  onTestFinished(() => rm(dataDir, { recursive: true, force: true }));
  const config = readConfig({
    QUORUMBOOK_AUTH_PORT: "0",
    QUORUMBOOK_AUTH_DATA: dataDir,
    QUORUMBOOK_ADMIN: `chief:${password}`,
  });
  const server = await createAuthServer({
    config,
    logger: false,
    onFatal: (error) => expect.unreachable(error.message),
  });
  onTestFinished(() => server.close());
  await reportNewBook(server.app);
  return { config, server };
}

test("no API key reads, and nobody signs in or up, while the database lacks a revocation", async () => {
  const { config, server } = await startServer();
  const post = async (url: string, payload: object) =>
    (await server.app.inject({ method: "POST", url, payload })).json();
  const { user } = await post("/api/auth/register", { username: "ann", password });
  const { accessToken } = await post("/api/auth/login", { username: "ann", password });
  const { key } = await makeKey(config, { name: "Cashier", scope: "cashier", admin: "chief" });
  const statusOf = async (url: string, token: string) =>
    (await server.app.inject({ url, headers: { authorization: `bearer ${token}` } })).statusCode;
  const readAfter = async (seen: object) => {
    await post("/internal/book", { customers: [user.id], accounts: { seen, isLeader: true } });
    return [
      await statusOf(`/api/auth/users?ids=${user.id}`, key),
      await statusOf("/api/auth/me", accessToken),
    ];
  };
  expect(await readAfter({ baseline: 0, revocation: { id: 99, at: 1 } })).toEqual([503, 200]);
  for (const [url, username] of [
    ["/api/auth/register", "bob"],
    ["/api/auth/login", "ann"],
  ] as const)
    expect(await post(url, { username, password })).toMatchObject({ code: "overloaded" });
  expect(await readAfter({ baseline: 0 })).toEqual([200, 200]);
});

test("accounts take no change while their cluster is behind its backup, because a restore would undo it", async () => {
  const { config, server } = await startServer();
  const post = (url: string, payload: object) => server.app.inject({ method: "POST", url, payload });
  const report = (standing: object) => post("/internal/book", { bookId: "0123456789abcdef", ...standing });
  const register = async (username: string) =>
    (await post("/api/auth/register", { username, password })).statusCode;
  const { id } = await makeKey(config, { name: "Cashier", scope: "cashier", admin: "chief" });
  const revoke = async () => {
    const { accessToken } = (await post("/api/auth/login", { username: "chief", password })).json();
    const headers = { authorization: `bearer ${accessToken}` };
    return await server.app.inject({ method: "DELETE", url: `/api/auth/keys/${id}`, headers });
  };
  let now = performance.now();
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());

  // A node that has not heard of the alarm yet does not lift it.
  await report({ isBehindBackup: true });
  await report({});
  expect((await revoke()).json()).toMatchObject({
    code: "overloaded",
    detail: expect.stringContaining("behind its backup"),
  });
  expect(await register("ann")).toBe(503);

  // A stale copy of the nodes does not stop a cluster that serves.
  await report({ isBehindBackup: false });
  await report({ isBehindBackup: true });
  expect((await revoke()).statusCode).toBe(204);

  now += 7_000;
  await report({ isBehindBackup: true });
  expect(await register("ann")).toBe(503);
  now += 7_000;
  expect(await register("ann")).toBe(201);
});
