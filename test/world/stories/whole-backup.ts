// A backup that lacks something says so, and a change of its key loses nothing.
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join, relative } from "node:path";
import { STORED_WITHIN_SECONDS } from "../laws.ts";
import { listAt, restartWith } from "../list/case.ts";
import { spoil } from "../lives/faults.ts";
import { really } from "../runtime/world.ts";
import { burn, newHeir, restore } from "../site/disasters.ts";
import { Site } from "../site/site.ts";
import type { Store } from "../stand-ins/store.ts";
import { story } from "../story.ts";
import { pass } from "../wait.ts";

const HEARTBEAT_SECONDS = 8;
const KINDS = ["/log/", "/snapshots/", "/accounts/", "/account-changes/", "archive/", "/signs/", ".keys-"];
const CUTS = 24;

function objectsIn({ volume }: Store, kind = ""): string[] {
  return really(() => readdirSync(volume.root, { recursive: true, withFileTypes: true }))
    .filter((one) => one.isFile())
    .map((one) => relative(volume.root, join(one.parentPath, one.name)))
    .filter((name) => name.includes(kind) && !name.startsWith("."))
    .toSorted();
}

function remove({ volume }: Store, names: readonly string[]): void {
  for (const name of names) really(() => rmSync(join(volume.root, name)));
}

/** A book with an archive, a snapshot and a revoked key, whose heartbeat has all of that. */
async function busyBook(hasDatabase = false): Promise<Site> {
  const site = await Site.open({ machines: 1, hasDatabase, settings: { QUORUMBOOK_ARCHIVE_TEST_ROWS: "4" } });
  await site.first.must("keys create Ticker --scope read");
  for (let count = 0; count < 8; count++) await site.ann.bet();
  await site.first.must("snapshot");
  await pass(HEARTBEAT_SECONDS);
  await site.first.must("keys end 1");
  await site.ann.bet();
  await pass(2 * HEARTBEAT_SECONDS);
  assert.ok(objectsIn(site.store, "archive/").length > 0, "the book has no archive");
  return site;
}

async function verify({ desk }: Site, { url }: Store, key = "backup.key") {
  const { code, out, output } = await desk.run(`verify ${url} --key ${key} --max-age 999 --json`, {
    isQuiet: true,
  });
  const found = JSON.parse(out || "{}") as { index?: number; accounts?: { users: number } };
  return { code, output, index: found.index ?? 0, users: found.accounts?.users ?? 0 };
}

story(
  "whole backup: verify fails whenever the newest objects are gone, and a heartbeat proves their loss",
  async () => {
    const site = await busyBook();
    // Each moment is an honest disaster. Its book and its users are the least that a later heartbeat vouches for.
    const moments: { store: Store; index: number; users: number }[] = [];
    for (const name of ["dee", "eve", "fay", "gus"]) {
      await site.signUp(name);
      for (const seconds of [Math.random(), STORED_WITHIN_SECONDS]) {
        await pass(seconds);
        const store = site.store.mirror();
        const { code, output, ...found } = await verify(site, store);
        assert.equal(code, 0, output);
        moments.push({ store, ...found });
      }
      await pass(HEARTBEAT_SECONDS);
    }
    await site.first.stop();
    const verdicts = new Set<string>();
    for (let round = 0; round < CUTS; round++) {
      const cut = site.store.mirror();
      // Each kind's first cut is alone and deep, so that a loss does not depend on luck.
      const isFirst = round < KINDS.length;
      const kinds = KINDS.filter((_, at) => at === round % KINDS.length || (!isFirst && Math.random() < 0.2));
      for (const kind of kinds)
        remove(cut, objectsIn(cut, kind).slice(isFirst ? -6 : -1 - Math.floor(6 * Math.random() ** 2)));
      const heartbeat = objectsIn(cut, "/signs/").at(-1) ?? "";
      const vouched = moments.findLast(({ store }) => objectsIn(store, "/signs/").at(-1)! < heartbeat);
      const { code, output, index, users } = await verify(site, cut);
      const isProven =
        kinds.includes("archive/") || index < (vouched?.index ?? 0) || users < (vouched?.users ?? 0);
      if (isProven) assert.notEqual(code, 0, `without the newest of ${kinds.join(" ")}:\n${output}`);
      const isHarmless = kinds.every((kind) => ["/signs/", ".keys-"].includes(kind));
      if (isHarmless) assert.equal(code, 0, output);
      if (isProven) for (const kind of kinds.length === 1 ? kinds : []) verdicts.add(kind);
    }
    for (const kind of ["/log/", "/account-changes/", "archive/"])
      assert.ok(verdicts.has(kind), `no cut of ${kind} alone has lost anything`);
  },
);

