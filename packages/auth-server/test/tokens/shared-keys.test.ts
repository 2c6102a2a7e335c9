// The rules of shared keys, on one database in memory. integration/shared-keys.test.ts has several servers on MariaDB.
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { migrate } from "../../src/storage/migrate.ts";
import { openSqliteDatabase } from "../../src/storage/sqlite-database.ts";
import { generateSigningKey } from "../../src/tokens/generate-signing-key.ts";
import { fileOfKey, keyFolderOf, readKeys } from "../../src/tokens/key-store.ts";
import { SharedKeys } from "../../src/tokens/shared-keys.ts";
import { unixMillis } from "../../src/units.ts";
import { START } from "../fixtures.ts";

const SECRET = "the-secret-that-every-machine-has";
const LATER = unixMillis(Date.now() + 86_400_000);

/** The database has taken over a folder with one key. */
async function open() {
  const dataDir = await mkdtemp(join(tmpdir(), "quorumbook-shared-"));
  const database = openSqliteDatabase(":memory:");
  onTestFinished(async () => {
    await database.close();
    await rm(dataDir, { recursive: true });
  });
  await migrate(database);
  const [folder, first] = [keyFolderOf(dataDir), await generateSigningKey(START)];
  const [name, text] = fileOfKey(first);
  await mkdir(folder, { mode: 0o700 });
  await writeFile(join(folder, name), text, { mode: 0o600 });
  const withSecret = (secret: string) => new SharedKeys(database, secret, dataDir);
  const keys = withSecret(SECRET);
  await keys.takeOverFolder();
  return { keys, first, withSecret, inFolder: () => readKeys(folder) };
}

test("a replacement takes the old key out of the folder at once, and keeps the devices known", async () => {
  const { keys, first, inFolder } = await open();
  const devices = await keys.deviceSecret();
  expect(await inFolder()).toEqual([first]);
  const { key, ...told } = await keys.replaceAll();
  expect([told, await inFolder()]).toEqual([{ withdrawn: [first.kid], isSameSecret: true }, []]);
  expect([await keys.read(), await keys.deviceSecret()]).toEqual([[key], devices]);
});

test("a replacement under a new secret leaves nothing that the old one opens", async () => {
  const { keys, withSecret, inFolder } = await open();
  const devices = await keys.deviceSecret();
  await keys.followMembers(["a"], LATER);
  const other = withSecret("another-secret-of-the-same-length");
  const { key, isSameSecret } = await other.replaceAll();
  expect([isSameSecret, await inFolder(), await other.read()]).toEqual([false, [], [key]]);
  expect(await other.deviceSecret()).not.toEqual(devices);
  expect(await other.followMembers(["b"], LATER)).toBeUndefined();
  await expect(keys.read()).rejects.toThrow("does not open");
});

test("a member that leaves ends the keys that wait, and none that has begun to sign", async () => {
  const { keys, first } = await open();
  const signing = await keys.add(unixMillis(START + 1));
  const waiting = await keys.add(LATER);
  for (const members of [["a"], ["a", "b"], ["b", "a"]])
    expect(await keys.followMembers(members, LATER)).toBeUndefined();
  expect(await keys.read()).toEqual([first, signing, waiting]);
  const added = await keys.followMembers(["a", "c"], LATER);
  expect(await keys.followMembers(["a", "c"], LATER)).toBeUndefined();
  expect(await keys.read()).toEqual([first, signing, added]);
});
