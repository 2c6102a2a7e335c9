// The items about the backup, a restore, and the payouts that depend on them.
import assert from "node:assert/strict";
import { STORED_WITHIN_SECONDS } from "../laws.ts";
import { spoil } from "../lives/faults.ts";
import { HOME } from "../runtime/host.ts";
import { burn, newHeir, restore } from "../site/disasters.ts";
import { ACCEPT_LOSS, claimAt, copyOf, requestWithdrawal, imageAll } from "../site/rollbacks.ts";
import type { Machine } from "../site/machine.ts";
import { lostPeriod } from "../site/settle.ts";
import type { Site } from "../site/site.ts";
import { valueOf } from "../site/visits.ts";
import { Store } from "../stand-ins/store.ts";
import { pass } from "../wait.ts";
import { type Case, restartWith } from "./case.ts";

const lostStore: Case = {
  says: /accept-store/,
  async cause(site) {
    await pass(STORED_WITHIN_SECONDS);
    site.store.empty();
    site.startBetting();
    return (command) => site.first.must(command);
  },
};

const fullStore: Case = {
  says: /has free space/,
  async cause({ first, store }) {
    await first.must("keys create Ticker --scope read");
    await pass(STORED_WITHIN_SECONDS);
    const makeRoom = spoil("store", store.volume, "is full");
    await first.run("keys end 1");
    return makeRoom;
  },
};

function oneMachineHas(address: () => string): Case {
  return {
    site: { machines: 3 },
    says: /settings set BACKUP_URL=ADDRESS/,
    async cause({ three: [first, , third], store }) {
      await restartWith(third, { QUORUMBOOK_BACKUP_URL: address() });
      return (command) => first.must(command.replace("ADDRESS", store.url));
    },
  };
}

async function restoreAfterFire(site: Site): Promise<void> {
  await pass(2 * STORED_WITHIN_SECONDS);
  await burn(site);
  await restore(site);
}

