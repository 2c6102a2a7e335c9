// Reverted and copied disks, and the guard on claims.
import assert from "node:assert/strict";
import { STORED_WITHIN_SECONDS } from "../laws.ts";
import { listAt } from "../list/case.ts";
import { spoil } from "../lives/faults.ts";
import { world } from "../runtime/world.ts";
import { burn, newHeir, recoverCommand, restore, verifyStore } from "../site/disasters.ts";
import type { Machine } from "../site/machine.ts";
import {
  ACCEPT_LOSS,
  acceptLoss,
  claimAt,
  copyOf,
  expectAlarm,
  imageAll,
  requestWithdrawal,
} from "../site/rollbacks.ts";
import { settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { ask, signIn, valueOf } from "../site/visits.ts";
import { mainStory, story } from "../story.ts";
import { pass, within } from "../wait.ts";

async function betAndStore({ ann }: Site, count = 1): Promise<void> {
  for (let left = count; left > 0; left--) assert.equal(await ann.bet(), "accepted");
  await pass(STORED_WITHIN_SECONDS);
}

/** Waits for the nodes' next report to the auth server. */
async function expectNoSignUp({ url }: Machine): Promise<void> {
  await pass(3);
  const body = JSON.stringify({ username: "latecomer", password: "a long enough password" });
  const init = { method: "POST", headers: { "content-type": "application/json" }, body };
  const { status, text } = await ask(`${url}/api/auth/register`, init);
  assert.equal(status, 503);
  assert.match(text, /behind its backup/);
}

async function expectWhole(site: Site): Promise<void> {
  await settle(site);
  await site.audit();
  await verifyStore(site);
}

mainStory(
  "rollback: the only machine serves nobody, also without its storage, and a restore loses nothing",
  async () => {
    world.limits = { leaseMs: 15_000 };
    const site = await Site.open({ machines: 1, hasDatabase: false });
    const { first, store } = site;
    await site.ann.withdraw();
    const revert = imageAll([first]);
    await site.startCashier();
    await within(20, "the withdrawal is paid", () => site.provider.payouts.length === 1);
    await betAndStore(site, 3);
    await burn(site);
    revert();
    await first.says(/behind its backup.* lacks \d+ log entries, written from 2027/);
    assert.match((await expectAlarm(first, "behind-backup")).remedy, /quorumbook recover/);
    await expectNoSignUp(first);
    const mend = spoil("store", store.volume, "fails");
    await first.restart();
    assert.equal((await ask(`${first.url}/api/games`)).status, 503);
    await expectNoSignUp(first);
    mend();
    await site.ann.tryBetAt(first);
    await first.stop();
    await restore(site);
    await expectWhole(site);
  },
);

story(
  "rollback: one machine of three heals, and all three continue under a new id once the loss is accepted",
  async () => {
    world.limits = { leaseMs: 15_000 };
    const site = await Site.open();
    const [first, second, third] = site.three;
    await first.refuses(ACCEPT_LOSS, 1, /not known to lack/);
    const [revertOne, revertAll, imagedAt] = [imageAll([third]), imageAll(site.three), world.now];
    await betAndStore(site);
    revertOne();
    await expectWhole(site);
    const { bookId } = site.ann.client.http.history;
    revertAll();
    for (const machine of site.three) await expectAlarm(machine, "behind-backup");
    for (const machine of site.three) await expectNoSignUp(machine);
    await acceptLoss(site, second, imagedAt);
    assert.notEqual(site.ann.client.http.history.bookId, bookId);
    assert.ok((await listAt(first)).some(({ kind }) => kind === "unreconciled"));
    await Promise.all(site.three.map((machine) => machine.restart()));
    await expectWhole(site);
    assert.match(
      await site.desk.must(`verify ${site.store.url} --key backup.key --book ${bookId}`),
      /^sound/m,
    );
  },
);

story(
  "rollback: two machines of three take no bet, and the alarm ends when their disks are back",
  async () => {
    const site = await Site.open();
    const [first, second, third] = site.three;
    const revert = imageAll([first, second]);
    await betAndStore(site, 3);
    third.cutPower();
    const undo = imageAll([first, second]);
    revert();
    for (const machine of [first, second]) await expectAlarm(machine, "behind-backup");
    for (const machine of [first, second]) await site.ann.tryBetAt(machine);
    undo();
    third.boot();
    await expectWhole(site);
  },
);

story(
  "rollback: without its storage a reverted machine takes bets, pays nothing, and finds the fork later",
  async () => {
    const site = await Site.open({ machines: 1 });
    const id = await requestWithdrawal(site);
    const revert = imageAll([site.first]);
    assert.equal(await (await claimAt(site.first, id))(), "pay");
    const mend = spoil("store", site.store.volume, "hangs");
    revert();
    await site.first.says(/is ready:/, 10);
    await betAndStore(site, 20);
    const claim = await claimAt(site.first, id);
    assert.equal(await claim(), "payouts_held");
    mend();
    await expectAlarm(site.first, "history-forked");
    assert.equal(await claim(), "payouts_held");
  },
);

mainStory(
  "rollback: a running copy stops no bet, only one site pays, and both histories can be restored",
  async () => {
    const site = await Site.open({ machines: 1, hasDatabase: false });
    const { first, desk } = site;
    const source = `${site.store.url} --key backup.key`;
    const id = await requestWithdrawal(site);
    await pass(STORED_WITHIN_SECONDS);
    const copy = copyOf(site, first);
    await copy.start();
    await signIn(copy.url, "tester", "register");
    await within(
      5,
      "the copy, which cannot know yet, pays",
      async () => (await (await claimAt(copy, id))()) === "pay",
    );
    await first.must("lift-hold");
    assert.equal(await (await claimAt(first, id))(), "payouts_held");
    await first.restart();
    await betAndStore(site, 2);
    await expectAlarm(first, "history-forked");
    await first.refuses("lift-hold", 1, /has forked/);
    await first.refuses(ACCEPT_LOSS, 1, /Another site is running/);
    await copy.stop();

    const listed = await desk.refuses(`restore ${source} --trial --no-start`, 1, /Choose one with --history/);
    const restored = [];
    for (const [history] of listed.matchAll(/^[0-9a-f]{16}/gm)) {
      const heir = newHeir(site);
      await heir.start(`restore ${source} --trial --history ${history}`);
      const { items } = valueOf(await (await signIn(heir.url, "ann")).commands.bets({}));
      restored.push(
        `${items.length} bets, ${await signIn(heir.url, "tester").then(
          () => "a",
          () => "no",
        )} tester`,
      );
      await heir.stop();
    }
    assert.deepEqual(restored.toSorted(), ["0 bets, a tester", "2 bets, no tester"]);
  },
);

story("rollback: an idle book that has not noticed a copy yet still takes bets after a restart", async () => {
  const site = await Site.open({ machines: 1, hasDatabase: false });
  await pass(10);
  const copy = copyOf(site, site.first);
  await copy.start();
  await pass(STORED_WITHIN_SECONDS);
  await copy.stop();
  await site.first.restart();
  await expectAlarm(site.first, "history-forked");
  await betAndStore(site);
});

story(
  "rollback: after a copy ran while production was stopped, giving up its entries loses no bet",
  async () => {
    world.limits = { leaseMs: 15_000 };
    const site = await Site.open({ machines: 1, hasDatabase: false });
    const { first } = site;
    await betAndStore(site);
    await first.stop();
    const copy = copyOf(site, first);
    await copy.start();
    await pass(STORED_WITHIN_SECONDS);
    await copy.stop();
    first.boot();
    assert.match((await expectAlarm(first, "behind-backup")).remedy, /a copy ran/);
    await first.refuses("accept-store", 1, /behind its backup/);
    assert.doesNotMatch(first.server!.output, /is ready:/);
    await acceptLoss(site, first);
    await first.says(/Quorumbook is ready:/);
    await expectWhole(site);
  },
);

story(
  "rollback: a claim waits for the backup, its retry too, and a report of sent money does not",
  async () => {
    const site = await Site.open({ machines: 1 });
    const claimNew = async (body?: object) => await claimAt(site.first, await requestWithdrawal(site), body);
    const [claim, lifted, report] = [
      await claimNew(),
      await claimNew(),
      await claimNew({ providerReference: "tx_9" }),
    ];
    await pass(STORED_WITHIN_SECONDS);
    const mend = spoil("store", site.store.volume, "is full");
    assert.deepEqual(
      [await claim(), await claim(), await report()],
      ["outcome_unknown", "outcome_unknown", "pay"],
    );
    mend();
    assert.equal(await claim(), "pay");
    spoil("store", site.store.volume, "hangs");
    assert.equal(await lifted(), "outcome_unknown");
    await site.first.must("lift-hold");
    assert.equal(await lifted(), "pay");
  },
);

story("rollback: recover refuses to drop what the backup has, and its advice keeps every bet", async () => {
  const site = await Site.open();
  const [first, second, third] = site.three;
  await betAndStore(site);
  await third.stop();
  site.machines = [first, second];
  await betAndStore(site, 10);
  await burn(site);
  const advice = /has 1\d log entries, written from 2027.* to 2027[^]*quorumbook restore "\/mnt/;
  await third.refuses(`${recoverCommand(third)} --ignore-signs-of-life`, 1, advice);
  await restore(site);
  await site.audit();
});

story("rollback: reverted backup storage is filled again, without an alarm", async () => {
  const site = await Site.open({ machines: 1 });
  await betAndStore(site);
  const { volume } = site.store.mirror();
  await site.first.restart();
  await betAndStore(site);
  site.store.volume = volume;
  site.store.putBack();
  await betAndStore(site);
  await expectWhole(site);
});
