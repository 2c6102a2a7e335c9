// @module-tag linux
import { once } from "node:events";
import { createServer } from "node:http";
import { buffer } from "node:stream/consumers";
import { QuorumbookClient } from "@quorumbook/client";
import { bareCashier, freePort, testFetch, waitFor } from "@quorumbook/test-support";
import { startSystem, type System } from "@quorumbook/test-support/system";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { type DrillReport, runDrill } from "../../src/operator/drill/run-drill.ts";

const PASSWORD = "a-long-password-77";
const LOGIN = { QUORUMBOOK_USER: "chief", QUORUMBOOK_PASSWORD: PASSWORD };

let system: System;
let admin: QuorumbookClient;

beforeAll(async () => {
  system = await startSystem({ QUORUMBOOK_ADMIN: `chief:${PASSWORD}`, QUORUMBOOK_RATE_LIMIT: "0", ...LOGIN });
  system.forbidWarnings();
  admin = new QuorumbookClient({ url: system.origin });
  await admin.login("chief", PASSWORD);
});

/** @param send passes the bet on, with this appended to its idempotency key */
type Tamper = (send: (suffix?: string) => Promise<Response>) => Promise<Response>;

/** A proxy that tampers with the first bet. @returns its address */
async function proxyWith(tamper: Tamper): Promise<string> {
  let bets = 0;
  const server = createServer((request, response) => {
    const { method = "GET", url } = request;
    const pass = async (body: Buffer): Promise<void> => {
      const send = (suffix = ""): Promise<Response> => {
        const headers = new Headers(request.headers as Record<string, string>);
        if (suffix) headers.set("idempotency-key", headers.get("idempotency-key") + suffix);
        return testFetch(system.origin + url, { method, headers, body: body.toString() || null });
      };
      const answer = await (method === "POST" && url === "/api/bets" && ++bets === 1 ? tamper(send) : send());
      const headers = [...answer.headers].filter(([name]) => /^(?:book-|content-type)/.test(name));
      response.writeHead(answer.status, headers.flat()).end(await answer.text());
    };
    buffer(request)
      .then(pass)
      .catch(() => response.destroy());
  });
  const port = await freePort();
  await once(server.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${port}`;
}

test("it needs an admin and a confirmation, and changes nothing without them", async () => {
  const drill = (env = {}) => system.run(["drill", "--url", system.origin], { env });
  await new QuorumbookClient({ url: system.origin }).register("ann", PASSWORD);
  expect(await drill({ QUORUMBOOK_USER: "ann" })).toMatchObject({
    code: 1,
    err: expect.stringContaining("an admin's login"),
  });
  expect(await drill()).toMatchObject({ code: 1, err: expect.stringContaining("add --yes") });
  expect((await system.run(["drill", "--url", `${system.origin}/games/1`])).err).toContain(
    "is not a book's gateway",
  );
  const other = await startSystem({ QUORUMBOOK_NODES: "1" });
  expect((await system.run(["drill", "--yes", "--url", system.origin, "--url", other.origin])).err).toContain(
    "does not serve the book",
  );
  expect(await admin.commands.book()).toMatchObject({ value: { deposits: 0, openGames: 0 } });
});

test("it gives its verdict at Ctrl-C, after a fault that somebody else has caused", async () => {
  const drill = system.launch(["drill", "--url", system.origin, "--yes"]);
  await drill.says("cause your faults now");
  const [killed = ""] = (await system.run(["cluster", "kill", "leader"])).err.split(" ");
  await system.control.act("restart", killed);
  expect(await drill.stop("SIGINT"), drill.output).toBe(0);
  expect(drill.out).toContain("all 3 nodes have the same digest");
  expect((await system.run(["drill", "--url", system.origin])).out).toMatch(
    /already in use.*\n +Failover drill/,
  );
});

const REFUSAL = { status: 409, headers: { "content-type": "application/problem+json" } };

test.each<[string, Tamper, object]>([
  [
    "swallows an acknowledged bet",
    async () => Response.json({ bet: { id: 999_999, odds: 2 } }, { status: 201 }),
    { lost: 1, doubled: 0 },
  ],
  ["places a bet twice", (send) => send("-again").then(() => send()), { lost: 0, doubled: 1 }],
  [
    "places a bet that it refuses",
    (send) => send().then(() => Response.json({ code: "odds_changed" }, REFUSAL)),
    { lost: 0, doubled: 1 },
  ],
])("it fails behind a proxy that %s", async (_what, tamper, bets) => {
  const { code, out, err } = await system.run([
    "drill",
    "--url",
    await proxyWith(tamper),
    "--yes",
    "--seconds",
    "1",
    "--json",
  ]);
  expect(code, err).toBe(1);
  const report = JSON.parse(out) as DrillReport;
  expect(report).toMatchObject({ result: "failed", bets });
  expect(report.checks).toContainEqual(expect.objectContaining({ name: "balances", result: "failed" }));
});

test("it does not pass if a node cannot be checked", async () => {
  await system.control.act("kill", "node3");
  const { result, checks } = await runDrill({
    url: system.origin,
    admin: admin.commands,
    faults: async (load) => void (await waitFor("a bet is accepted", () => load.figures.accepted > 0)),
    print: () => undefined,
    patienceMs: 4_000,
  });
  expect(result).toBe("incomplete");
  expect(checks).toContainEqual({
    name: "digests",
    result: "incomplete",
    text: expect.stringContaining("node3"),
  });
});

test("it refuses a book that has a cashier, or has had one", async () => {
  const real = await startSystem({
    ...system.env,
    QUORUMBOOK_NODES: "1",
    ...bareCashier(),
  });
  const drill = () => real.run(["drill", "--url", real.origin, "--yes", "--seconds", "1"]);
  expect(await drill()).toMatchObject({ code: 1, err: expect.stringContaining('payments: "cashier"') });
  const chief = new QuorumbookClient({ url: real.origin });
  await chief.login("chief", PASSWORD);
  const rules = await chief.commands.rules();
  if (!rules.ok) throw new Error(rules.problem.detail);
  const settable = { ...rules.value, version: undefined, currency: undefined };
  const changed = await chief.write("PUT /api/admin/rules", {
    body: { ...settable, payments: "none", reason: "A test" },
  });
  expect(changed.type, JSON.stringify(changed)).toBe("accepted");
  expect(await drill()).toMatchObject({ code: 1, err: expect.stringContaining("has had a cashier") });
});
