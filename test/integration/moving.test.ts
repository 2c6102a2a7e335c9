// One book takes all three ways to move in docs/operate/cluster.md, by the commands of that page. Its guards come along.
import { appendFileSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { projectRoot } from "@quorumbook/system/command";
import { assertNo, freePorts, SafetyViolation, testFetch, waitFor } from "@quorumbook/test-support";
import { newSystem, type System } from "@quorumbook/test-support/system";
import { expect, it, onTestFinished } from "vitest";
import { installSqlServer, isInstalled } from "../../packages/auth-server/test/integration/sql-server.ts";

const PAGE = readFileSync(join(projectRoot, "docs/operate/cluster.md"), "utf8");
const PASSWORD = "a quiet harbour at dawn";
const GAME = { question: "Who?", category: "real", outcomes: ["A", "B"] };
const PACE_MS = 1_000;
const settings = { QUORUMBOOK_RATE_LIMIT: "0" };

/** Repeats the request under one key, until it is decided. */
function call(url: string, token = "", body?: object): Promise<Record<string, unknown>> {
  const headers = {
    authorization: `Bearer ${token}`,
    "book-details": "1",
    ...(body && { "content-type": "application/json", "idempotency-key": crypto.randomUUID() }),
  };
  const request = { headers, ...(body && { method: "POST", body: JSON.stringify(body) }) };
  return waitFor(`${url} answers`, async () => {
    const answer = await testFetch(url, request);
    const said = (await answer.json()) as Record<string, unknown>;
    if (said["code"] === "invalid_credentials")
      throw new SafetyViolation("lost or doubled write", `${url} does not know a registered user`);
    // A node that has just started may not know the signing key yet.
    if ((answer.status < 500 && answer.status !== 401) || said["code"] === "book_ended") return said;
    throw new Error(JSON.stringify(said));
  });
}

async function signIn(origin: string, username: string, how = "login"): Promise<string> {
  return String(
    (await call(`${origin}/api/auth/${how}`, "", { username, password: PASSWORD }))["accessToken"],
  );
}

async function followPage(machine: System, heading: string): Promise<void> {
  const block = /# run on .*?\n(.*?)\n```/s.exec(PAGE.split(`## ${heading}`)[1]!)![1]!;
  for (const line of block.replace("/mnt", machine.folder).replace("10.0.0", "127.0.0").split("\n")) {
    if (line === "quorumbook start") await machine.start();
    else await machine.command(line.split(" ").slice(1));
  }
}

function addSettings({ folder }: System, variables: Readonly<Record<string, string>>): void {
  for (const line of Object.entries(variables))
    appendFileSync(join(folder, "quorumbook.env"), `${line.join("=")}\n`);
}

/** Starts a node and auth-server, and prepares the folder of the machine that takes over. */
async function startSeparatePrograms(heir: System) {
  const place = join(heir.folder, "backup");
  mkdirSync(place);
  const [key = ""] = /age1\w+/.exec(await heir.command(["backup-key", "backup.key"])) ?? [];
  const backup = { QUORUMBOOK_BACKUP_URL: place, QUORUMBOOK_BACKUP_KEY: key };
  addSettings(heir, { QUORUMBOOK_NODES: "1", ...backup });
  const site = await newSystem({ settings: { ...settings, ...backup } });
  const [authPort, httpPort, raftPort] = (await freePorts(3)).map(String);
  const [auth, node] = [`http://127.0.0.1:${authPort}`, `http://127.0.0.1:${httpPort}`];
  site.launch(["auth-server"], {
    QUORUMBOOK_AUTH_PORT: authPort,
    QUORUMBOOK_AUTH_DATA: join(site.folder, "auth"),
    QUORUMBOOK_ADMIN: `chief:${PASSWORD}`,
  });
  const chief = await signIn(auth, "chief");
  site.launch(["game-node"], {
    QUORUMBOOK_NODE_ID: "a",
    QUORUMBOOK_HTTP_PORT: httpPort,
    QUORUMBOOK_PEERS: `a=127.0.0.1:${raftPort}`,
    QUORUMBOOK_NODE_DATA: join(site.folder, "a"),
    QUORUMBOOK_CLUSTER_ID: "book",
    QUORUMBOOK_CLUSTER_SECRET: "the secret of the separate programs",
    QUORUMBOOK_AUTH_URLS: auth,
    QUORUMBOOK_SECOND_PERSON: "bankroll",
  });
  const ann = await signIn(auth, "ann", "register");
  await call(`${node}/api/games`, chief, GAME);
  const ageMs = { book: expect.any(Number), accounts: expect.any(Number) };
  await expect
    .poll(() => call(`${node}/api/cluster`, chief))
    .toMatchObject({ nodes: [{ backup: { ageMs } }] });
  // Only the node has the variable.
  await expect
    .poll(() => call(`${auth}/api/auth/me/rights`, chief))
    .toMatchObject({ serverScopes: ["cashier"] });
  return { site, node, ann };
}

const bet = (origin: string, token: string, gameId: number) =>
  call(`${origin}/api/bets`, token, { gameId, outcome: "opt1", stake: 20, odds: 1.01, accept: "any" });

async function idOfNewBet(origin: string, token: string, gameId: number): Promise<number> {
  const answer = await bet(origin, token, gameId);
  expect(answer).toHaveProperty("bet");
  return (answer["bet"] as { id: number }).id;
}

/** Returns how many bets the old book has accepted. */
async function betUntilEnded(origin: string, token: string): Promise<number> {
  for (let accepted = 0; ; accepted += 1) {
    const answer = await bet(origin, token, 1);
    if (answer["code"] === "book_ended") return accepted;
    expect(answer).toHaveProperty("bet");
    await sleep(PACE_MS);
  }
}

/** No machine has the variable of the old node, and only `second` has the one for `void`. */
async function expectSharedGuards(first: System, second: System, chief: string): Promise<void> {
  const addMoney = () => call(`${second.origin}/api/admin/bankroll`, chief, { amount: 500, reason: "Alone" });
  const expectGuards = ({ origin }: System, ...secondPerson: string[]) =>
    expect.poll(() => call(`${origin}/api/admin/guards`, chief)).toMatchObject({ secondPerson });
  await expectGuards(first, "void", "bankroll");
  const alone = await addMoney();
  assertNo("wrongly granted access", () => expect(alone).toHaveProperty("code"));
  expect(alone).toMatchObject({ code: "second_person_required" });
  const weaken = ["guards", "--second-admin", "void", "--reason", "A test"];
  const env = { QUORUMBOOK_URL: first.origin, QUORUMBOOK_TOKEN: chief };
  expect((await first.run(weaken, { env })).err).toContain("One admin would be enough");
  expect(await first.command([...weaken, "--here"])).toMatch(/second admin: +void\n/);
  await expectGuards(second, "void");
  expect(await addMoney()).not.toHaveProperty("code");
  await expect
    .poll(() => call(`${second.origin}/api/auth/me/rights`, chief))
    .toMatchObject({ serverScopes: [] });
}

it.runIf(isInstalled)(
  "a book moves to a cluster, to MariaDB and to a new address",
  { timeout: 600_000 },
  async () => {
    const [first, second] = [await newSystem({ settings }), await newSystem({ settings })];
    const old = await startSeparatePrograms(first);
    const [accepted] = await Promise.all([
      betUntilEnded(old.node, old.ann),
      followPage(first, "From separate programs"),
    ]);
    await old.site.close();
    await second.command(["join"], { input: await first.command(["join-token"]) });
    await (await second.start([], { QUORUMBOOK_SECOND_PERSON: "void" })).says("and votes");
    const ann = await signIn(second.origin, "ann");
    // After a slow restore, the old game is suspended.
    const chief = await signIn(first.origin, "chief");
    await call(`${second.origin}/api/games`, chief, GAME);
    const next = await idOfNewBet(second.origin, ann, 2);
    // After a stall, the old book may have taken one more bet and ended before it could say so.
    assertNo("lost or doubled write", () => expect([accepted + 1, accepted + 2]).toContain(next));
    expect(next).toBe(accepted + 1);
    await expectSharedGuards(first, second, chief);

    const sql = await installSqlServer();
    onTestFinished(() => sql.remove());
    await sql.start();
    const shared = { DATABASE_URL: await sql.newDatabase(), QUORUMBOOK_KEYS_SECRET: "k".repeat(44) };
    for (const machine of [first, second]) addSettings(machine, shared);
    expect((await first.run(["move-accounts"])).err).toContain("stop it first");
    await signIn(second.origin, "latecomer", "register");
    await first.stop();
    await followPage(first, "From SQLite");

    await second.stop();
    await followPage(second, "To a new address");
    const known = () => readFileSync(join(first.dataDir, "machine", "machine.json"), "utf8");
    await expect.poll(known).toContain("127.0.0.7:");
    const last = await idOfNewBet(second.origin, ann, 2);
    assertNo("lost or doubled write", () => expect(last).toBe(accepted + 2));
    await first.stop();
    for (const token of [ann, await signIn(second.origin, "latecomer")])
      expect(await call(`${second.origin}/api/auth/me`, token)).toMatchObject({ role: "bettor" });
  },
);
