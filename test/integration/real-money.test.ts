// @module-tag compatibility
// A book for real money has the same protection, however it was made.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { recommendedFor } from "@quorumbook/betting-core/internal";
import type { Payment, Rules } from "@quorumbook/client";
import { readConfig } from "@quorumbook/node-server";
import { testFetch, assertNo, FIRST_CASHIER, newFolder, NO_GUARDS, outputOf } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";
import { PREVIOUS_RELEASE, unpackRelease } from "@quorumbook/test-support/released";
import { expect, onTestFinished, test } from "vitest";
import { startMemoryNode } from "../../packages/node-server/test/support/memory-node.ts";
import { PASSWORD, Site } from "../../scripts/released/usage/site.ts";

const VARIABLES = {
  QUORUMBOOK_RULES: '{"currency":{"code":"EUR","exponent":2},"payments":"cashier"}',
  QUORUMBOOK_BANKROLL: "5000000",
  QUORUMBOOK_NO_BACKUP: "1",
};
const PROTECTION = {
  refuseGuessedPrices: true,
  refuseImplausibleOdds: true,
  pendingMoney: true,
  reviewProfit: { personMax: 50_000, weekMax: 1_000_000 },
  risk: { matchMax: 600_000, personMax: 200_000, dayMax: 2_000_000, smallStake: 7_000 },
  inPlay: { feedLagMs: 90_000, handLagMs: 10_000 },
  payoutsByClaim: true,
  confirmResults: "twoSources",
  linkAccounts: true,
};
const NODE = {
  QUORUMBOOK_NODE_ID: "node1",
  QUORUMBOOK_PEERS: "node1=127.0.0.1:1",
  QUORUMBOOK_HTTP_PORT: "0",
  QUORUMBOOK_NODE_DATA: "unused",
  QUORUMBOOK_CLUSTER_ID: "book",
  QUORUMBOOK_JWKS_URL: "http://auth.invalid/jwks.json",
};
const GUARDS = { secondPerson: ["settle", "void", "bankroll"], staffPasskeys: true };

function protectionOf(rules: object): object {
  const names = recommendedFor("cashier").flatMap(({ name, isPolicy }) => (isPolicy ? [] : name));
  return Object.fromEntries(names.map((name) => [name, Reflect.get(rules, name)]));
}

async function siteOf(program: string, settings: object): Promise<Site> {
  const site = await Site.open(program);
  onTestFinished(() => site.close());
  const own = { PORT: String(site.port), QUORUMBOOK_NODES: "1", QUORUMBOOK_ADMIN: `chief:${PASSWORD}` };
  Object.assign(site.env, own, { QUORUMBOOK_RATE_LIMIT: "0" }, settings);
  return site;
}

/** @param typed the answers of a person, for whom `script` makes a terminal */
async function fromInit(words: string, typed?: string) {
  const cwd = newFolder();
  const init = [process.execPath, builtProgram("main"), "init", ...words.split(" ")];
  const line = init.map((word) => `"${word}"`).join(" ");
  await outputOf(typed === undefined ? init : ["script", "-qefc", line, "/dev/null"], {
    cwd,
    input: typed ?? "",
  });
  return parseEnv(readFileSync(join(cwd, "quorumbook.env"), "utf8"));
}

/** The variables that a file gives its nodes, once the operator has filled in their own. */
function fromDeploy(file: string, own: NodeJS.Dict<string>): NodeJS.Dict<string> {
  const text = readFileSync(join(import.meta.dirname, "../../deploy", file), "utf8");
  const set = [...text.matchAll(/^[^#\n]*?(QUORUMBOOK_\w+)(?:=|: |, value: )"?([^\s"]*)/gm)];
  const values = set.map(([, name = "", value = ""]) => [name, value.startsWith("${") ? own[name] : value]);
  // Compose hands on only what its file names.
  return { ...(file === "docker/compose.yaml" ? {} : own), ...Object.fromEntries(values) };
}

const byScript = () => fromInit("--kind operator --bankroll 50000 --backup none --yes");

test.each<[string, () => NodeJS.Dict<string> | Promise<NodeJS.Dict<string>>]>([
  ["at a terminal", () => fromInit("--feeds none --backup none", "Bets\noperator\n\n\n\n50000\n")],
  ["by a script", byScript],
  ["from variables", () => VARIABLES],
  ...["docker/compose.yaml", "kubernetes/quorumbook.yaml", "systemd/quorumbook-node@.service"].map(
    (file): [string, () => NodeJS.Dict<string>] => [`from ${file}`, () => fromDeploy(file, VARIABLES)],
  ),
  ...["container/compose.yaml", "container/kubernetes.yaml"].map(
    (file): [string, () => Promise<NodeJS.Dict<string>>] => [
      `from ${file}`,
      async () => fromDeploy(file, await byScript()),
    ],
  ),
])("a book that is made %s protects its money", async (_, settings) => {
  const own = Object.entries(await settings()).filter(([name]) =>
    /RULES|BANKROLL|NO_BACKUP|SECOND_/.test(name),
  );
  const opening = readConfig({ ...NODE, ...Object.fromEntries(own) });
  expect([opening.openingFault, opening.cashierGuards]).toEqual([undefined, GUARDS]);
  const node = await startMemoryNode({ rules: opening.rules });
  onTestFinished(() => node.close());
  const { body } = await node.get("/api/rules");
  expect(protectionOf(body)).toEqual(PROTECTION);
  expect(body).toMatchObject({ welcome: { amount: 0 }, verifiedOnly: true });
});

test("a book opens only with a bankroll, gets its guards, and restarts without it", {
  timeout: 300_000,
}, async () => {
  const site = await siteOf(builtProgram("main"), { ...VARIABLES, QUORUMBOOK_BANKROLL: "" });
  const refused = site.launch(["start"]);
  expect([await refused.ended, refused.output]).toEqual([78, expect.stringContaining("QUORUMBOOK_BANKROLL")]);
  Object.assign(site.env, VARIABLES);
  await site.start();
  expect(JSON.parse(await site.run(["guards", "--here", "--json"]))).toMatchObject(GUARDS);
  const login = await testFetch(`http://127.0.0.1:${site.port}/api/auth/login`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ username: "chief", password: PASSWORD }),
  });
  expect(login.headers.get("set-cookie")).toMatch(/Max-Age=1(?:800|79\d)\b/i);
  await site.stop();
  Object.assign(site.env, { QUORUMBOOK_BANKROLL: "", QUORUMBOOK_NO_BACKUP: "" });
  await site.start();
});

