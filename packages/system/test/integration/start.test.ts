import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  assertDenied,
  expectCrashes,
  freeEntryPort,
  fromSource,
  newFolder,
  Program,
  waitFor,
} from "@quorumbook/test-support";
import { beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { ControlClient } from "../../src/control/control-client.ts";
import type { NodeStatus } from "../../src/control/node-status.ts";
import {
  identityOf,
  isAlive,
  type ProcessIdentity,
  signalIfAlive,
} from "../../src/processes/process-identity.ts";
import { readRunningSystem } from "../../src/data-folder/running-system.ts";
import { builtProgram } from "@quorumbook/test-support/programs";
import { httpJson } from "../../src/lib/http-json.ts";
import { findNginx } from "../../src/nginx/nginx.ts";

// The supervisor, the gateway and the commands for real; the servers are small stand-ins.
const here = join(import.meta.dirname, "..");
const startStandIns = join(here, "stand-ins/start.ts");

let folder: string;
let port: number;
let dataDir: string;
const leftOvers: ProcessIdentity[] = [];

beforeEach(async () => {
  folder = newFolder("start");
  dataDir = join(folder, "data");
  port = await freeEntryPort();
  // This runs when the test's programs have ended.
  onTestFinished(() => {
    for (const identity of leftOvers.splice(0)) signalIfAlive(identity, "SIGKILL");
  });
});

function run(script: string, args: readonly string[] = [], env: Record<string, string> = {}): Program {
  return new Program(fromSource(script, ...args), {
    env: { PORT: String(port), QUORUMBOOK_DATA: dataDir, ...env },
  });
}

async function start(args: readonly string[] = [], env: Record<string, string> = {}): Promise<Program> {
  const system = run(startStandIns, args, env);
  await system.ready();
  expect(system.output).toContain(`http://127.0.0.1:${port}/`);
  leftOvers.push(...children());
  return system;
}

function children(): ProcessIdentity[] {
  return (readRunningSystem(dataDir)?.processes ?? []).flatMap(({ identity }) => identity ?? []);
}

async function stop(system: Program, ...signals: NodeJS.Signals[]) {
  const family = children();
  for (const signal of signals) system.child.kill(signal);
  const exit = await system.ended;
  expect(family.filter(isAlive)).toEqual([]);
  return exit;
}

async function command(...args: string[]): Promise<{ code: number | null; output: string }> {
  const result = run(builtProgram("main"), ["cluster", ...args]);
  const code = await result.ended;
  return { code, output: result.output };
}

async function statuses(): Promise<NodeStatus[]> {
  const { code, output } = await command("status", "--json");
  expect(code, output).toBe(0);
  return JSON.parse(output) as NodeStatus[];
}

/** The nginx process of a data folder; pid 0 until its file exists. */
function nginxOf(folderOfData: string): ProcessIdentity {
  const file = join(folderOfData, "gateway/nginx.json");
  if (!existsSync(file)) return { pid: 0, startedAt: null };
  return JSON.parse(readFileSync(file, "utf8")) as ProcessIdentity;
}

async function standIn(id: string, path: string) {
  const at = Number(id.slice(4));
  return httpJson(`http://127.0.0.1:${port + 10 + at}${path}`);
}

describe("npm start", () => {
  it("starts five processes, tells where everything is, and ends them all on SIGINT with exit code 0", async () => {
    const system = await start();
    expect(children()).toHaveLength(5);
    expect(system.output).toContain("admin: admin, password: a stand-in's password");
    expect(system.output).toContain(dataDir);
    expect((await httpJson(`http://127.0.0.1:${port}/api/games`)).status).toBe(200);
    expect(statSync(join(dataDir, "control.token")).mode & 0o777).toBe(0o600);
    expect(await stop(system, "SIGINT")).toBe(0);
    expect(readFileSync(join(dataDir, "logs/node2.log"), "utf8")).toContain("node2 stops gracefully");
  });

  it("ends as cleanly when the signal comes several times, to its whole process group", async () => {
    const system = await start();
    const family = children();
    const group = -(system.child.pid ?? 0);
    process.kill(group, "SIGINT");
    process.kill(group, "SIGTERM");
    process.kill(group, "SIGINT");
    expect(await system.ended).toBe(0);
    expect(family.filter(isAlive)).toEqual([]);
  });

  it("ends cleanly while it is still starting", async () => {
    const system = run(startStandIns);
    await waitFor(() => readRunningSystem(dataDir)?.processes.some(({ identity }) => identity !== null));
    expect(await stop(system, "SIGTERM")).toBe(0);
  });

  it("is not held up by a node that is stopped", async () => {
    const system = await start();
    const [, first, second] = readRunningSystem(dataDir)?.processes ?? [];
    await command("pause", "node1");
    // One stopped through us, one by somebody else.
    for (const one of [first, second]) signalIfAlive(one?.identity ?? identityOf(0), "SIGSTOP");
    expect(await stop(system, "SIGTERM")).toBe(0);
    expect(readFileSync(join(dataDir, "logs/node1.log"), "utf8")).toContain("node1 stops gracefully");
  });

  it("leaves no process behind when it is killed itself, not even a stopped one", async () => {
    const system = await start();
    const family = children();
    await command("pause", "node2");
    system.child.kill("SIGKILL");
    await system.ended;
    await waitFor(() => !family.some(isAlive));
  });

  describe.skipIf(findNginx(process.env["PATH"] ?? "") === undefined)("with nginx as the entry point", () => {
    it("serves through it, and ends it with the rest", async () => {
      const system = await start(["--nginx"]);
      expect((await httpJson(`http://127.0.0.1:${port}/api/games`)).status).toBe(200);
      assertDenied((await httpJson(`http://127.0.0.1:${port}/metrics`)).status, 404);
      const nginx = nginxOf(dataDir);
      expect(isAlive(nginx)).toBe(true);
      expect(await stop(system, "SIGINT")).toBe(0);
      expect(isAlive(nginx)).toBe(false);
    });

    it("leaves none behind when the supervisor is killed, and replaces an nginx whose parent was killed", async () => {
      const system = await start(["--nginx"]);
      const [keeper] = readRunningSystem(dataDir)?.processes.filter(({ name }) => name === "gateway") ?? [];
      const orphan = nginxOf(dataDir);
      process.kill(keeper?.identity?.pid ?? 0, "SIGKILL");
      const replaced = await waitFor(async () => {
        const now = nginxOf(dataDir);
        const answer = await httpJson(`http://127.0.0.1:${port}/api/games`).catch(() => undefined);
        return now.pid !== orphan.pid && answer?.status === 200 && now;
      });
      expect(isAlive(orphan)).toBe(false);
      leftOvers.push(...children());
      system.child.kill("SIGKILL");
      await waitFor(() => !isAlive(replaced));
    });
  });

  it("starts again after it was killed, with the same data and without a second admin", async () => {
    const first = await start();
    const marker = readFileSync(join(dataDir, "quorumbook.json"), "utf8");
    first.child.kill("SIGKILL");
    await first.ended;
    // Start at once, while the first run's processes may still be exiting.
    const second = await start();
    expect(readFileSync(join(dataDir, "quorumbook.json"), "utf8")).toBe(marker);
    expect(second.output).not.toContain("password");
    await stop(second, "SIGTERM");
  });

  it("gives the first admin another name if the usual one is taken", async () => {
    const system = await start([], { STAND_IN_TAKEN: "^admin$" });
    expect(system.output).toMatch(/admin: admin\.[0-9a-f]{8}, password: a stand-in's password/);
  });

  it("says why there can be no admin", async () => {
    const system = run(startStandIns, [], { STAND_IN_TAKEN: "." });
    expect(await system.ended).toBe(1);
    expect(system.output).toMatch(/could not create the admin .* is taken/);
  });

  it.each([
    ["still shows the password of the admin", "^$", "password: a stand-in's password"],
    ["ends as cleanly without the admin", ".", "stopped; the data are in"],
  ])("%s when Ctrl-C arrives during its creation", async (_, taken, said) => {
    const hold = join(folder, "create-admin-runs");
    const system = run(startStandIns, [], { STAND_IN_HOLD: hold, STAND_IN_TAKEN: taken });
    await waitFor(() => existsSync(hold));
    const family = children();
    process.kill(-(system.child.pid ?? 0), "SIGINT");
    // Held again for the second name, where the first is taken.
    const release = setInterval(() => rmSync(hold, { force: true }), 20);
    expect(await system.ended).toBe(0);
    clearInterval(release);
    expect(system.output).toContain(said);
    expect(family.filter(isAlive)).toEqual([]);
  });

  it("begins with empty data when asked to, and moves only the old book aside", async () => {
    await stop(await start(), "SIGTERM");
    writeFileSync(join(dataDir, "node1/old"), "x");
    writeFileSync(join(dataDir, "notes.txt"), "mine");
    const marker = readFileSync(join(dataDir, "quorumbook.json"), "utf8");
    const fresh = await start(["--fresh"]);
    await stop(fresh, "SIGTERM");
    const [, copy = ""] = /the old book \([\d.]+ MiB\) has moved to (.+)/.exec(fresh.output) ?? [];
    expect(readFileSync(join(copy, "node1/old"), "utf8")).toBe("x");
    expect(existsSync(join(dataDir, "node1/old"))).toBe(false);
    expect(readFileSync(join(dataDir, "notes.txt"), "utf8")).toBe("mine");
    expect(readFileSync(join(dataDir, "quorumbook.json"), "utf8")).not.toBe(marker);
  });

  it("keeps the old data if a start with --fresh fails", async () => {
    await stop(await start(), "SIGTERM");
    writeFileSync(join(dataDir, "node1/old"), "x");
    const marker = readFileSync(join(dataDir, "quorumbook.json"), "utf8");
    const other = createServer().listen(port + 12, "127.0.0.1");
    await once(other, "listening");
    const system = run(startStandIns, ["--fresh"]);
    expect(await system.ended).toBe(1);
    other.close();
    expect(existsSync(join(dataDir, "node1/old"))).toBe(true);
    expect(readFileSync(join(dataDir, "quorumbook.json"), "utf8")).toBe(marker);
  });

  it("touches no folder that looks like data but is not marked as its own", async () => {
    mkdirSync(join(dataDir, "logs"), { recursive: true });
    writeFileSync(join(dataDir, "logs/precious"), "x");
    const system = run(startStandIns, ["--fresh"]);
    expect(await system.ended).toBe(78);
    expect(system.output).toContain("not a data folder of Quorumbook");
    expect(existsSync(join(dataDir, "logs/precious"))).toBe(true);
  });

  it("refuses a second system on the same data folder, and leaves the first alone", async () => {
    const first = await start();
    port = await freeEntryPort();
    const second = run(startStandIns);
    expect(await second.ended).toBe(1);
    expect(second.output).toContain(`process ${first.child.pid}`);
    expect(second.output).toContain("QUORUMBOOK_DATA");
    expect(isAlive(identityOf(first.child.pid ?? 0))).toBe(true);
    expect(await statuses()).toHaveLength(3);
  });

  it("waits for a system that is stopping on its data folder", async () => {
    const first = await start([], { STAND_IN_STOP: join(folder, "may-stop") });
    first.child.kill("SIGTERM");
    await first.says("stopping …");
    const second = run(startStandIns);
    await expect.poll(() => second.output).toContain(`(process ${first.child.pid}), which is stopping`);
    writeFileSync(join(folder, "may-stop"), "");
    expect(await first.ended).toBe(0);
    await expect.poll(() => second.output).toContain("Quorumbook is ready");
  });

  it("calls the entry point ready only once it serves the page, and waits again for a node that crashes", async () => {
    expectCrashes();
    const system = run(startStandIns, [], { STAND_IN_LISTEN: join(folder, "may-listen") });
    const said = (name: string) => system.output.split(`${name} is ready`).length - 1;
    await expect.poll(() => said("node1")).toBe(1);
    await expect.poll(async () => (await httpJson(`http://127.0.0.1:${port}/api/cluster`)).status).toBe(200);
    await expect(standIn("node1", "/api/crash")).rejects.toThrow("socket hang up");
    await expect.poll(() => said("node1")).toBe(2);
    await expect.poll(() => system.output).toContain("node1 is back");
    expect(said("gateway")).toBe(0);
    writeFileSync(join(folder, "may-listen"), "");
    await expect.poll(() => said("gateway")).toBe(1);
    expect((await httpJson(`http://127.0.0.1:${port}/licenses.txt`)).status).toBe(200);
  });

  it("names the port that is in use, and starts nothing", async () => {
    const other = createServer().listen(port + 12, "127.0.0.1");
    await once(other, "listening");
    const system = run(startStandIns);
    expect(await system.ended).toBe(1);
    other.close();
    expect(system.output).toContain(`${port + 12} (for node2)`);
    expect(system.output).toContain("PORT=");
  });

  it.each([
    ["PORT", "80a"],
    ["PORT", "65530"],
    ["QUORUMBOOK_NODES", "0"],
    ["QUORUMBOOK_BANKROLL", "-1"],
    ["QUORUMBOOK_BANKROLL", "100000000001"],
    ["QUORUMBOOK_RATE_LIMIT", "fast"],
    ["QUORUMBOOK_ADMIN", "root:short"],
    ["DATABASE_URL", "postgres://x"],
    ["QUORUMBOOK_LOG", "kafka://x"],
  ])("refuses %s=%s with exit code 78 and the variable's name", async (name, value) => {
    const system = run(startStandIns, [], { [name]: value });
    expect(await system.ended).toBe(78);
    expect(system.output).toContain(name);
    expect(existsSync(dataDir)).toBe(false);
  });

  it("keeps the number of nodes that its data began with", async () => {
    await stop(await start([], { QUORUMBOOK_NODES: "1" }), "SIGTERM");
    const again = await start();
    expect(await statuses()).toHaveLength(1);
    await stop(again, "SIGTERM");
    const other = run(startStandIns, [], { QUORUMBOOK_NODES: "3" });
    expect(await other.ended).toBe(78);
    expect(other.output).toContain("--fresh");
  });

  it("shows a process's message about an invalid setting", async () => {
    const picky = join(folder, "picky.ts");
    writeFileSync(picky, 'process.stderr.write("QUORUMBOOK_X: no\\n");\nprocess.exit(78);\n');
    const system = run(startStandIns, [], { STAND_IN_NODE: picky });
    expect(await system.ended).toBe(78);
    expect(system.output).toContain("QUORUMBOOK_X: no");
  });

  it("gives up and names the log file when a process keeps crashing at its start", async () => {
    expectCrashes();
    const broken = join(folder, "broken.ts");
    writeFileSync(broken, "process.exit(70);\n");
    const system = run(startStandIns, [], { STAND_IN_NODE: broken });
    expect(await system.ended).toBe(1);
    expect(system.output).toContain(join(dataDir, "logs/node1.log"));
    expect(children()).toEqual([]);
  });

  it("starts a crashed process again by itself", async () => {
    expectCrashes();
    const system = await start();
    const [before] = await statuses();
    await expect(standIn("node1", "/api/crash")).rejects.toThrow();
    const after = await waitFor(async () => {
      const [now] = await statuses();
      return now?.pid !== null && now?.pid !== before?.pid && now?.role === "follower" ? now : undefined;
    });
    expect(after?.httpPort).toBe(before?.httpPort);
    expect(system.output).toContain("node1 crashed (exit code 3)");
    leftOvers.push(...children());
  });

  it("explains itself with --help, and refuses options that it does not have", async () => {
    const help = run(startStandIns, ["--help"]);
    expect(await help.ended).toBe(0);
    expect(help.output).toContain("QUORUMBOOK_DATA");
    const wrong = run(startStandIns, ["--frehs"]);
    expect(await wrong.ended).toBe(1);
    expect(wrong.output).toContain("--frehs");
  });
});

describe("npm run cluster", () => {
  it("shows every node with its place in the cluster", async () => {
    await start();
    const all = await statuses();
    expect(all.map(({ nodeId, role }) => [nodeId, role])).toEqual([
      ["node1", "follower"],
      ["node2", "leader"],
      ["node3", "follower"],
    ]);
    expect(all[0]).toEqual({
      nodeId: "node1",
      pid: expect.any(Number) as number,
      role: "follower",
      term: 4,
      httpPort: port + 11,
      wsPort: port + 11,
      raftPort: port + 21,
      commitIndex: 9,
      appliedIndex: 8,
      digest: { index: 7, value: "abcdef0123456789" },
    });
    expect((await command("status")).output).toMatch(/^node2 +\d+ +leader/m);
  });

  it("kills the leader, which stays down until it is restarted", async () => {
    await start();
    const killed = await command("kill", "leader");
    expect(killed).toMatchObject({ code: 0, output: expect.stringContaining("node2") as string });
    const [, down] = await statuses();
    expect(down).toMatchObject({
      nodeId: "node2",
      pid: null,
      role: "unknown",
      term: null,
      httpPort: port + 12,
    });
    expect((await command("pause", "node2")).code).toBe(1);
    expect((await command("restart", "node2")).code).toBe(0);
    const [, up] = await statuses();
    expect(up).toMatchObject({ nodeId: "node2", role: "leader", httpPort: port + 12 });
    leftOvers.push(...children());
  });

  it("waits for a supervisor and a node that take seconds to answer", async () => {
    await start();
    const control = ControlClient.find(dataDir)!;
    const { supervisor, processes } = readRunningSystem(dataDir)!;
    const leader = processes.find(({ name }) => name === "node2")!.identity!;
    for (const slow of [supervisor, leader]) signalIfAlive(slow, "SIGSTOP");
    const asked = control.statuses();
    // These delays are the fault: a busy machine keeps each process waiting in turn.
    for (const slow of [supervisor, leader]) await sleep(2_200).then(() => signalIfAlive(slow, "SIGCONT"));
    expect((await asked).map(({ role }) => role)).toEqual(["follower", "leader", "follower"]);
  });

  it("shows a paused node without its role, and with it once it is resumed", async () => {
    await start();
    await command("pause", "node3");
    const [, , paused] = await statuses();
    expect(paused?.role).toBe("unknown");
    expect(paused?.pid).not.toBeNull();
    await command("resume", "node3");
    expect((await statuses())[2]?.role).toBe("follower");
  });

  it("acts on several nodes or all, and on none if a name is wrong", async () => {
    await start();
    const running = async () => (await statuses()).map(({ pid }) => pid !== null);
    expect((await command("kill", "node3", "node9")).code).toBe(1);
    expect((await command("kill", "node1", "leader")).code).toBe(0);
    expect(await running()).toEqual([false, false, true]);
    expect((await command("restart", "all")).code).toBe(0);
    expect(await running()).toEqual([true, true, true]);
    leftOvers.push(...children());
  });

  it("stops a live node gracefully before it restarts it", async () => {
    await start();
    const [before] = await statuses();
    expect((await command("restart", "node1")).code).toBe(0);
    const [after] = await statuses();
    expect(after?.pid).not.toBe(before?.pid);
    expect(readFileSync(join(dataDir, "logs/node1.log"), "utf8")).toContain("node1 stops gracefully");
    leftOvers.push(...children());
  });

  it("says so when no system runs, when there is no such node, and when there is no such verb", async () => {
    expect(await command("status")).toMatchObject({
      code: 1,
      output: expect.stringContaining(dataDir) as string,
    });
    await start();
    expect(await command("kill", "node9")).toMatchObject({
      code: 1,
      output: expect.stringContaining("node1, node2, node3") as string,
    });
    expect((await command("explode", "node1")).code).toBe(1);
    expect((await command("kill")).code).toBe(1);
    expect(await command("--help")).toMatchObject({
      code: 0,
      output: expect.stringContaining("restart") as string,
    });
  });

  it("cannot be commanded without the token of the data folder", async () => {
    await start();
    const answer = await httpJson(`http://127.0.0.1:${port + 2}/nodes/node1/kill`, {
      method: "POST",
      headers: { authorization: "Bearer guess" },
    });
    assertDenied(answer.status, 401);
    expect((await statuses())[0]?.pid).not.toBeNull();
  });
});
