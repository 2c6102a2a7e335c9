// A match day by the command line, with the safe settings: staff need a passkey, and money needs two admins.
// Each test goes on from the one before.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bareCashier, testFetch } from "@quorumbook/test-support";
import { startSystem, type System } from "@quorumbook/test-support/system";
import { afterAll, beforeAll, expect, it } from "vitest";
import { QuorumbookClient } from "@quorumbook/client";
import { VirtualDevice } from "../../packages/auth-server/test/virtual-device.ts";
import { Collected, runProgram } from "../../packages/system/test/operator/support/run-program.ts";
import { inSequence } from "./support/in-sequence.ts";

const PASSWORD = "a long phrase for match days";
const PAGE = "http://localhost";
const MATCHES = Array.from({ length: 40 }, (_, at) => at + 1);
const folder = mkdtempSync(join(tmpdir(), "quorumbook-two-admins-"));
const assertStillNo = inSequence();
let system: System;
let carol: QuorumbookClient;

type Admin = "ann" | "bob" | "server";
const envOf = (who: Admin): Record<string, string> =>
  who === "server"
    ? { QUORUMBOOK_DATA: system.dataDir, QUORUMBOOK_PASSWORD: PASSWORD }
    : { QUORUMBOOK_URL: system.origin, XDG_CONFIG_HOME: join(folder, who) };
const attempt = (who: Admin, line: string) => runProgram(line.split(" "), envOf(who));
async function run(who: Admin, line: string) {
  const { error, out } = await attempt(who, line);
  expect(error, line).toBeUndefined();
  return line.endsWith("--json") ? JSON.parse(out) : out;
}

/** Runs a command that this admin has no right to, and returns the refusal. */
async function refusalOf(who: Admin, line: string, env = envOf(who)): Promise<string> {
  const { error } = await runProgram(line.split(" "), env);
  assertStillNo("wrongly granted access", () => expect(error, line).toBeDefined());
  return String(error);
}

/** Ann's command is refused with exactly one approval, which this returns. */
async function ask(line: string): Promise<string> {
  const refusal = await refusalOf("ann", line);
  const approvals = [...refusal.matchAll(/--approval (\S+)/g)];
  expect(approvals, refusal).toHaveLength(1);
  return approvals[0]![1]!;
}
const together = async (line: string) => await run("bob", `approve ${await ask(line)}`);

function saved(name: string, lines: string[]) {
  writeFileSync(join(folder, name), lines.join("\n"));
  return join(folder, name);
}

/** Does what the page does. */
async function post(path: string, body: object, token?: string) {
  const headers = { "content-type": "application/json", ...(token && { authorization: `Bearer ${token}` }) };
  const answer = await testFetch(`${system.origin}/api/auth/${path}`, {
    method: "POST",
    headers,
    body: JSON.stringify(body),
  });
  return JSON.parse((await answer.text()) || "{}");
}

beforeAll(async () => {
  const settings = {
    ...bareCashier(),
    QUORUMBOOK_SECOND_PERSON: "settle,void,bankroll",
    QUORUMBOOK_ADMIN_SECOND_FACTOR: "1",
    QUORUMBOOK_ORIGIN: PAGE,
  };
  system = await startSystem(settings);
  system.forbidWarnings();
  carol = new QuorumbookClient({ url: system.origin });
  await carol.register("carol", PASSWORD);
});

afterAll(async () => {
  rmSync(folder, { recursive: true });
});

it.each(["ann", "bob"] as const)("%s adds a passkey, and confirms a terminal with it", async (username) => {
  await run("server", `create-admin ${username}`);
  const withPassword = { ...envOf(username), QUORUMBOOK_USER: username, QUORUMBOOK_PASSWORD: PASSWORD };
  expect(await refusalOf(username, "customer show carol", withPassword)).toContain("forbidden");

  const [device, login, confirmed] = [
    new VirtualDevice(PAGE),
    { username, password: PASSWORD },
    { currentPassword: PASSWORD },
  ];
  const first = (await post("login", login)).accessToken;
  await post(
    "passkeys",
    { name: "Phone", passkey: device.create(await post("passkeys/options", confirmed, first)) },
    first,
  );
  const passkey = device.sign((await post("login", login)).passkey);
  const { accessToken } = await post("login", { ...login, secondFactor: { passkey } });

  const terminal = new Collected();
  const loggedIn = runProgram(["login"], envOf(username), terminal);
  await expect.poll(() => terminal.text).toContain("the code ");
  await post(
    "terminal/confirm",
    { code: /the code (\S+)/.exec(terminal.text)![1], ...confirmed },
    accessToken,
  );
  expect((await loggedIn).out).toContain(`Signed in as ${username} (admin)`);
});

