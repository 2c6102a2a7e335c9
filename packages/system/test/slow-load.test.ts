// @module-tag long
// What the launcher and `check` do while a node takes many minutes to load its book.
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import { freePort, newFolder } from "@quorumbook/test-support";
import { expect, onTestFinished, test, vi } from "vitest";
import { tokenFile, writeRunningSystem } from "../src/data-folder/running-system.ts";
import { identityOf } from "../src/processes/process-identity.ts";
import { MemberChanges } from "../src/supervisor/member-changes.ts";
import { OwnNode } from "../src/supervisor/own-node.ts";
import { ProgressDeadline } from "../src/supervisor/progress-deadline.ts";
import { startProgress } from "../src/supervisor/start-progress.ts";
import { runProgram } from "./operator/support/run-program.ts";

async function serve(listener: RequestListener): Promise<number> {
  const server = createServer(listener);
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return (server.address() as { port: number }).port;
}

async function loadingNode(progress: () => number) {
  const httpPort = await serve((_request, response) =>
    response
      .writeHead(503, { "book-progress": progress(), "book-loading": `is at step ${progress()}` })
      .end(),
  );
  const spec = { name: "node2", httpPort, readyUrl: `http://127.0.0.1:${httpPort}/readyz` };
  return { spec, state: "up", start: vi.fn(), stop: vi.fn() };
}

function fakeClock() {
  const clock = { minute: 0 };
  vi.spyOn(performance, "now").mockImplementation(() => clock.minute * 60_000);
  onTestFinished(() => void vi.restoreAllMocks());
  return clock;
}

test.each([
  ["makes progress", [1, 2, 3, 4, 5, 6], -1],
  ["hangs", [1, 2, 2, 2, 2, 2], 4],
  ["keeps crashing at the same point", [1, 2, 1, 2, 1, 2], 4],
])("the deadline of a node that %s", async (_, counts, passesAt) => {
  const clock = fakeClock();
  const deadline = new ProgressDeadline([(await loadingNode(() => counts[clock.minute - 1]!)) as never]);
  const passed = [];
  while (++clock.minute <= counts.length) passed.push(await deadline.hasPassed());
  expect(passed.indexOf(true)).toBe(passesAt);
});

test.each([
  ["waits for a node that makes progress", 99, "node2 has joined with a vote", 0],
  ["stops a node that hangs", 1, "could not be changed: It is behind.", 1],
])("a join of nine minutes %s", async (_, hangsAt, message, stops) => {
  const clock = fakeClock();
  const server = {
    ...(await loadingNode(() => Math.min(clock.minute, hangsAt))),
    isReady: () => ++clock.minute >= 9,
  };
  vi.spyOn(OwnNode.prototype, "members").mockImplementation(
    async () => ({ members: [{ nodeId: "node2", voter: ++clock.minute >= 5 }] }) as never,
  );
  vi.spyOn(OwnNode.prototype, "change").mockResolvedValue({ code: "behind", detail: "It is behind." });
  const changes = new MemberChanges({
    folder: { marker: { nodes: 1 }, remember: vi.fn() },
    nodes: {
      all: [{ spec: { name: "node1" }, server: { isReady: () => true } }],
      create: () => ({ id: "node2", spec: server.spec, server }),
      put: vi.fn(),
      announce: vi.fn(),
    },
    plan: vi.fn(),
    say: vi.fn(),
    stop: new AbortController().signal,
  } as never);
  expect(await changes.join(true).catch(String)).toContain(message);
  expect(server.stop).toHaveBeenCalledTimes(stops);
});

test("the terminal shows the progress", async () => {
  const [clock, say] = [fakeClock(), vi.fn()];
  const nodes = [(await loadingNode(() => 7)) as never];
  const show = startProgress(nodes, say);
  clock.minute = 3;
  await show(nodes);
  expect(say.mock.calls).toEqual([["not ready yet after 180 s: node2 is at step 7"]]);
});

test("check shows the progress, and advises no restart", async () => {
  const [dataDir, entryPort, { spec }] = [newFolder(), await freePort(), await loadingNode(() => 7)];
  const controlPort = await serve((_request, response) =>
    response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify({ nodes: [spec] })),
  );
  writeRunningSystem(dataDir, { supervisor: identityOf(process.pid), entryPort, controlPort, processes: [] });
  writeFileSync(tokenFile(dataDir), "token");
  const { out, error } = await runProgram(["check", "--url", `http://127.0.0.1:${entryPort}`], {
    QUORUMBOOK_DATA: dataDir,
  });
  expect(out).toMatch(/node2 is at step 7\..*Wait, and check again/s);
  expect(out).not.toMatch(/stop\s+the\s+book/);
  expect(String(error)).toContain("needs an operator");
});
