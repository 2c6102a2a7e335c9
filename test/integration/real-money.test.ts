// @module-tag compatibility
// A book for real money has the same protection, however it was made.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { recommendedFor } from "@quorumbook/betting-core/internal";
import { readConfig } from "@quorumbook/node-server";
import { testFetch, FIRST_CASHIER, newFolder, NO_GUARDS, outputOf } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";
import { expect, onTestFinished, test } from "vitest";
import { startMemoryNode } from "../../packages/node-server/test/support/memory-node.ts";
import { PASSWORD, Site } from "../released/usage/site.ts";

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