it("one admin opens ordinary markets, and two open a file with a high limit by one approval", async () => {
  const kickOff = new Date(Date.now() - 60_000).toISOString();
  const header = "ref,sport,competition,home,away,startsAt,inPlay,type,odds,margin";
  const row = (n: number, margin = "") =>
    `m-${n},football,Cup,North ${n},South ${n},${kickOff},true,1x2,2 3.4 3.8,${margin}`;
  expect(await run("ann", `import ${saved("early.csv", [header, row(1), row(2)])}`)).toContain("2 created");
  const line = `import ${saved("day.csv", [header, ...MATCHES.slice(2).map((n) => row(n, "300000"))])}`;
  const approval = await ask(line);
  expect(await refusalOf("ann", `${line} --approval ${approval}`)).toContain("yourself");
  expect(await run("bob", `${line} --approval ${approval}`)).toContain("38 created");
  expect(await run("ann", line)).toContain("38 same");
});

it("two admins take a deposit, and the customer's bot bets with a key that its bets name", async () => {
  await carol.commands.call("POST /api/deposits", { body: { amount: 10_000 } }, "the-first-deposit");
  await together("payment confirm 1 --reference bank-1");
  const made = await post(
    "keys",
    { name: "Bot", scope: "bets", currentPassword: PASSWORD },
    (await carol.session.token())!,
  );
  const bot = new QuorumbookClient({ url: system.origin, key: made.key });
  for (const gameId of [1, 2, 40])
    expect((await bot.placeBet({ gameId, outcome: "opt1", stake: 1_000, odds: 2 })).type).toBe("accepted");
  expect((await run("bob", "bet show 1 --json")).keyId).toBe(made.id);
  expect(await run("bob", "bet show 1")).toContain(`key ${made.id}`);
});

it("one admin trades, and two make the corrections", async () => {
  await run("ann", "game prices 1 1.9 3.5 4");
  await run("ann", "live m-1 1-0 --minute 23");
  await run("ann", "suspend m-2 --reason Floodlights");
  await run("ann", "resume m-2");
  const approval = await ask("game prices 40 1000 1.01 1.01");
  expect(await run("bob", `approve ${approval} --dry-run`)).toContain("far above its opening odds");
  await together("game limit 2 5000 --reason Derby");
  await together("bet void 2 --reason Late");
});

it("one approval settles the whole day, and no other file", async () => {
  const scores = (name: string, score: string) =>
    `scores ${saved(name, ["ref,score", ...MATCHES.map((n) => `m-${n},${score}`)])}`;
  const approval = await ask(scores("scores.csv", "2-0"));
  expect(await refusalOf("bob", `${scores("other.csv", "1-3")} --approval ${approval}`)).toContain(
    "for a different request",
  );
  expect(await run("bob", `${scores("scores.csv", "2-0")} --approval ${approval}`)).toContain("40 settled");
  await run("ann", scores("scores.csv", "2-0"));
  const correction = await ask("score m-40 0-1 --reason Misread");
  expect(await run("bob", `approve ${correction} --dry-run`)).toMatch(
    /Correct a result.*from 2–0 to 0–1.*carol: Loses \S*\d\.\d\d.*Dry run/s,
  );
  await run("bob", `approve ${correction}`);
  const balance = (await run("ann", "customer show carol --json")).balance;
  assertStillNo("lost or doubled write", () => expect(balance).toBe(10_000));
  expect(await run("ann", "report")).toContain("30.00");
  const atServer = { ...envOf("ann"), QUORUMBOOK_DATA: system.dataDir };
  expect((await runProgram(["backup", join(folder, "day.backup")], atServer)).error).toBeUndefined();
});

it("a node joins, and only the server takes an admin out", async () => {
  expect(await system.run(["cluster", "join"])).toMatchObject({
    code: 0,
    err: expect.stringContaining("node4"),
  });
  expect(await refusalOf("ann", "customer erase bob --yes")).toContain("forbidden");
  await run("server", "disable bob");
  await expect.poll(async () => (await attempt("bob", "customer show carol")).error).toBeDefined();
  await run("server", "enable bob");
  await run("server", "reset-passkeys bob");
  expect((await post("login", { username: "bob", password: PASSWORD })).user.role).toBe("bettor");
});
