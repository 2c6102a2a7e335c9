// Rotations of the secrets while people bet, and a theft that is handled with the commands of the manual.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { CommandError, projectRoot } from "@quorumbook/system/command";
import { noteViolation } from "@quorumbook/test-support";
import { eventually } from "../deployments/checks.ts";
import { type Crowd, newCustomer } from "./crowd.ts";
import type { Network } from "./network.ts";
import { nodeIdAt } from "./node-id.ts";
import type { Database } from "./services.ts";
import type { Visitor } from "./visitor.ts";

interface Scene {
  readonly network: Network;
  readonly crowd: Crowd;
  readonly admin: Visitor;
  readonly database: Database;
  readonly ca: string;
  readonly isPatient: boolean;
  readonly say: (line: string) => void;
}

const PAUSE_MS_MAX = 2_000;
/** The machines replace their open connections within this time, so it belongs to the measurement. */
const GRACE_MS = 4_000;
/** No machine has had this address before, so it names just one. */
const VICTIM = "10.0.0.4";

/** @returns the leader's machine, which has lost its power in the second rotation */
export async function rotateUnderLoad({ network, crowd, admin, isPatient, say }: Scene): Promise<string> {
  const member = network.hosts.find((host) => host !== VICTIM) ?? "";
  const rotate = async (what: string, onOutput?: (said: string) => void): Promise<void> => {
    const before = await receiptKeys(network, admin);
    const { pauseMs, refusedTokens } = await crowd.watch(async () => {
      await network.runOn(member, "quorumbook rotate-secrets", onOutput);
      await pause(GRACE_MS);
    });
    await expectNewReceiptKey(network, admin, before);
    assert.equal(refusedTokens, 0);
    await admin.enter(member, "refresh");
    const figures = `${what}: no token was refused, and bets paused for ${Math.round(pauseMs)} ms at most`;
    if (pauseMs > PAUSE_MS_MAX && !isPatient) throw new CommandError(`timed out in ${figures}`);
    say(figures);
  };
  await rotate("a rotation");
  const nodeId = await nodeIdAt(VICTIM);
  await eventually(`${VICTIM} leads`, () => admin.json(VICTIM, "/api/cluster/leader", { body: { nodeId } }));
  let cut: Promise<void> | undefined;
  await rotate("a rotation whose leader dies", (said) => {
    if (said.includes("are in the log")) cut ??= network.cutPower(VICTIM);
  });
  await (cut ?? assert.fail("the leader was not killed"));
  return VICTIM;
}

export function receiptKeys({ hosts }: Network, visitor: Visitor): Promise<string[]> {
  return Promise.all(
    hosts.map(async (host) => (await visitor.json<{ key: string }>(host, "/api/receipt-key")).key),
  );
}

/** A node shows the new key once it has loaded the secrets of a rotation. */
export function expectNewReceiptKey(
  network: Network,
  visitor: Visitor,
  before: readonly string[],
): Promise<void> {
  return eventually("one new key of receipts", async () => {
    const [key = "", ...others] = new Set(await receiptKeys(network, visitor));
    assert.ok(!before.includes(key) && others.length === 0);
  });
}

/** The hub stays open to the database, so the old files meet the product's guards, and not a firewall. */
export async function handleTheft(
  { network, admin, database, ca, say }: Scene,
  stolen: string,
): Promise<void> {
  const [member = ""] = network.hosts;
  network.pointNameAt(member);
  const page = readFileSync(join(projectRoot, "docs/security/secrets.md"), "utf8");
  const [remove = "", newLogin = "", setLogin = "", dropLogin = "", replace = ""] = Array.from(
    page.matchAll(/```(?:sh\n# run.*|sql)\n([^`]+)```/g),
    ([, block = ""]) => block.replace("10.0.0.3", stolen).replace("ssh 10.0.0.1", `ssh ${member}`),
  );
  const runSql = async (block: string): Promise<void> => {
    for (const statement of block.split(";\n").filter(Boolean)) await database.run(statement);
  };
  const makeKey = () => network.runOn(stolen, "quorumbook create-key planted --scope read --admin admin");
  await makeKey();
  const customer = await newCustomer(ca, member, "bystander");

  const began = performance.now();
  const said = await network.runOn(member, remove);
  say(`${remove}${said}`);
  assert.match(said, /settings set DATABASE_URL[^]* planted /);
  for (const host of network.hosts)
    await eventually(`${host} refuses the old signing key`, () =>
      assert.rejects(customer.json(host, "/api/balance"), /: 401 /),
    );
  await customer.enter(member, "refresh");
  await expectRefusal("the admin's old session", admin.enter(member, "refresh"), /: 401 /);
  await expectRefusal(
    "the stolen secret",
    network.runOn(stolen, "quorumbook rotate-keys"),
    /does not open the signing keys/,
  );
  await admin.enter(member, "login");
  const isReminded = async () =>
    (await admin.text(member, "/api/cluster/check")).includes("knows the password in DATABASE_URL");
  await eventually("the check's reminder", async () => assert.ok(await isReminded()));

  await runSql(newLogin);
  await network.runOn(
    member,
    `echo 'mysql://quorumbook2:NEW-PASSWORD@${database.address}/quorumbook?tls=off' | ${setLogin}`,
  );
  await runSql(dropLogin);
  await expectRefusal("the stolen login of the database", makeKey(), /denied/i);
  await eventually("the end of the reminder", async () => assert.ok(!(await isReminded())));
  await network.boot("10.0.0.6", replace);
  say(`the theft of ${stolen} was handled in ${Math.round((performance.now() - began) / 1_000)} s`);
}

/** Only a success is a violation, since a stall may cause another error. */
async function expectRefusal(what: string, attempt: Promise<unknown>, reason: RegExp): Promise<void> {
  await assert.rejects(
    attempt.then(() => noteViolation("wrongly granted access", `${what} still works`)),
    reason,
  );
}
