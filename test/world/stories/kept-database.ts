import assert from "node:assert/strict";
import { burn, newHeir, restore } from "../site/disasters.ts";
import { assertFeedsHaveKey, expectService, settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { signIn, valueOf } from "../site/visits.ts";
import { Store } from "../stand-ins/store.ts";
import { mainStory, story } from "../story.ts";
import { pass, within } from "../wait.ts";

mainStory(
  "a restore replaces the keys of a surviving database, but not while the old book lives",
  async () => {
    const site = await Site.open({ machines: 2 });
    for (let count = 0; count < 2; count++) await site.first.must("rotate-secrets");
    const early = newHeir(site);
    await early.must(`restore ${site.store.url} --key backup.key --no-start`);
    assert.match(
      (await early.run("start")).output,
      /encrypted with a secret of the old book, and book \w+ is still running/,
    );
    await expectService(site);
    await pass(5);
    await burn(site);
    site.safe.settings = site.safe.settings.replace(/^QUORUMBOOK_KEYS_SECRET=.*/m, "");
    assert.doesNotMatch((await restore(site)).server?.output ?? "", /is older/);
    await expectService(site);
    await site.audit();
  },
);

for (const isAtOnce of [true, false])
  story(
    `a database from an older dump gets the backup's accounts ${isAtOnce ? "at once" : "by the command that restore prints"}`,
    async () => {
      const site = await Site.open({ machines: 2 });
      const dump = site.database.dump();
      await site.first.must("rotate-secrets");
      await signIn(site.first.url, "dora", "register");
      await pass(5);
      await burn(site);
      site.database.file = dump;
      const heir = await restore(site, ...(isAtOnce ? ["--overwrite-accounts"] : []));
      const output = heir.server?.output ?? "";
      assert.match(output, /the database is older .* lacks 1 of their users/);
      if (!isAtOnce) {
        assert.match(output, /new signing keys replace/);
        await heir.stop();
        await heir.must(/quorumbook (restore .*)/.exec(output)?.[1]?.replaceAll('"', "") ?? "");
        await heir.start();
      }
      await signIn(heir.url, "dora");
      await settle(site);
    },
  );

const STILL_USED = /a machine of that book still uses the database/;
const withoutBackup = ({ safe }: Site): string => safe.settings.replace(/^QUORUMBOOK_BACKUP_URL=.*/m, "");

story("a backup file takes over a rotated database, once no old machine uses it", async () => {
  const site = await Site.open({ machines: 2 });
  const file = `${new Store().url}/book.backup`;
  for (const words of ["settings unset BACKUP_URL", "rotate-secrets", `backup ${file}`])
    await site.first.must(words);
  const heir = newHeir(site, withoutBackup(site));
  heir.configure({ QUORUMBOOK_KEYS_SECRET: "a secret that the old cluster has never had" });
  assert.equal(await heir.tryStart(`restore ${file} --key backup.key --without-settings`), false);
  assert.match(heir.server?.output ?? "", STILL_USED);
  await expectService(site);
  await burn(site);
  await heir.start();
  await signIn(heir.url, "ann");

  // The restore was a mistake, so the old book takes its database back.
  await heir.stop();
  for (const machine of site.machines) machine.boot();
  await site.first.must("rotate-keys --now");
  await expectService(site);
});

story(
  "a stale mirror leaves the rotated database of a living book alone, and --replace takes it over",
  async () => {
    const site = await Site.open({ machines: 2, hasFeed: true });
    await site.first.must("rotate-secrets");
    site.startBetting();
    await pass(10);
    const mirror = site.store.mirror();
    for (const settings of [withoutBackup(site), site.safe.settings.replace(site.store.url, mirror.url)]) {
      const heir = newHeir(site, settings);
      assert.equal(await heir.tryStart(`restore ${mirror.url} --key backup.key --without-settings`), false);
      assert.match(heir.server?.output ?? "", STILL_USED);
      assert.equal(heir.server?.code, 78);
    }
    await pass(5);
    await assertFeedsHaveKey(site);
    await site.audit();
    await restore(site, "--replace");
    await settle(site);
  },
);

for (const machines of [1, 2])
  story(
    `a stale mirror starts no second book next to ${machines === 1 ? "a single machine" : "a cluster"} that never rotated`,
    async () => {
      const site = await Site.open({ machines });
      site.startBetting();
      await pass(10);
      const mirror = site.store.mirror();
      site.store.volume.state = "hangs";
      const heir = newHeir(site, site.safe.settings.replace(site.store.url, mirror.url));
      await heir.refuses(`restore ${mirror.url} --key backup.key --without-settings`, 78, STILL_USED);
      await site.audit();
      await burn(site);
      await heir.start();
      await signIn(heir.url, "ann");
    },
  );

story("a machine that has outlived a cluster that never rotated does not hold up the restore", async () => {
  const site = await Site.open({ machines: 2 });
  await pass(5);
  site.first.cutPower();
  await restore(site);
  await expectService(site);
});

story(
  "a machine without a majority does not hold up the restore of a mirror, whose mark it never reads",
  async () => {
    const site = await Site.open({ machines: 2 });
    await pass(5);
    const mirror = site.store.mirror();
    site.first.cutPower();
    const heir = newHeir(site, site.safe.settings.replace(site.store.url, mirror.url));
    await heir.start(`restore ${mirror.url} --key backup.key --without-settings`);
    await signIn(heir.url, "ann");
  },
);

story("an emptied database takes no sign-up, and so stays fit for the restore of the accounts", async () => {
  const site = await Site.open({ machines: 2 });
  const { first, store } = site;
  await pass(5);
  site.database.empty();
  // This restarts one auth-server, which creates the tables. The other one has never stopped.
  await first.run("settings set SITE_NAME=Harbour");
  await assert.rejects(signIn(first.url, "dora", "register"));
  await first.must(`restore ${store.url} --accounts --key backup.key`);
  await settle(site);
  await within(10, "Dora signs up", () => signIn(first.url, "dora", "register"));
});

story(
  "a database that was empty during an election leaves no stranger in the book when it returns",
  async () => {
    const site = await Site.open({ machines: 2, hasFeed: true });
    const { database, first, machines } = site;
    await first.says(/feeds: openfootball/);
    const [{ file }, { commands }] = [database, await signIn(first.url)];
    database.empty();
    valueOf(await commands.transferLeadership(machines[1]!.nodeId));
    await pass(12);
    database.file = file;
    await within(30, "the check passes", () => first.must("check"));
    await settle(site);
  },
);
