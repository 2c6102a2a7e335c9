import { existsSync } from "node:fs";
import { createServer } from "node:http";
import { fileURLToPath } from "node:url";
import { httpJson } from "@quorumbook/system/command";
import { expect, it, onTestFinished } from "vitest";
import { Clock, freePort, freePorts, fromSource, newFolder, Program, waitFor } from "../../src/index.ts";
import { isRunning } from "../../src/kit/program.ts";

const KIT = fileURLToPath(new URL("../../src/index.ts", import.meta.url));

/** Another process that uses the kit, and stays until it is ended. */
function otherProcess(script: string): Program {
  const whole = `import * as kit from ${JSON.stringify(KIT)}; ${script}; setInterval(() => {}, 60_000);`;
  return new Program(fromSource("-e", whole), { name: "the other process" });
}

it("two processes that reach for the same ports get different ones, although neither listens yet", async () => {
  const script = "Math.random = () => 0; console.log(`${await kit.freePorts(30)};`)";
  const said = await Promise.all(
    [otherProcess(script), otherProcess(script)].map((one) => one.says(/(.*);/)),
  );
  expect(new Set([...said.join().split(","), ...(await freePorts(30)).map(String)]).size).toBe(90);
});

it("a killed test leaves no process behind, not even a paused grandchild", async () => {
  const test = otherProcess(`
    const shell = new kit.Program(["sh", "-c", "sleep 600 & kill -STOP $!; echo $$ $!.; wait"]);
    console.log(await shell.says(/.*\\./))`);
  const pids = (await test.says(/(\d+ \d+)\./)).split(" ").map(Number);
  expect(pids.map(isRunning)).toEqual([true, true]);
  await test.stop("SIGKILL");
  await waitFor("both have ended", () => !pids.some(isRunning));
});

it("a test's programs end, and then its folders go, when the test does", () => {
  onTestFinished(() => expect([existsSync(folder), program.hasEnded]).toEqual([false, true]));
  const folder = newFolder();
  const program = new Program(["sleep", "600"], { cwd: folder });
});

it("a wait for a program that has ended fails at once, with its last words in the first line", async () => {
  const program = new Program(["sh", "-c", "echo the disk is full; exit 3"], { name: "node1" });
  await expect(program.ready()).rejects.toThrow(/^node1 ended with 3 before it says .*: the disk is full\n/);
  expect(await program.says(/is (\w+)/)).toBe("full");
});

it("a wait goes on after an error, names the last one if it runs out, and ends at a wrong answer", async () => {
  let looks = 0;
  const refuse = () => Promise.reject(new Error("refused"));
  expect(await waitFor(() => (++looks < 3 ? refuse() : 0))).toBe(0);
  await expect(waitFor("it listens", refuse, 1)).rejects.toThrow(
    "waited 1 ms without success until it listens; the last error was: refused",
  );
  await expect(waitFor(() => expect(++looks).toBe(5) ?? true)).rejects.toThrow("expected 4 to be 5");
});

it("a request never meets a connection that its server has closed meanwhile", async () => {
  const server = createServer((request, response) => response.end(request.headers.connection));
  const url = `http://127.0.0.1:${await freePort()}`;
  await new Promise<void>((resolve) => server.listen(Number(new URL(url).port), "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  const byFetch = async () => (await globalThis.fetch(url, { method: "POST" })).text();
  const byHttp = async () => (await httpJson(url, { method: "POST" })).text;
  for (const ask of [byFetch, byFetch, byFetch, byHttp, byHttp]) {
    expect(await ask()).toBe("keep-alive");
    await new Promise(setImmediate);
    server.closeIdleConnections();
  }
});

it("a program's clock follows the test, at its start and while it runs", async () => {
  const clock = new Clock(newFolder());
  const DAY_MS = 86_400_000;
  const script = `setInterval(() => console.log(Math.round((Date.now() - new Date()) / ${DAY_MS}), "days"), 20)`;
  clock.set(-3 * DAY_MS);
  const program = new Program([process.execPath, clock.flag, "-e", script]);
  expect(await program.says(/(\S+) days/)).toBe("-3");
  clock.set(400 * DAY_MS);
  await program.says("400 days");
});
