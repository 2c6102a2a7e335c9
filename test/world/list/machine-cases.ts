// The items about machines, their clocks, their settings and their accounts.
import { createServer } from "node:net";
import { DatabaseSync } from "node:sqlite";
import { spoil } from "../lives/faults.ts";
import { really } from "../runtime/world.ts";
import { cut } from "../site/partition.ts";
import { changeDatabaseLogin } from "../site/settle.ts";
import { throwOn } from "../site/throw-on.ts";
import { ask, valueOf } from "../site/visits.ts";
import { startMailServer } from "../stand-ins/mail-server.ts";
import { pass } from "../wait.ts";
import { type Case, restartWith } from "./case.ts";

const [TWO, THREE] = [{ machines: 2 }, { machines: 3 }];

const stopped: Case = {
  says: /run quorumbook start/,
  async cause({ first }) {
    await first.stop();
    return () => first.start();
  },
};

const noMajority: Case = {
  site: TWO,
  says: /Go to its machine, and start it/,
  cause({ three: [, second] }) {
    second.kill();
    return () => second.start();
  },
};

const fullDisk: Case = {
  says: /Free some space/,
  cause: ({ first }) => spoil(first.name, first.disk, "is full"),
};

/** A database that hangs must not be taken for a dead auth-server. */
const hangingDatabase: Case = {
  says: /can be reached/,
  cause: ({ first, database }) => cut([first], [database]),
};

const halted: Case = {
  site: THREE,
  says: /Install (?:the )?release/,
  cause(site) {
    const install = throwOn(site, [site.first]);
    return async () => {
      install();
      await restartWith(site.first);
    };
  },
};

export const MACHINE_CASES = {
  "no-answer": stopped,
  "nothing-checked": stopped,
  "node-silent": noMajority,
  "no-leader": noMajority,
  "write-refused": noMajority,
  "machine-unchecked": noMajority,
  "two-voters": { site: TWO, says: /join-token/, cause: (site) => () => site.addMachine() },
  "no-pulses": {
    site: THREE,
    says: /Let UDP from the other machines through/,
    cause({ first }) {
      first.dropsUdp = true;
      return () => (first.dropsUdp = false);
    },
  },
  "disk-full": fullDisk,
  "disk-fails": fullDisk,
  "disk-slow": {
    says: /what else uses this disk/,
    async cause({ first, ann }) {
      const { slowness } = first.disk;
      first.disk.slowness = 20_000;
      await ann.bet();
      return async () => {
        first.disk.slowness = slowness;
        await pass(30);
        await ann.bet();
      };
    },
  },
  "no-database": hangingDatabase,
  "accounts-unchecked": hangingDatabase,
  "entry-stands": halted,
  "book-unchecked": halted,
  "entry-waits": {
    site: THREE,
    says: /Start every member/,
    cause(site) {
      site.three[2].kill();
      throwOn(site, site.machines);
      return () => site.three[2].start();
    },
  },
  freeze: {
    says: /unfreeze \d+ --reason TEXT/,
    cause(site) {
      const upgrade = throwOn(site, site.machines);
      return (command) => {
        upgrade();
        return site.first.must(command);
      };
    },
  },
  "node-lags": {
    site: THREE,
    says: /Check its disk/,
    cause(site) {
      const { disk } = site.three[2];
      site.startBetting();
      disk.slowness = 20_000;
      return () => (disk.slowness = 1);
    },
  },
  "clock-jumped": {
    says: /confirm-clock --yes/,
    cause({ first }) {
      first.clockAheadMs = 40_000;
      return (command) => first.must(command);
    },
  },
  "clock-wrong": {
    site: THREE,
    says: /Correct the clock/,
    cause({ three: [, , third] }) {
      third.clockAheadMs = -30_000;
      return () => (third.clockAheadMs = 0);
    },
  },
  "book-ahead": {
    says: /until the clocks reach/,
    async cause(site) {
      const startAt = async (aheadMs: number) => {
        await site.first.stop();
        site.first.clockAheadMs = aheadMs;
        await site.first.start();
      };
      await startAt(80_000);
      await site.visit(site.first);
      await startAt(0);
      return () => pass(80);
    },
  },
  "no-accounts": {
    site: TWO,
    says: /Remove that cause, then stop the book there, and start it/,
    async cause({ first, database, machines, three: [, second] }) {
      const { file } = database;
      database.empty();
      // This command fails, but only after it has created the tables.
      await first.run("create-key Bot --scope feed --admin nobody");
      await second.says(/auth has stopped/);
      return async () => {
        database.file = file;
        for (const machine of machines) await restartWith(machine);
      };
    },
  },
  "accounts-lost": {
    says: /names the right database/,
    cause({ database }) {
      const [right, wrong] = [database.file, database.dump()];
      really(() => {
        using copy = new DatabaseSync(wrong);
        copy.exec("pragma foreign_keys = off; delete from users where username = 'bob'");
      });
      database.file = wrong;
      return () => (database.file = right);
    },
  },
  "setting-misspelt": {
    site: { settings: { QUORUMBOOK_SITE_NAM: "Harbour" } },
    says: /Correct the name in quorumbook.env.* restart/,
    cause:
      ({ first }) =>
      () => {
        first.write("quorumbook.env", first.read("quorumbook.env").replace("SITE_NAM=", "SITE_NAME="));
        return restartWith(first);
      },
  },
  "setting-differs": {
    site: TWO,
    says: /settings set \w+/,
    async cause({ three: [first, second] }) {
      await restartWith(second, { QUORUMBOOK_SITE_NAME: "Harbour" });
      return (command) => first.must(command, { input: "Harbour\n" });
    },
  },
  "setting-fails": {
    site: THREE,
    says: /Remove the cause and repeat the command/,
    async cause({ first }) {
      const command = "settings set DOMAIN=bets.example:9443";
      const squatter = first.does(() => createServer((socket) => socket.destroy()).listen(9443));
      await first.run(command);
      return () => {
        squatter.close();
        return first.must(command);
      };
    },
  },
  "password-known": {
    site: THREE,
    says: /settings set DATABASE_URL/,
    async cause(site) {
      site.three[2].cutPower();
      await site.addMachine(site.three[2]);
      return () => changeDatabaseLogin(site);
    },
  },
  "key-ends": {
    says: /keys end \d+/,
    async cause(site) {
      const { first } = site;
      const body = {
        name: "Ticker",
        scope: "read",
        expiresAt: new Date(first.clock + 3_600_000).toISOString(),
      } as const;
      const { key } = valueOf(await (await site.admin()).commands.call("POST /api/auth/keys", { body }));
      await ask(`${first.url}/api/admin/book`, { headers: { authorization: `Bearer ${key}` } });
      return (command) => first.must(command);
    },
  },
  "mail-fails": {
    site: {
      settings: {
        QUORUMBOOK_SMTP_URL: "smtp://book:secret@127.0.0.1:25",
        QUORUMBOOK_ORIGIN: "http://localhost:8080",
        QUORUMBOOK_MAIL_FROM: "book@bets.example",
      },
    },
    says: /Repair the mail server/,
    cause:
      ({ first }) =>
      () =>
        startMailServer(first, "secret"),
  },
  "job-fails": {
    says: /Remove the cause/,
    async cause({ first }) {
      await first.must("settings set SITE_NAME=Harbour");
      const key = first.read("data/held/member.key");
      first.write("data/held/member.key", "damaged");
      return () => first.write("data/held/member.key", key);
    },
  },
} satisfies Record<string, Case>;
