import assert from "node:assert/strict";
import { listAt } from "../list/case.ts";
import { world } from "../runtime/world.ts";
import { recoverCommand } from "../site/disasters.ts";
import { FeedConsumer } from "../site/feed-consumer.ts";
import { outvoteThirdMachine } from "../site/outvoted.ts";
import { cut } from "../site/partition.ts";
import { imageAll } from "../site/rollbacks.ts";
import { Site } from "../site/site.ts";
import { ask, signIn, valueOf } from "../site/visits.ts";
import { mainStory, story } from "../story.ts";
import { pass, within } from "../wait.ts";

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
    assert.match(
      JSON.stringify(valueOf(await (await site.admin()).http.get("/api/admin/payouts"))),
      /Payouts wait/,
    );

    for (const machine of site.machines) await machine.stop();
    await third.must(recoverCommand(third));
    await third.start();
    site.machines = [third];
    await site.ann.comeBack();
    await site.ann.audit();
    await consumer.audit();
  },
);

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