function cutEnds(store: Store): void {
  for (const kind of ["/account-changes/", "archive/"]) remove(store, objectsIn(store, kind).slice(-1));
}

story(
  "whole backup: a restore lists all gaps, fences nothing, and goes on once they are accepted",
  async () => {
    const site = await busyBook();
    const { store, first, ann } = site;
    const short = store.mirror();
    cutEnds(short);
    const heir = newHeir(site);
    const gaps =
      /2 gaps.*--accept-gaps\n.*lack a revocation.*\n.*of the archive is missing\n.*revoked API keys/;
    await heir.refuses(`restore ${short.url} --key backup.key --trial --no-start`, 65, gaps);
    await heir.refuses(
      `restore ${short.url} --key backup.key --accounts`,
      65,
      /later changes.*--accept-gaps/,
      { env: { QUORUMBOOK_AUTH_DATA: "auth" } },
    );

    cutEnds(site.store);
    await heir.refuses(
      `restore ${store.url} --key backup.key --replace`,
      65,
      /keeps running[^]*--accept-gaps/,
    );
    await pass(2 * STORED_WITHIN_SECONDS);
    assert.equal(await ann.bet(), "accepted");

    await pass(STORED_WITHIN_SECONDS);
    await burn(site);
    await heir.refuses(`restore ${store.url} --key backup.key`, 65, /--accept-gaps/);
    assert.doesNotMatch(await heir.must(`books ${store.url}`), /a restore/);
    first.remove("data");
    const restored = await restore(site, "--accept-gaps");
    assert.match(restored.server?.output ?? "", /missing: segment \d+ of the archive/);

    // The accepted gap excuses no other file.
    await pass(2 * HEARTBEAT_SECONDS);
    for (let count = 0; count < 8; count++) await ann.bet();
    await pass(2 * HEARTBEAT_SECONDS);
    assert.match((await verify(site, store)).output, /or lost on the nodes too/);
    remove(store, objectsIn(store, "archive/").slice(-1));
    assert.equal((await verify(site, store)).code, 65);
  },
);

story("whole backup: archive files that an outage has delayed are no gap at any moment", async () => {
  const site = await busyBook();
  const repair = spoil("store", site.store.volume, "is full");
  for (let count = 0; count < 12; count++) await site.ann.bet();
  await pass(HEARTBEAT_SECONDS);
  await site.first.stop();
  repair();
  const moments = new Map<number, Store>();
  const booted = site.first.start();
  for (let count = 0; count < 1_500; count++) {
    await pass(0.002);
    const { length } = objectsIn(site.store);
    if (!moments.has(length)) moments.set(length, site.store.mirror());
  }
  await booted;
  const outputs: string[] = [];
  for (const store of moments.values()) {
    const { code, output } = await verify(site, store);
    assert.equal(code, 0, output);
    outputs.push(output);
  }
  assert.match(outputs.join(), /of the archive (is|are) not uploaded yet/);
});

story(
  "whole backup: a restart admits no archive file as late, so its loss shows without a heartbeat",
  async () => {
    const site = await busyBook();
    await restartWith(site.first);
    await site.ann.bet();
    await pass(STORED_WITHIN_SECONDS);
    await site.first.stop();
    for (const kind of ["archive/", "/signs/"]) remove(site.store, objectsIn(site.store, kind));
    assert.equal((await verify(site, site.store)).code, 65);
  },
);

