import assert from "node:assert/strict";
import { STORED_WITHIN_SECONDS } from "../laws.ts";
import { listAt } from "../list/case.ts";
import { world } from "../runtime/world.ts";
import { recoverCommand } from "../site/disasters.ts";
import { FeedConsumer } from "../site/feed-consumer.ts";
import { outvoteThirdMachine } from "../site/outvoted.ts";
import { cut } from "../site/partition.ts";
import { ACCEPT_LOSS, expectAlarm, imageAll } from "../site/rollbacks.ts";
import { settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { ask, signIn, valueOf } from "../site/visits.ts";
import { mainStory, story } from "../story.ts";
import { pass, within } from "../wait.ts";

async function payoutsAt(site: Site): Promise<string> {
  return JSON.stringify(valueOf(await (await site.admin()).http.get("/api/admin/payouts")));
}

mainStory(
  "a node that two reverted machines outvote keeps its bets, and the book is recovered from it",
  async () => {
    const site = await Site.open();
    const consumer = await FeedConsumer.start(site);
    const third = await outvoteThirdMachine(site, true);
    await pass(5);
    await third.restart();
    for (const machine of [site.first, third])
      await within(20, "check names the node", async () => {
        const faults = (await listAt(machine)).filter(({ level }) => level === "fault");
        assert.deepEqual(
          faults.map(({ kind }) => kind),
          ["node-fenced"],
        );
        assert.doesNotMatch(faults[0]!.remedy, /replace/);
      });
    assert.match(await third.askOwn(8091, "/api/games"), /entries that its leader lacks/);
    assert.match(await payoutsAt(site), /Payouts wait/);

    for (const machine of site.machines) await machine.stop();
    await third.must(recoverCommand(third));
    await third.start();
    site.machines = [third];
    await site.ann.comeBack();
    await site.ann.audit();
    await consumer.audit();
  },
);

story("payouts wait for a fenced node that is stopped or removed, until the loss is accepted", async () => {
  const site = await Site.open();
  const third = await outvoteThirdMachine(site);
  const { first } = site;
  const { nodeId } = third;
  await expectAlarm(first, "node-fenced");
  await third.stop();
  site.machines = site.others(third);
  await Promise.all(site.machines.map((machine) => machine.stop()));
  await Promise.all(site.machines.map((machine) => machine.start()));
  assert.match(await payoutsAt(site), /entries that this book lacks/);
  assert.doesNotMatch(await first.refuses("check", 1, /Keep the folder of/), /--replace/);
  await first.must(`members remove ${nodeId}`);
  await expectAlarm(first, "node-fenced");
  assert.match(await payoutsAt(site), /entries that this book lacks/);
  await first.must(ACCEPT_LOSS);
  await within(20, "the hold of a restore takes over", async () => {
    const kinds = (await listAt(first)).map(({ kind }) => kind);
    return kinds.includes("unreconciled") && !kinds.includes("node-fenced");
  });
});

story("a fenced node rejoins without an alarm when the others get their disks back", async () => {
  const site = await Site.open();
  const [first, second, third] = site.three;
  const revert = imageAll([first, second]);
  await site.ann.bet();
  await pass(STORED_WITHIN_SECONDS);
  third.kill();
  const undo = imageAll([first, second]);
  revert();
  await expectAlarm(first, "behind-backup");
  third.boot();
  await expectAlarm(first, "node-fenced");
  undo();
  await settle(site);
  assert.doesNotMatch(await payoutsAt(site), /Payouts wait/);
  await site.audit();
});

story(
  "the change feed's consumer notices that a book without a backup was reverted, and has grown since",
  async () => {
    const site = await Site.open({ machines: 1, settings: { QUORUMBOOK_BACKUP_URL: "" } });
    const { first, ann, customers } = site;
    const consumer = await FeedConsumer.start(site);
    world.observer = undefined;
    const revert = imageAll([first]);
    for (let bets = 0; bets < 2; bets++) await ann.bet();
    await pass(1);
    await consumer.audit();
    consumer.isPaused = true;
    revert();
    const bob = await within(30, "Bob signs in", () => signIn(first.url, "bob"));
    for (let bets = 0; bets < 6; bets++) await customers[1]!.bet(bob);
    await consumer.audit();
    assert.equal(consumer.dropped, 2);
  },
);

story("the change feed's consumer gets the uncommitted entries that recover keeps", async () => {
  const site = await Site.open();
  const [first, ...others] = site.three;
  const consumer = await FeedConsumer.start(site);
  world.observer = undefined;
  const token = await site.ann.client.session.token();
  cut([first], others);
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const body = JSON.stringify({ gameId: 1, outcome: "opt1", stake: 123, odds: 1.1, accept: "any" });
  await Promise.all(
    [1, 2, 3, 4].map((key) =>
      ask(`${first.url}/api/bets`, {
        method: "POST",
        body,
        headers: { ...headers, "idempotency-key": `uncommitted-bet-${key}` },
      }),
    ),
  );
  first.kill();
  site.machines = others;
  for (let bets = 0; bets < 6; bets++) await site.customers[1]!.bet();
  await consumer.audit();
  for (const machine of others) machine.cutPower();
  await first.must(`${recoverCommand(first)} --ignore-signs-of-life --discard-missing-entries`);
  await first.start();
  site.machines = [first];
  await consumer.audit();
  assert.equal(consumer.dropped, 6);
  assert.match((await ask(`${first.url}/api/balance`, { headers })).text, /"openStake":492/);
});
