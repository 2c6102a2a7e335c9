import assert from "node:assert/strict";
import { spoil } from "../lives/faults.ts";
import { verifyStore } from "../site/disasters.ts";
import { expectService, settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { Store } from "../stand-ins/store.ts";
import { mainStory, story } from "../story.ts";
import { pass, within } from "../wait.ts";

function hanging(store = new Store()): Store {
  spoil(store.url, store.volume, "hangs");
  return store;
}

mainStory(
  "a single machine leaves a store that hangs for ever, restarts its node, and still takes bets",
  async () => {
    const site = await Site.open({ machines: 1 });
    const { first } = site;
    site.startBetting();
    await pass(2);
    hanging(site.store);
    await pass(2);
    site.store = new Store();
    const said = await within(45, "the command ends", () =>
      first.must(`settings set BACKUP_URL=${site.store.url}`),
    );
    assert.match(said, /Warning: the note of the move could not be written/);
    for (const days of [8, 9, 10, 11]) await first.must(`settings set BACKUP_DAYS=${days}`);
    await expectService(site, 1);
    assert.equal(first.server!.child.process.threads.hanging, 1);
    await site.audit();
    await verifyStore(site);
    const { server } = first;
    await within(15, "the book stops", () => first.stop());
    assert.equal(server!.code, 0);
  },
);

story(
  "tries of folders that hang hold up neither bets nor the backup, and a restart frees their thread",
  async () => {
    const site = await Site.open({ machines: 1 });
    const { first } = site;
    const [dead, sound] = [hanging(), new Store()];
    site.startBetting();
    for (const { url } of [dead, dead, hanging(), hanging()]) {
      await first.refuses(`settings set BACKUP_URL=${url}`, 1, /nothing was changed/);
      await expectService(site, 1);
    }
    await site.audit();
    await verifyStore(site);
    await first.refuses(
      `settings set BACKUP_URL=${sound.url}`,
      1,
      new RegExp(`${dead.url} hangs.*restart the book`),
    );
    await first.restart();
    await first.must(`settings set BACKUP_URL=${sound.url}`);
    await settle(site);
  },
);

story("a name server that hangs together with two folders leaves the log a thread", async () => {
  const site = await Site.open({ machines: 1 });
  const { first } = site;
  first.isNameServerHanging = true;
  hanging(site.store);
  await first.run(`settings set BACKUP_URL=${hanging().url}`);
  for (const name of ["one", "two", "three"])
    await first.run(
      `settings set BACKUP_URL=s3://bucket/book?endpoint=http://${name}.example AWS_ACCESS_KEY_ID=a AWS_SECRET_ACCESS_KEY=b`,
    );
  await expectService(site, 1);
  assert.equal(first.server!.child.process.threads.hanging, 5);
});

story(
  "a database that answers reads and refuses writes is named, and signed-in customers bet on",
  async () => {
    const site = await Site.open({ machines: 1 });
    site.database.refusesWrites = true;
    assert.equal(await site.ann.bet(), "accepted");
    await site.first.refuses("check", 1, /rejects writes/);
    site.database.refusesWrites = false;
    await settle(site);
  },
);