story("whole backup: recover lists a short backup's gaps among its losses", async () => {
  const site = await busyBook();
  const { first } = site;
  await first.stop();
  first.remove("data");
  cutEnds(site.store);
  await first.refuses(
    "recover",
    1,
    /You also lose[^]*lack a revocation[^]*archive is missing[^]*--accept-data-loss/,
  );
  assert.match(await first.must("recover --accept-data-loss"), /is recovered[^]*revoked API keys/);
  await first.start();
});

story("whole backup: short accounts do not matter beside a database that has survived", async () => {
  const site = await busyBook(true);
  await burn(site);
  remove(site.store, objectsIn(site.store, "/account-changes/").slice(-1));
  assert.equal((await verify(site, site.store)).code, 65);
  assert.doesNotMatch((await restore(site)).server?.output ?? "", /missing:/);
});

story(
  "whole backup: accounts that are left from an earlier file do not pass for a newer book's",
  async () => {
    const { first } = await Site.open({ machines: 1, hasDatabase: false });
    await first.must("keys create Ticker --scope read");
    await first.must("backup book.backup");
    await first.must("verify book.backup --key backup.key");
    await first.must("keys end 1");
    await pass(STORED_WITHIN_SECONDS);
    await first.stop();
    first.remove("data/auth");
    await first.refuses("backup book.backup --data data/node1", 3, /is from an earlier backup/);
    await first.refuses("verify book.backup --key backup.key", 65, /lack a revocation/);
    for (const more of ["--trial --no-start --data other", "--accounts --overwrite-accounts"])
      await first.refuses(
        `restore book.backup --key backup.key ${more}`,
        65,
        /earlier backup.*--accept-gaps/,
      );
  },
);

story(
  "whole backup: a change of key overwrites nothing, and the book says what needs the earlier key",
  async () => {
    const site = await busyBook();
    const { first, store, desk } = site;
    await first.stop();
    const hashes = () =>
      objectsIn(store, ".age").map(
        (name) =>
          name +
          hash(
            "sha256",
            really(() => readFileSync(join(store.volume.root, name))),
          ),
      );
    const [before, old] = [hashes(), await verify(site, store)];
    const [key = ""] = /age1\w+/.exec(await first.must("backup-key second.key")) ?? [];
    first.configure({ QUORUMBOOK_BACKUP_KEY: key });
    await first.start();
    await site.signUp("dee");
    await pass(2 * HEARTBEAT_SECONDS);
    assert.deepEqual(
      hashes().filter((one) => before.includes(one)),
      before,
    );

    const noted = async () =>
      (await listAt(site.first)).find(({ kind }) => kind === "earlier-backup-key")?.text ?? "";
    const ending = /age1\w+/.exec(site.safe.key)![0].slice(-8);
    assert.match(
      await noted(),
      new RegExp(`${ending}\\) for a restore to a time before the change, and for the old bets in`),
    );
    await restartWith(first);
    await pass(HEARTBEAT_SECONDS);
    assert.match(await noted(), /archive file/);

    desk.write("second.key", first.read("second.key"));
    desk.write("both.key", first.read("second.key") + site.safe.key);
    assert.equal((await verify(site, store, "both.key")).code, 0);
    const withNew = await verify(site, store, "second.key");
    assert.deepEqual([withNew.code, withNew.users], [65, old.users + 1]);
    assert.match(withNew.output, /of the archive (is|are) not encrypted to the key/);
    const withOld = await verify(site, store);
    assert.deepEqual([withOld.code, withOld.index, withOld.users], [65, old.index, old.users]);

    // A restored book shares the archive's objects, and so needs the earlier key too.
    Object.assign(site.safe, { key: desk.read("both.key"), settings: first.read("quorumbook.env") });
    await burn(site);
    await restore(site);
    await pass(HEARTBEAT_SECONDS);
    assert.match(await noted(), new RegExp(`${ending}\\) for the old bets in`));
  },
);
