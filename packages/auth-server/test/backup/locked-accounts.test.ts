// @module-tag long
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createAuthServer, makeKey, readConfig } from "../../src/index.ts";

const password = "a long enough password";

test("an API key reads nothing while the database lacks a revocation", async () => {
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
  expect(await readAfter({ baseline: 0 })).toEqual([200, 200]);
});
