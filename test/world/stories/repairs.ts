import assert from "node:assert/strict";
import type { Item } from "@quorumbook/server-kit";
import { cut } from "../site/partition.ts";
import { Site } from "../site/site.ts";
import { ask } from "../site/visits.ts";
import { mainStory, story } from "../story.ts";
import { pass, within } from "../wait.ts";

const NO_LOGIN = { env: { QUORUMBOOK_USER: "", QUORUMBOOK_PASSWORD: "" } };
const DESTRUCTIVE = /restore|empty (?:folder|disk)|join again|damaged/i;

mainStory(
  "without the database and without a login, the book's user checks and mends the cluster",
  async () => {
    const site = await Site.open();
    const [first, second, third] = site.three;
    cut(site.machines, [site.database]);
    third.kill();
    await pass(5);
    // A login that cannot work is no obstacle either.
    for (const options of [NO_LOGIN, {}]) {
      const found = await first.refuses("check", 1, /PROBLEM, accounts/, options);
      assert.match(found, new RegExp(`PROBLEM, members: ${third.nodeId}`));
      assert.match(await first.must("set-aside", options), /No entry waits/);
    }
    const repairs = [
      "status",
      "snapshot",
      "raise-version",
      `leader transfer ${second.nodeId}`,
      `members remove ${third.nodeId}`,
    ];
    for (const words of repairs) await first.must(words, NO_LOGIN);
    const use = new RegExp(`Z info +node1: audit: the machine's key was used for DELETE \\S+${third.nodeId}`);
    assert.match(await first.must("logs node1 --lines 1000"), use);
    assert.equal(
      (await first.must("logs auth --level error")).match(/route="\/(?:readyz|internal)/g)?.length,
      1,
    );

    for (const words of ["lift-hold", "backup copy", "set-aside --url http://127.0.0.1:8080"])
      await first.refuses(words, 1, /not signed in/, NO_LOGIN);
    await first.refuses("set-aside", 1, /not signed in/, {
      env: { ...NO_LOGIN.env, QUORUMBOOK_URL: second.url },
    });
    const { key } = JSON.parse(first.read("data/node1/brake.json")) as { key: string };
    assert.doesNotMatch(await first.must(`leader transfer ${first.nodeId}`), /no continuous backup/);
    const headers = { authorization: `Bearer ${key}` };
    assert.equal((await ask(`${first.url}/api/cluster/halt`, { headers })).status, 401);
  },
);

story("check lists a machine's own silent node, although its entry point reaches the others", async () => {
  const { first } = await Site.open();
  first.remove("data/node1/brake.json");
  await first.refuses("check --json", 1, /"No node answers on this machine\."/, NO_LOGIN);
  assert.match(await first.must("check"), /All is well/);
});

story("a machine that waits for the others shows its progress, and gets no advice", async () => {
  const site = await Site.open();
  const [first, second] = site.three;
  for (const machine of site.machines) machine.kill();
  const server = first.boot();
  await pass(40);
  assert.match(
    server.output,
    /not ready yet after 10 s: node1 has applied \d+ of \d+ entries, and waits for a leader \(no answer from/,
  );
  assert.doesNotMatch(server.output, DESTRUCTIVE);
  assert.doesNotMatch(server.output, /removed/);
  assert.doesNotMatch(await first.must("logs --lines 10000"), /failed, or was slow/);
  await first.refuses("check", 1, /PROBLEM, members/, NO_LOGIN);
  await second.start();
  await first.says(/Quorumbook is ready/);
});

for (const state of ["runs", "is down"])
  story(`a machine that is removed while it ${state} is told so once`, async () => {
    const site = await Site.open();
    const [first, , third] = site.three;
    if (state === "is down") await third.stop();
    site.machines = site.others(third);
    await first.must(`members remove ${third.nodeId}`);
    await pass(10);
    const server = third.server ?? third.boot();
    await pass(65);
    assert.equal(server.output.match(/may have been removed/g)?.length, 1);
    assert.doesNotMatch(server.output, DESTRUCTIVE);
    for (const machine of [first, third]) {
      const warnings = await machine.must("logs --level warn");
      assert.ok(warnings.split("\n").length < 12, warnings);
    }
  });

story("only damage gets the advice to restore, and a container with it waits for a person", async () => {
  const site = await Site.open({ machines: 1 });
  const { first } = site;
  await site.grow(1);
  await first.stop();
  const wrong = { QUORUMBOOK_FUND: "plenty" };
  assert.doesNotMatch(await first.refuses("start", 78, /QUORUMBOOK_FUND/, { env: wrong }), DESTRUCTIVE);

  const waitsWith = async (code: number, reason: RegExp, env: NodeJS.ProcessEnv) => {
    const container = { ...env, QUORUMBOOK_ADDRESS: first.address };
    // The deployment of an earlier release relies on the exit.
    await first.refuses("start", code, reason, { env: container });
    const server = first.boot("start", { env: { ...container, QUORUMBOOK_KEEP_CONTAINER: "1" } });
    await first.says(/so that you can enter it/);
    await pass(60);
    assert.ok(first.isRunning);
    assert.match(server.output, reason);
    await first.stop();
    assert.equal(server.code, code);
  };
  await waitsWith(78, /QUORUMBOOK_FUND/, wrong);
  first.remove("data/node1");
  await waitsWith(65, /Restore a backup/, {});
});

story("an idle cluster logs nothing, and has an empty list", async () => {
  const site = await Site.open();
  await within(60, "all is well", () => site.first.must("check", NO_LOGIN));
  const listed = async (): Promise<Item[]> => {
    const { items } = JSON.parse(await site.first.must("check --json", { isQuiet: true })) as {
      items: Item[];
    };
    return items.filter(({ isDismissed }) => isDismissed !== true);
  };
  // Only advice can be dismissed, such as the steps of setting up that this site leaves out.
  await site.first.must(`dismiss ${(await listed()).map(({ kind }) => kind).join(" ")}`);
  const logs = () =>
    Promise.all(site.machines.map((machine) => machine.must("logs --lines 10000", { isQuiet: true })));
  await pass(10);
  const before = await logs();
  await pass(70);
  assert.deepEqual(await logs(), before);
  for (const machine of site.machines) assert.equal(await machine.must("logs --level warn"), "");
  assert.deepEqual(await listed(), []);
});
