import assert from "node:assert/strict";
import { STORED_WITHIN_SECONDS } from "../laws.ts";
import { expectFeedsStopped, FEEDS_START_SECONDS, stopAndRevoke } from "../site/closed.ts";
import { burn, newHeir, restoreStopped } from "../site/disasters.ts";
import { Site } from "../site/site.ts";
import { story } from "../story.ts";
import { pass } from "../wait.ts";

story("stays stopped: the stop and a revoked feed outlast an election, a fire and a restore", async () => {
  const site = await Site.open({ hasFeed: true });
  await pass(FEEDS_START_SECONDS);
  await stopAndRevoke(site);
  await site.makeLeader(site.others(await site.leader())[0]!);
  await expectFeedsStopped(site.first);
  await burn(site);
  site.database.empty();
  await restoreStopped(site);
  assert.equal(await site.ann.bet(), "accepted");
});

story("stays stopped: a restore to a time before the stop keeps it", async () => {
  const site = await Site.open({ machines: 1, hasDatabase: false });
  await site.ann.bet();
  const before = Math.max(...site.customers.map(({ newestIndex }) => newestIndex));
  await pass(70);
  await stopAndRevoke(site);
  await burn(site, 0);
  const heir = await restoreStopped(site, `--index ${before}`);
  assert.match(heir.server!.output, /emergency stop of .* still stands[^]*after the backup's end is lost/);
  assert.equal(await site.ann.bet(), "accepted");
});

story("stays stopped: a restore opens no book that needed an invitation", async () => {
  const site = await Site.open({ machines: 1, hasDatabase: false });
  await site.first.stop();
  site.first.write("quorumbook.env", `${site.first.read("quorumbook.env")}QUORUMBOOK_REGISTRATION=invited\n`);
  await site.first.start();
  await pass(2 * STORED_WITHIN_SECONDS);
  await burn(site);
  const [heir, restore] = [newHeir(site, ""), `restore ${site.store.url} --key backup.key --no-start`];
  await heir.refuses(restore, 1, /add --without-settings/);
  await heir.refuses(`${restore} --without-settings`, 1, /Add the line QUORUMBOOK_REGISTRATION=invited/);
  heir.write("quorumbook.env", "QUORUMBOOK_REGISTRATION=invited\n");
  await heir.must(`${restore} --without-settings`);
});

story("stays stopped: each owner ends only its own stop, through an election and a restore", async () => {
  const site = await Site.open();
  await site.first.must("game suspend 1 --reason Incident");
  await stopAndRevoke(site);
  await site.makeLeader(site.others(await site.leader())[0]!);
  await pass(STORED_WITHIN_SECONDS);
  await burn(site);
  site.database.empty();
  // This ends the emergency stop, whose reason has the same words.
  const heir = await restoreStopped(site);
  await heir.must("resume --after-restore");
  assert.notEqual(await site.ann.bet(), "accepted");
  await heir.must("game resume 1");
  assert.equal(await site.ann.bet(), "accepted");
});
