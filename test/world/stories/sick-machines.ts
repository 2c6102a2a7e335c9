import assert from "node:assert/strict";
import { world } from "../runtime/world.ts";
import { recover } from "../site/disasters.ts";
import type { Machine } from "../site/machine.ts";
import { cut } from "../site/partition.ts";
import { expectService, settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { ask, signIn } from "../site/visits.ts";
import { mainStory, story } from "../story.ts";
import { pass, within } from "../wait.ts";

const SERVED_WITHIN_SECONDS = 5;

/** A login that has reached the accounts just as they lose the database hangs. The customer then presses again. */
async function expectServiceDespite(site: Site, machine: Machine, begin: () => unknown): Promise<void> {
  const client = await signIn(machine.url, "ann");
  await begin();
  await Promise.all([
    within(SERVED_WITHIN_SECONDS, "Ann bets", async () => (await site.ann.bet(client)) === "accepted"),
    within(SERVED_WITHIN_SECONDS, "Bob logs in", () =>
      Promise.race([signIn(machine.url, "bob"), pass(2).then(() => false)]),
    ),
  ]);
}

mainStory("a machine without its database or its node serves its customers within five seconds", async () => {
  const site = await Site.open();
  const [, second, third] = site.three;
  await pass(2);
  await expectServiceDespite(site, second, () => cut([second], [site.database]));
  await expectServiceDespite(site, third, () => third.must(`cluster kill ${third.nodeId}`));
  await site.audit();
});

story("a machine without its way to the leader serves its customers within five seconds", async () => {
  const site = await Site.open();
  const [leader, second] = site.three;
  await pass(2);
  await expectServiceDespite(site, second, () => cut([second], [leader]));
  cut([second], site.others(second));
  await within(
    SERVED_WITHIN_SECONDS,
    "its probe fails",
    async () => (await ask(`${second.url}/api/ready`)).status === 503,
  );
});

story(
  "the way to a spare node is mended before a bet needs it, whenever the link to the leader breaks",
  async () => {
    const site = await Site.open();
    const [, second] = site.three;
    const client = await signIn(second.url, "ann");
    for (let round = 0; round < 8; round++) {
      // The spare is the machine that was not cut off last time, and now it leads.
      const leader = site.others(second)[round % 2]!;
      await site.makeLeader(leader);
      await pass(5 + 0.4 * round);
      const mend = cut([second], [leader]);
      await within(
        SERVED_WITHIN_SECONDS,
        "Ann bets",
        async () => (await site.ann.bet(client)) === "accepted",
      );
      mend();
    }
  },
);

mainStory(
  "the leader loses its power, the others take over customers, feed and backup, and it is replaced",
  async () => {
    const site = await Site.open({ hasFeed: true });
    const [leader, second] = site.three;
    site.startBetting();
    await within(10, "the leader runs the feed", () => site.feed.askers.includes(leader.address));
    leader.cutPower();
    const [team, cutAt] = [site.feed.addMatch(), world.now];
    await expectService(site, SERVED_WITHIN_SECONDS, site.others(leader));
    await within(60, "the new match is offered", async () =>
      (await ask(`${second.url}/api/fixtures`)).text.includes(team),
    );
    await within(20, "the backup goes on", async () => {
      const { backup } =
        (await (await site.leader()).view())?.nodes.find(({ role }) => role === "leader") ?? {};
      return (
        backup?.failing === false && Math.max(backup.ageMs.book, backup.ageMs.accounts) < world.now - cutAt
      );
    });
    await site.addMachine(leader);
    await settle(site);
    await site.audit();
  },
);

story("a survivor that lags behind is recovered, and grows into a cluster again", async () => {
  const site = await Site.open();
  const [, , survivor] = site.three;
  site.startBetting();
  await pass(3);
  cut([survivor], site.others(survivor));
  await site.visit(site.first);
  await recover(site, survivor);
  await settle(site);
  while (site.machines.length < 3) await site.addMachine();
  await expectService(site);
  await site.audit();
});

story("a machine that joins a recovered book does not hold the payouts for a minute of its own", async () => {
  const site = await Site.open({ machines: 2 });
  await recover(site, site.first);
  await settle(site);
  const newcomer = await site.addMachine();
  await pass(3);
  assert.deepEqual(
    (await newcomer.view())?.nodes.map(({ storeHold }) => storeHold),
    [undefined, undefined],
  );
});

story("auth-server says within two seconds that a database which hangs is not ready", async () => {
  const { first, database } = await Site.open({ machines: 1 });
  cut([first], [database]);
  assert.match(await first.askOwn(8081, "/readyz"), /"status":503/);
});

story("a start on a full disk waits for room", async () => {
  const site = await Site.open({ machines: 1, hasDatabase: false });
  const { first } = site;
  await first.stop();
  first.disk.state = "is full";
  first.boot();
  await first.says(/is full\. Free some space/, 5);
  first.disk.state = "works";
  await expectService(site, SERVED_WITHIN_SECONDS);
});

story(
  "check helps a machine whose accounts have met an empty database, once the right one is back",
  async () => {
    const site = await Site.open();
    const { database, three } = site;
    const { file } = database;
    database.empty();
    // This command fails, but only after it has created the tables.
    await site.first.run("create-key Bot --scope feed --admin nobody");
    await three[2].says(/auth has stopped/, 10);
    database.file = file;
    await settle(site);
  },
);
