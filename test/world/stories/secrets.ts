import assert from "node:assert/strict";
import { cut } from "../site/partition.ts";
import { product } from "../runtime/programs.ts";
import { burn, restore } from "../site/disasters.ts";
import type { Machine } from "../site/machine.ts";
import { expectService, settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { ask, PASSWORD, valueOf } from "../site/visits.ts";
import { mainStory, story } from "../story.ts";
import { pass, within } from "../wait.ts";

async function receiptKeyAt({ url }: Machine): Promise<string> {
  const { status, text } = await ask(`${url}/api/receipt-key`);
  assert.equal(status, 200);
  return (JSON.parse(text) as { key: string }).key;
}

function expectNewKey(machines: readonly Machine[], old: string): Promise<boolean> {
  return within(20, "all machines have one new key of receipts", async () => {
    const keys = new Set(await Promise.all(machines.map(receiptKeyAt)));
    return keys.size === 1 && !keys.has(old);
  });
}

/** Logs in as a browser does, and returns a function that renews the login. The client would fall back on its password. */
async function sessionOf({ url }: Machine, username: string): Promise<() => Promise<number>> {
  const post = (path: string, body: object, cookie = "") =>
    ask(`${url}/api/auth/${path}`, {
      method: "POST",
      headers: { "content-type": "application/json", cookie },
      body: JSON.stringify(body),
    });
  const { status, headers } = await post("login", { username, password: PASSWORD });
  assert.equal(status, 200);
  const cookies = headers.getSetCookie().map((line) => line.split(";")[0]);
  return async () => (await post("refresh", {}, cookies.join("; "))).status;
}

mainStory("a rotation keeps logins and receipts, and a restore has the present key", async () => {
  const site = await Site.open({ machines: 1, hasDatabase: false });
  const { first, ann } = site;
  const { signerAt } = product();
  const checkpoint = async () => valueOf(await ann.client.commands.receipt(1)).checkpoint;
  await ann.bet();
  const [oldKey, oldCheckpoint] = [await receiptKeyAt(first), await checkpoint()];
  const renew = await sessionOf(first, "ann");
  const headers = { authorization: `Bearer ${await ann.client.session.token()}` };

  assert.match(await first.must("rotate-secrets"), /nobody is logged out/);
  assert.equal((await ask(`${first.url}/api/balance`, { headers })).status, 200);
  assert.equal(await renew(), 200);
  const newKey = await receiptKeyAt(first);
  assert.notEqual(newKey, oldKey);
  assert.equal(await signerAt(first.url, oldKey, await checkpoint()), newKey);
  assert.equal(await signerAt(first.url, oldKey, oldCheckpoint), oldKey);
  await assert.rejects(signerAt(first.url, "another book's key", await checkpoint()), /does not follow/);

  await pass(5);
  await burn(site);
  const heir = await restore(site);
  assert.equal(await receiptKeyAt(heir), newKey);
  assert.equal(await signerAt(heir.url, oldKey, oldCheckpoint), oldKey);
  await site.audit();
});

mainStory("a rotation whose leader loses its power ends well, and that machine catches up", async () => {
  const site = await Site.open();
  const [leader, second] = site.three;
  const oldKey = await receiptKeyAt(leader);
  site.startBetting();
  const rotation = second.launch("rotate-secrets");
  rotation.child.stdout.on("data", (text: string) => text.includes("are in the log") && leader.cutPower());
  await within(10, "the rotation is in the log", () => !leader.hasPower);
  await expectService(site, 5, site.others(leader));
  await rotation.ended;
  assert.equal(rotation.code, 0);
  await leader.start();
  await expectNewKey(site.machines, oldKey);
  await settle(site);
  await site.audit();
});

story(
  "a stolen machine learns no new secret, while a member that was down and one that had not started do",
  async () => {
    const site = await Site.open();
    const [first, down, stolen] = site.three;
    const late = await site.join();
    assert.match(await first.must("rotate-secrets"), new RegExp(`${late.nodeId} is down`));
    await late.start();
    site.machines.push(late);
    await within(30, "all four vote", () => site.doAllVote());

    await down.stop();
    const [renewStaff, renewCustomer] = [await sessionOf(first, "chief"), await sessionOf(first, "ann")];
    const [oldKey, loot] = [await receiptKeyAt(stolen), stolen.read("data/quorumbook.json")];
    const input = await first.must("join-token");
    await first.must(`rotate-secrets --stolen ${stolen.nodeId}`);
    site.machines = site.others(stolen);
    assert.deepEqual([await renewStaff(), await renewCustomer()], [401, 200]);
    await site.newMachine().refuses("join", 1, /print a new token/, { input });
    await first.refuses("check", 1, /knows the password in DATABASE_URL/);

    await down.start();
    await expectNewKey(site.machines, oldKey);
    assert.equal(stolen.read("data/quorumbook.json"), loot);
    stolen.cutPower();
    await settle(site);
    await site.audit();
  },
);

story("a machine that misses a rotation while a setting restarts its node catches up", async () => {
  const site = await Site.open();
  const [first, second] = site.three;
  const oldKey = await receiptKeyAt(first);
  let mend: (() => void) | undefined;
  second.server!.child.stdout.on("data", (text: string) => {
    if (text.includes("restarting node")) mend ??= cut([second], site.others(second));
  });
  first.launch("settings set BACKUP_DAYS=12");
  await second.says(/restarting node/, 30);
  await pass(5);
  await first.must("rotate-secrets");
  mend!();
  await second.says(/has taken new secrets/, 20);
  await expectNewKey(site.machines, oldKey);
  await settle(site);
  await site.audit();
});
