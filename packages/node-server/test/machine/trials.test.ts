import { once } from "node:events";
import { readdirSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { freePort, newFolder } from "@quorumbook/test-support";
import { expect, it, onTestFinished, vi } from "vitest";
import { tryPage } from "../../src/machine/try-page.ts";
import { WriteTrial } from "../../src/machine/write-trial.ts";
import { LogError } from "../../src/replication/log/replicated-log.ts";
import { startMemoryNode } from "../support/memory-node.ts";

const WAIT_MS = 60_000;

it("check tries a write without an entry in the log, and reports its refusal", async () => {
  const node = await startMemoryNode();
  onTestFinished(() => node.close());
  const { log } = node.node.services;
  const check = async () => (await node.get("/api/cluster/check", { as: "admin" })).text;
  // A user's first request of any kind opens their account.
  await check();
  const { lastIndex } = log.status();
  expect(await check()).not.toContain("A write");
  expect(log.status().lastIndex).toBe(lastIndex);
  vi.spyOn(log, "barrier").mockRejectedValue(new LogError("no_leader", "cut off"));
  expect(await check()).toContain("A write to the book is refused with no_leader.");
});

it("the trial leaves no file, and reports a disk that takes none", async () => {
  const folder = newFolder();
  const findingsIn = (dataDir: string) =>
    new WriteTrial({ rehearse: () => Promise.resolve() }, dataDir).findings(WAIT_MS);
  expect(await findingsIn(folder)).toEqual([]);
  expect(readdirSync(folder)).toEqual([]);
  expect(await findingsIn(join(folder, "gone"))).toMatchObject([
    { isProblem: true, text: "A write to the book's disk fails with ENOENT." },
  ]);
});

it("a page that is silent or fails is a problem", async () => {
  const port = await freePort();
  const page = { url: new URL(`http://127.0.0.1:${port}`), caddyHost: undefined };
  const problems = async () => (await tryPage(page, 0, WAIT_MS)).map(({ text }) => text);
  expect(await problems()).toEqual(["The page does not respond."]);
  let status = 500;
  const server = createServer((_, answer) => answer.writeHead(status).end());
  await once(server.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  expect(await problems()).toEqual(["The page responds with the status 500."]);
  status = 200;
  expect(await problems()).toEqual([]);
});
