import assert from "node:assert/strict";
import { listAt } from "../list/case.ts";
import type { Machine } from "../site/machine.ts";
import { Site } from "../site/site.ts";
import { ask, PASSWORD, signIn, valueOf } from "../site/visits.ts";
import { mainStory, story } from "../story.ts";
import { pass, within } from "../wait.ts";

const isReported = async (machine: Machine) =>
  (await listAt(machine)).some(({ kind }) => kind === "accounts-reverted");

async function statusOf({ url }: Machine, route: "login" | "register", username: string): Promise<number> {
  const body = JSON.stringify({ username, password: PASSWORD });
  const headers = { "content-type": "application/json" };
  return (await ask(`${url}/api/auth/${route}`, { method: "POST", headers, body })).status;
}

mainStory("a reverted user database revives no credential, and the backup repairs it", async () => {
  const site = await Site.open({ machines: 1 });
  const { first, database, ann } = site;
  const key = /qbk_[\w-]+/.exec(await first.must("keys create Leaked --scope read"))?.[0];
  const statuses = async () => [
    (await ask(`${first.url}/api/admin/changes`, { headers: { authorization: `Bearer ${key}` } })).status,
    await statusOf(first, "login", "bob"),
    await statusOf(first, "register", "dora"),
  ];
  const dump = database.dump();
  await first.must("keys end 1");
  await first.must("disable bob");
  await pass(3);
  database.file = dump;
  await pass(3);
  assert.deepEqual(await statuses(), [503, 503, 503]);
  assert.equal(await ann.bet(), "accepted");

  await first.restart();
  assert.deepEqual(await statuses(), [503, 503, 503]);
  await pass(10);
  assert.ok(await isReported(first));
  await first.refuses("check", 1, /user database was reverted/);

  await first.stop();
  await first.must(`restore ${site.store.url} --accounts --key backup.key --overwrite-accounts`);
  await first.start();
  assert.deepEqual(await statuses(), [401, 403, 201]);
  await within(60, "check passes", () => first.must("check"));
});

story(
  "a reverted user database that has lost only a sign-up holds payouts, however much is written to it",
  async () => {
    const site = await Site.open({ machines: 2 });
    const { first, database } = site;
    const dump = database.dump();
    await signIn(first.url, "dora", "register");
    await pass(3);
    database.file = dump;
    for (const name of ["eve", "finn", "gus"]) await signIn(first.url, name, "register");
    await site.makeLeader(site.machines[1]!);
    await pass(5);
    const { http } = await site.admin();
    const payouts = async () => JSON.stringify(valueOf(await http.get("/api/admin/payouts")));
    assert.match(await payouts(), /user database was reverted/);
    await first.must("accept-lost-accounts");
    await within(60, "check passes", () => first.must("check"));
    assert.doesNotMatch(await payouts(), /reverted/);

    // The acceptance does not cover the next rollback.
    const later = database.dump();
    await first.must("disable eve");
    await pass(3);
    database.file = later;
    await within(10, "check fails", () => isReported(first));
  },
);
