// The accidents of a book on one machine, each mended by `recover` and `start`.
import assert from "node:assert/strict";
import { cpSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { STORED_WITHIN_SECONDS } from "../laws.ts";
import { listAt } from "../list/case.ts";
import { spoil } from "../lives/faults.ts";
import { HOME } from "../runtime/host.ts";
import { really, world } from "../runtime/world.ts";
import { newHeir, restore, resumeAt } from "../site/disasters.ts";
import type { Machine } from "../site/machine.ts";
import { claimAt, copyOf, expectAlarm, requestWithdrawal } from "../site/rollbacks.ts";
import { settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { signIn } from "../site/visits.ts";
import { Store } from "../stand-ins/store.ts";
import { mainStory, story } from "../story.ts";
import { pass } from "../wait.ts";

const RECOVER = "recover --accept-data-loss";

async function openBook(nodes = 1, hasDatabase = false): Promise<Site> {
  world.limits = { leaseMs: 15_000 };
  world.mayHaveDamage = true;
  const site = await Site.open({ machines: 1, hasDatabase, settings: { QUORUMBOOK_NODES: `${nodes}` } });
  await bet(site);
  return site;
}

async function bet({ ann }: Site): Promise<void> {
  assert.equal(await ann.bet(), "accepted");
  await pass(STORED_WITHIN_SECONDS);
}

/** Replaces files of a stopped machine with those of an image. */
function putBack({ disk }: Machine, image: string, ...paths: string[]): void {
  for (const path of paths) {
    really(() => rmSync(`${disk.root}${HOME}/${path}`, { recursive: true, force: true }));
    really(() => cpSync(`${image}${HOME}/${path}`, `${disk.root}${HOME}/${path}`, { recursive: true }));
  }
}

/** The book starts with its nodes and every bet, and pays only after it is reconciled. */
async function expectBack(site: Site): Promise<void> {
  const { first } = site;
  for (const customer of site.customers) customer.allowLoss("no lost bet", () => false);
  assert.match(await first.must("recover"), /nothing was changed.*quorumbook start/);
  await first.start();
  await resumeAt(site, first);
  await expectAlarm(first, "unreconciled");
  await settle(site);
  await site.audit();
}

mainStory("recover: one node of three brings all back, holds payouts, and fences the old book", async () => {
  const site = await openBook(3);
  const { first } = site;
  const id = await requestWithdrawal(site);
  await first.refuses(RECOVER, 1, /is running/);
  await first.stop();
  first.remove("data/node1");
  assert.match(await first.must(RECOVER), /nothing was changed/);
  first.remove("data/node3");
  first.remove("backup.key");
  await first.refuses("start", 65, /quorumbook recover/);
  await first.refuses("check", 1, /quorumbook recover/);
  const mend = spoil("store", site.store.volume, "fails");
  await first.refuses(RECOVER, 1, /backup cannot be read/);
  mend();
  await first.refuses(
    "recover",
    1,
    /node1 +nothing[^]*node2 +1 bet[^]*continue from node2[^]*add --accept-data-loss/,
  );
  const old = copyOf(site, first);
  old.hasPower = true;
  await first.must(RECOVER);
  await first.start();
  assert.equal(await (await claimAt(first, id))(), "payouts_held");
  await pass(STORED_WITHIN_SECONDS);
  await old.refuses(`${RECOVER} --discard-missing-entries`, 1, /another book has replaced this one/);
  await site.startCashier();
  await first.stop();
  await expectBack(site);
});

story(
  "recover: a book with snapshots, an archive, a rebuilt node and rotated secrets survives three losses",
  async () => {
    world.limits = {
      leaseMs: 15_000,
      log: { segmentBytes: 1 << 14, snapshotAfterBytes: 2_000, trailingLogBytes: 1_000 },
    };
    world.mayHaveDamage = true;
    const settings = { QUORUMBOOK_NODES: "3", QUORUMBOOK_ARCHIVE_TEST_ROWS: "4" };
    const site = await Site.open({ machines: 1, hasDatabase: false, settings });
    const { first } = site;
    await first.stop();
    first.remove("data/node2");
    await first.start();
    await first.says(/node2 is rebuilt/);
    await first.must("rotate-secrets");
    for (const lost of [
      [1, 3],
      [2, 3],
      [1, 2, 3],
    ]) {
      for (let bets = 0; bets < 20; bets++) await site.ann.bet();
      await bet(site);
      await first.stop();
      for (const number of lost) first.remove(`data/node${number}`);
      await first.must(RECOVER);
      assert.ok(first.does(() => readdirSync("data/node3/archive")).length > 0);
      await first.must("verify data/node3");
      await expectBack(site);
    }
  },
);

for (const numbers of [[2], [1, 2, 3]])
  story(
    `recover: the form that names a survivor gives a book that starts, with ${numbers.length} of 3 nodes`,
    async () => {
      const site = await openBook(3);
      const { first } = site;
      await first.stop();
      for (const name of ["node1", "node3"]) first.remove(`data/${name}`);
      const members = numbers.map((number) => `node${number}=127.0.0.1:810${number}`).join(",");
      await first.must(`${RECOVER} --data data/node2 --node node2 --members ${members}`);
      site.nodesPerMachine = numbers.length;
      await expectBack(site);
    },
  );

mainStory("recover: an older copy gets the backup's bets, accounts and settings, twice", async () => {
  const site = await openBook();
  const { first } = site;
  await first.must("settings set BACKUP_DAYS=21");
  const image = first.image();
  await signIn(first.url, "dan", "register");
  await first.must("settings set REGISTRATION=invited");
  await bet(site);
  first.revert(image);
  await first.start();
  assert.match(first.server!.output, /cannot serve customers[^]*behind its backup[^]*quorumbook recover/);
  await first.stop();
  // The second time, the book has continued under another id.
  for (let times = 0; times < 2; times++) {
    await first.refuses(`${RECOVER} --key other.key`, 1, /--key FILE/);
    await first.must(RECOVER);
    await expectBack(site);
    await signIn(first.url, "dan");
    await assert.rejects(signIn(first.url, "stranger", "register"));
    await pass(STORED_WITHIN_SECONDS);
    await first.stop();
    putBack(first, image, "data");
  }
});

for (const hasDatabase of [false, true])
  story(
    `recover: a lost data folder comes back, also after empty books, ${hasDatabase ? "with" : "without"} a database`,
    async () => {
      const site = await openBook(1, hasDatabase);
      const { first } = site;
      await newHeir(site).refuses(RECOVER, 1, /still running[^]*Only restore has such options/);
      for (const startsEmpty of [true, false]) {
        await pass(STORED_WITHIN_SECONDS);
        await first.stop();
        first.remove("data");
        if (startsEmpty) {
          await first.start();
          await first.says(/new and empty.*quorumbook recover/);
          await pass(STORED_WITHIN_SECONDS);
          await first.refuses(`verify ${site.store.url} --key backup.key`, 1, /--book/);
          await first.stop();
        }
        await first.must(RECOVER);
        await expectBack(site);
        assert.match(await first.must(`verify ${site.store.url} --key backup.key`), /^sound/m);
      }
    },
  );

mainStory("recover: a book comes back after --fresh, by the command that it prints", async () => {
  const site = await openBook();
  const { first } = site;
  await first.stop();
  await first.start("start --fresh");
  const advice = /the old book .* has moved to .*\n.*To get it back.*\n +quorumbook (recover --book \w+)\n/;
  await first.says(advice);
  const [, command] = advice.exec(first.server!.output)!;
  assert.doesNotMatch(first.server!.output, /--fresh/);
  await pass(STORED_WITHIN_SECONDS);
  await first.stop();
  // The storage now has two old books, and each command means its own.
  await first.start("start --fresh");
  await first.says(advice);
  const [, second] = advice.exec(first.server!.output)!;
  await first.stop();
  await first.refuses(second!, 1, /^backup +0 bets/m);
  await first.must(`${command} --accept-data-loss`);
  await expectBack(site);
});

mainStory("recover: a cluster's machine with a new disk is told to join, and fences nothing", async () => {
  const site = await Site.open();
  const [first, second, third] = site.three;
  await bet(site);
  for (const machine of site.three) await machine.stop();
  third.remove("data");
  third.write("backup.key", site.safe.key);
  const advice = /join --replace[^]*no other machine is left.*quorumbook restore \S+ --key backup.key/;
  await third.refuses(RECOVER, 1, advice);
  await Promise.all([first.start(), second.start()]);
  await first.must("game open Rain? Yes No");
});

story("recover: a lost data folder comes back from a backup that has moved", async () => {
  const site = await openBook();
  const { first } = site;
  site.store = new Store();
  await first.must(`settings set BACKUP_URL=${site.store.url}`);
  await settle(site);
  await bet(site);
  await first.stop();
  first.remove("data");
  assert.match((await first.run(RECOVER)).output, /has moved its backup to[^]*is recovered/);
  await expectBack(site);
  await first.must("settings set SITE_NAME=Moved");
});

story("recover: among the books of one storage, it takes the one that the key opens", async () => {
  const site = await openBook();
  const { first } = site;
  const other = site.newMachine();
  const [publicKey] = /age1\w+/.exec(await other.must("backup-key backup.key"))!;
  other.write("quorumbook.env", "");
  other.configure({
    QUORUMBOOK_BACKUP_URL: site.store.url,
    QUORUMBOOK_BACKUP_KEY: publicKey,
    QUORUMBOOK_NODES: "1",
  });
  await other.start();
  await pass(STORED_WITHIN_SECONDS);
  await other.stop();
  await first.stop();
  first.remove("data");
  await first.must("backup-key third.key");
  await first.refuses(`${RECOVER} --key third.key`, 65, /opens no book/);
  assert.doesNotMatch(await first.must(RECOVER), /--accept-gaps/);
  await expectBack(site);
});

story("recover: a copy with torn logs keeps their readable part", async () => {
  const site = await openBook(3);
  const { first, ann } = site;
  const [image, copiedAt] = [first.image(), world.now];
  await bet(site);
  await first.stop();
  // As rsync does, the copy has read the segments before their marks.
  const marks = first.image();
  putBack(first, image, "data");
  putBack(first, marks, ...[1, 2, 3].map((number) => `data/node${number}/log/mark`));
  // The advice of raft-store would lead away from that command.
  await first.refuses("start", 65, /^(?![^]*remove this member)[^]*quorumbook recover/);
  await first.refuses("recover", 1, /torn[^]*restore the backup/);
  const { aside } = JSON.parse(await first.must(`${RECOVER} --discard-missing-entries --json`)) as {
    aside: string;
  };
  await first.refuses(`verify ${aside}/node1`, 65, /no valid record/);
  ann.allowLoss("recover loses little", ({ at }) => at > copiedAt && at < copiedAt + 1_000);
  await first.start();
  await pass(STORED_WITHIN_SECONDS);
  await first.stop();
  await expectBack(site);
});

story("recover: a revocation that only the folder has survives a restore of its nodes", async () => {
  const site = await openBook();
  const { first } = site;
  await signIn(first.url, "dan", "register");
  await pass(STORED_WITHIN_SECONDS);
  await first.stop();
  await first.must("disable dan");
  first.remove("data/node1");
  await first.must(RECOVER);
  await expectBack(site);
  await assert.rejects(signIn(first.url, "dan"));
});

story("recover: it chooses no history of a fork", async () => {
  const site = await openBook(3);
  const { first } = site;
  const image = first.image();
  await bet(site);
  await first.stop();
  const other = first.image();
  putBack(first, image, "data");
  const mend = spoil("store", site.store.volume, "fails");
  await first.start();
  await first.stop();
  mend();
  for (const name of ["node2", "node3"]) first.remove(`data/${name}`);
  await first.refuses(RECOVER, 1, /the nodes and the backup each have/);
  putBack(first, other, "data/node2");
  first.write("data/node2/log/000000000099.log", "damage");
  await first.refuses(`${RECOVER} --discard-missing-entries`, 1, /committed different entries/);
});

story("recover: it refuses on a machine of a cluster", async () => {
  const { first } = await Site.open({ machines: 2 });
  await first.stop();
  await first.refuses(RECOVER, 1, /member of a cluster/);
});

for (const lost of [["node2"], ["node1", "node2"]])
  story(`recover: it can be run again after a power cut, without ${lost.join(" and ")}`, async () => {
    const site = await openBook(2);
    const { first } = site;
    await first.stop();
    for (const name of lost) first.remove(`data/${name}`);
    const words = `${RECOVER} --ignore-signs-of-life`;
    const isCommitted = (): boolean => first.has("data/recover.unfinished");
    // The cuts come ever later. From the journal on, there is one at each step.
    let finishingCuts = 0;
    for (let calls = 10; ; calls = isCommitted() ? ++finishingCuts : calls * 2) {
      let left = calls;
      first.fuse = {
        get left() {
          const names = really(() => readdirSync(`${first.disk.root}${HOME}/data`));
          return finishingCuts === 0 && names.some((name) => name.startsWith("aside")) ? 1 : left;
        },
        set left(next) {
          left = next;
        },
        blow: () => first.cutPower(),
      };
      const { code, output } = await first.run(words);
      [first.fuse, first.hasPower] = [undefined, true];
      if (code === 0) break;
      assert.equal(code, null, output);
      if (isCommitted()) await first.refuses("start", 78, /was interrupted/);
    }
    assert.ok(finishingCuts > 3);
    await expectBack(site);
  });

story(
  "recover: a restore without the old settings warns, and check names customers without a user",
  async () => {
    const site = await openBook();
    const { first } = site;
    const { output } = await newHeir(site, "").run(`restore ${site.store.url} --key backup.key --no-start`);
    assert.match(output, /Anybody can sign up[^]*not fenced[^]*quorumbook\.env/);
    const image = first.image();
    await (await signIn(first.url, "dan", "register")).commands.balance();
    await pass(STORED_WITHIN_SECONDS);
    await first.stop();
    putBack(first, image, "data/auth");
    await first.start();
    await expectAlarm(first, "accounts-lost");
    await first.refuses("check", 1, /quorumbook recreate-user \d+ NAME/);
    await first.stop();
    assert.doesNotMatch((await restore(site)).server!.output, /settings seem/);
  },
);

story("recover: nodes that were copied one after the other are no fork", async () => {
  const site = await openBook(3);
  const { first } = site;
  const earlier = first.image();
  await bet(site);
  const later = first.image();
  await bet(site);
  await first.stop();
  // The older two elect a leader, so the shorter logs get the highest term.
  putBack(first, earlier, "data");
  first.write("data/node3/log/000000000099.log", "damage");
  await first.start();
  await first.stop();
  putBack(first, later, "data/node3", "data/quorumbook.json");
  await first.must(RECOVER);
  await expectBack(site);
});

story("recover: neither a trial nor a room takes the real book's backup", async () => {
  const site = await openBook();
  await site.first.stop();
  await newHeir(site, `${site.safe.settings}\nQUORUMBOOK_TRIAL=1\n`).refuses(RECOVER, 78, /restore --trial/);
  const host = newHeir(site);
  const room = {
    format: 1,
    clusterId: "room",
    clusterSecret: "s".repeat(43),
    nodes: 1,
    adminMade: true,
    isRoom: true,
  };
  host.does(() => mkdirSync("data-room"));
  host.write("data-room/quorumbook.json", JSON.stringify(room));
  await host.refuses("recover", 1, /set QUORUMBOOK_DATA=.\/data-room/);
  await host.refuses(RECOVER, 1, /nothing to recover from/, { env: { QUORUMBOOK_DATA: "data-room" } });
  await site.first.start();
  await bet(site);
});

const IMAGE = { env: { QUORUMBOOK_NODES: "1", QUORUMBOOK_ADDRESS: "127.0.0.1" } };
const INIT = "init --kind operator --bankroll 50000 --yes";

/** A book with the environment of the image, as its Compose file runs it. */
async function openContainer(): Promise<Site> {
  const site = await openBook();
  await site.first.stop();
  await site.first.must("init", IMAGE);
  await site.first.start("start", IMAGE);
  await bet(site);
  return site;
}

async function expectContainerBack(site: Site): Promise<void> {
  for (const customer of site.customers) customer.allowLoss("no lost bet", () => false);
  await site.first.start("start", IMAGE);
  await resumeAt(site, site.first);
  await settle(site);
  await site.audit();
}

mainStory("recover: a book that is alone in its container is one machine", async () => {
  const site = await openContainer();
  const { first } = site;
  assert.ok((await listAt(first)).every(({ kind }) => kind !== "lone-machine"));
  assert.match((await first.run("join-token", IMAGE)).output, /no other machine or container can reach/);
  await first.stop();
  await first.refuses("start --fresh", 78, /a container cannot start with --fresh/, IMAGE);
  first.remove("data/node1");
  await first.refuses("start", 65, /quorumbook recover/, IMAGE);
  await first.refuses("check", 1, /restart the container.*quorumbook recover/s, IMAGE);
  assert.match(await first.must(RECOVER, IMAGE), /restart the container/);
  await expectContainerBack(site);
});

story("recover: a container without its data begins no book, and takes the backup", async () => {
  const site = await openContainer();
  const { first } = site;
  await first.stop();
  first.remove("data");
  first.boot("start", IMAGE);
  await first.says(/has no book.*quorumbook recover/s);
  await first.refuses("check", 1, /its output says what it waits for/, IMAGE);
  await first.refuses(INIT, 65, /no new one is created.*quorumbook recover/s, IMAGE);
  await first.stop();
  await first.must(RECOVER, IMAGE);
  await expectContainerBack(site);
});

story("recover: a container with a new volume gets only advice that it can follow", async () => {
  const site = await openContainer();
  const { first } = site;
  await first.must("settings set MAIL_FROM=book@bets.example", IMAGE);
  await pass(STORED_WITHIN_SECONDS);
  await first.stop();
  const backup = first.read("quorumbook.env").matchAll(/^(QUORUMBOOK_BACKUP_\w+|AWS_\w+)=['"]?(.*?)['"]?$/gm);
  const env = { ...IMAGE.env, ...Object.fromEntries([...backup].map(([, name, value]) => [name, value])) };
  for (const lost of ["data", "quorumbook.env"]) first.remove(lost);
  assert.match(
    (await first.run(RECOVER, { env })).output,
    /MAIL_FROM. Put them into the container's environment/,
  );
  assert.match(await first.must(INIT, { env }), /keeps its currency and rules\.\n/);
});

story(
  "recover: after a restore in a container, the first init works again, and keeps the settings",
  async () => {
    const site = await openContainer();
    const { first } = site;
    await first.stop();
    first.remove("data");
    await first.must(`restore ${site.store.url} --key backup.key --no-start`, IMAGE);
    assert.match(await first.must(INIT, IMAGE), /keeps its settings/);
    await expectContainerBack(site);
  },
);

story("recover: the image's settings do not hide a machine's peers", async () => {
  const { first } = await Site.open();
  await pass(STORED_WITHIN_SECONDS);
  await first.stop();
  await first.refuses(RECOVER, 1, /member of a cluster/, IMAGE);
  const machine = { ...(JSON.parse(first.read("data/machine/machine.json")) as object), host: "127.0.0.1" };
  first.write("data/machine/machine.json", JSON.stringify(machine));
  await first.refuses(RECOVER, 1, /member of a cluster/, IMAGE);
  // Only the log knows of them.
  first.write("data/machine/machine.json", JSON.stringify({ ...machine, peers: {} }));
  await first.refuses(RECOVER, 1, /member of a cluster/, IMAGE);
  // Only the backup does.
  for (const lost of ["data/node1", "data"]) {
    first.remove(lost);
    await first.refuses(RECOVER, 1, /the backup is that of a cluster/, IMAGE);
  }
});