export const BACKUP_CASES = {
  "behind-backup": {
    says: new RegExp(ACCEPT_LOSS),
    async cause({ first, ann }) {
      const revert = imageAll([first]);
      await ann.bet();
      await pass(STORED_WITHIN_SECONDS);
      revert();
      return (command) => first.must(command);
    },
  },
  "history-forked": {
    site: { hasDatabase: false },
    says: new RegExp(ACCEPT_LOSS),
    async cause(site) {
      const copy = copyOf(site, site.first);
      await copy.start();
      return (command) => copy.stop().then(() => site.first.must(command));
    },
  },
  "claims-fail": {
    says: /Remove that cause, and retry/,
    async cause(site) {
      const claim = await claimAt(site.first, await requestWithdrawal(site));
      const makeRoom = spoil("store", site.store.volume, "is full");
      for (let tries = 0; tries < 7; tries++) assert.equal(await claim(), "outcome_unknown");
      return async () => {
        makeRoom();
        assert.equal(await claim(), "pay");
      };
    },
  },
  "other-book": {
    site: { hasDatabase: false },
    says: /dismiss this note/,
    async cause({ first }) {
      await pass(STORED_WITHIN_SECONDS);
      await first.stop();
      first.remove("data");
      await first.start();
      return () => first.must("dismiss other-book");
    },
  },
  "earlier-backup-key": {
    says: /settings set BACKUP_URL=ADDRESS/,
    async cause({ first }) {
      await pass(STORED_WITHIN_SECONDS);
      const [key = ""] = /age1\w+/.exec(await first.must("backup-key second.key")) ?? [];
      await restartWith(first, { QUORUMBOOK_BACKUP_KEY: key });
      return (command) => first.must(command.replace("ADDRESS", new Store().url));
    },
  },
  "news-held": {
    says: /Resume notifications/,
    async cause(site) {
      const body = { url: "https://hooks.slack.com/services/T0/B0/secret" };
      valueOf(await (await site.admin()).commands.call("PUT /api/auth/news/chat", { body }));
      await restoreAfterFire(site);
      assert.match(site.first.server?.output ?? "", /notifications stay off/);
      return async () =>
        valueOf(await (await site.admin()).commands.call("POST /api/auth/news/resume", { body: null }));
    },
    site: { hasDatabase: false },
  },
  "store-gone": lostStore,
  "payouts-held": lostStore,
  "backup-fails": fullStore,
  "not-yet-safe": fullStore,
  "another-store": oneMachineHas(() => new Store().url),
  "backup-partial": oneMachineHas(() => ""),
  "backup-unchecked": {
    says: /make sure that the backup storage responds/,
    cause(site) {
      site.startBetting();
      return spoil("store", site.store.volume, "hangs");
    },
  },
  "money-unsaved": {
    says: /backup-key backup.key/,
    cause: ({ first }) => dropBackup(first, ""),
  },
  "no-backup": {
    says: /backup-key backup.key/,
    async cause({ first }) {
      const mend = await dropBackup(first, "QUORUMBOOK_NO_BACKUP=1\n");
      assert.match(
        await first.must("check"),
        /^No problem was found\..*\nBut this book has no continuous backup/m,
      );
      return mend;
    },
  },
  "backup-on-own-disk": {
    says: /settings set BACKUP_URL=ADDRESS/,
    async cause({ first, store }) {
      await first.must(`settings set BACKUP_URL=${HOME}/backup`);
      return (command) => first.must(command.replace("ADDRESS", store.url));
    },
  },
  "lone-machine": {
    site: { machines: 2 },
    says: /join-token.*init --cluster ADDRESS/,
    async cause(site) {
      await restoreAfterFire(site);
      return () => site.grow(3);
    },
  },
  "move-unnoted": {
    says: /accept-store/,
    async cause({ first, store }) {
      await pass(STORED_WITHIN_SECONDS);
      store.empty();
      await first.must(`settings set BACKUP_URL=${new Store().url}`);
      return (command) => first.must(command);
    },
  },
  "hold-lifted": {
    says: /until then/,
    async cause({ first }) {
      await first.must("lift-hold --minutes 1");
      return () => pass(60);
    },
  },
  unreconciled: {
    says: /reconcile FILE/,
    async cause(site) {
      await restoreAfterFire(site);
      site.first.write("statement.csv", site.provider.statement);
      const period = await lostPeriod(site.first);
      return (command) => site.first.must(command.replace("FILE", `statement.csv ${period}`));
    },
  },
  "suspended-by-restore": {
    says: /resume --after-restore/,
    async cause(site) {
      await pass(2 * STORED_WITHIN_SECONDS);
      await burn(site);
      // A shorter outage suspends nothing.
      await pass(60);
      site.machines = [newHeir(site)];
      await site.first.start(`restore ${site.store.url} --key backup.key`);
      return (command) => site.first.must(command);
    },
  },
  "settings-lost": {
    says: /settings set .*/,
    async cause(site) {
      await site.first.must("settings set SITE_NAME=Harbour");
      await restoreAfterFire(site);
      return (command) => site.first.must(command, { input: "Harbour\n" });
    },
  },
  // These two go with their sites, so the operator then looks at the book that lives.
  ended: {
    site: { hasDatabase: false },
    says: /carry-over BACKUP_URL --key FILE/,
    async cause(site) {
      const { first: old, store } = site;
      const heir = newHeir(site);
      await pass(STORED_WITHIN_SECONDS);
      await heir.start(`restore ${store.url} --key backup.key --replace`);
      await pass(2 * STORED_WITHIN_SECONDS);
      return async (command) => {
        site.machines = [heir];
        await heir.must(`${command.replace("BACKUP_URL", store.url).replace("FILE", "backup.key")} --yes`);
        await old.stop();
      };
    },
  },
  trial: {
    site: { hasDatabase: false },
    says: /Delete it/,
    async cause(site) {
      const [living, spare] = [site.first, newHeir(site)];
      await pass(STORED_WITHIN_SECONDS);
      await spare.start(`restore ${site.store.url} --key backup.key --trial`);
      site.machines = [spare];
      return async () => {
        await spare.stop();
        spare.remove("data");
        site.machines = [living];
      };
    },
  },
} satisfies Record<string, Case>;

async function dropBackup(machine: Machine, instead: string) {
  machine.remove("backup.key");
  machine.write(
    "quorumbook.env",
    machine.read("quorumbook.env").replaceAll(/^QUORUMBOOK_(NO_)?BACKUP.*/gm, "") + instead,
  );
  await restartWith(machine);
  return async (command: string): Promise<void> => {
    machine.write("quorumbook.env", machine.read("quorumbook.env") + (await machine.must(command)));
    await restartWith(machine, { QUORUMBOOK_BACKUP_URL: new Store().url });
  };
}