test(`a book of ${PREVIOUS_RELEASE} is upgraded while a program without claims pays`, {
  timeout: 400_000,
}, async () => {
  const released = join(unpackRelease(PREVIOUS_RELEASE, newFolder("release")), "main.js");
  const site = await siteOf(released, VARIABLES);
  await site.start();
  const asAdmin = <Answer>(route: string, body?: object) => site.call<Answer>(route, site.admin, body);
  const [key = ""] =
    /qbk_[\w-]+/.exec(await site.run("keys create Cashier --scope cashier".split(" "))) ?? [];
  let ann = await site.signIn("ann", "register");
  const request = async (kind: string, amount: number) =>
    (await site.call<{ payment: Payment }>(`POST /api/${kind}`, ann, { amount })).payment.id;
  const confirm = (id: number) =>
    site.call(`POST /api/admin/payments/${id}/confirm`, key, { reference: `bank-${id}` });
  const offered = async () =>
    (
      await site.call<{ items: Payment[] }>(
        "GET /api/admin/payments?state=requested&consistency=linearizable",
        key,
      )
    ).items.map(({ id }) => id);
  const money = async () => {
    ann = await site.signIn("ann", "login");
    const { balance, openStake } = await site.call<Record<string, number>>(
      "GET /api/balance?consistency=linearizable",
      ann,
    );
    return { balance, openStake };
  };
  await confirm(await request("deposits", 30_000));
  const game = await asAdmin<{ id: number }>("POST /api/games", {
    question: "Rain?",
    outcomes: ["Yes", "No"],
    odds: [1.9, 1.9],
  });
  await site.call("POST /api/bets", ann, { gameId: game.id, outcome: "opt1", stake: 500, odds: 1.9 });
  const [sending, waiting] = [await request("withdrawals", 1_000), await request("withdrawals", 2_000)];
  expect(await offered()).toEqual([sending, waiting]);
  const before = await money();

  const restartAs = async (program: string) => {
    await site.stop();
    site.program = program;
    return await site.start();
  };
  await (await restartAs(builtProgram("main"))).says("payoutsByClaim: A cashier's program");
  expect(protectionOf(await asAdmin<Rules>("GET /api/rules"))).toEqual(PROTECTION);
  await expect(asAdmin(`POST /api/admin/payments/${sending}/claim`, {})).rejects.toThrow(/payment_claimed/);
  await confirm(sending);
  const after = await money();
  assertNo("lost or doubled write", () => expect(after).toEqual(before));
  const later = await request("withdrawals", 3_000);
  expect(await offered()).toEqual([]);
  expect(await asAdmin("GET /api/admin/inbox")).toMatchObject({
    payments: [{ id: waiting, heldFor: "upgrade" }, { id: later }],
    newRules: expect.arrayContaining([expect.stringContaining("reviewProfit")]),
  });

  await restartAs(released);
  expect(await offered()).toEqual([]);
  await asAdmin(`POST /api/admin/payments/${waiting}/release`, { reason: "The provider lacks it" });
  await confirm(waiting);
  await asAdmin("PUT /api/admin/rules", { risk: null, reason: "Not for us" });
  await (await restartAs(builtProgram("main"))).says("It goes to version 9");
  expect(protectionOf(await asAdmin<Rules>("GET /api/rules"))).toEqual({ ...PROTECTION, risk: undefined });
  expect(await money()).toEqual({ ...before, balance: before.balance! - 3_000 });
});

test("start --fresh deletes an old book of play money, but never one that has had a cashier", {
  timeout: 400_000,
}, async () => {
  const site = await siteOf(builtProgram("main"), NO_GUARDS);
  await site.start();
  await site.call("PUT /api/admin/rules", site.admin, { ...FIRST_CASHIER, reason: "Real money" });
  const said: string[] = [];
  for (let book = 1; book <= 2; book++) {
    await site.stop();
    said.push((await site.start("--fresh")).output);
  }
  expect(said.map((output) => output.includes("Of such play-money books"))).toEqual([false, true]);
});
