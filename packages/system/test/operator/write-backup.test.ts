// @module-tag feature
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { backupOfState } from "../../../raft-store/test/support/backup-of-state.ts";
import { afterEach, beforeEach, expect, test } from "vitest";
import { writeBackup } from "../../src/operator/backup/write-backup.ts";

/** A frame with its length and checksum. */
const LATER_HEAD = Buffer.concat([
  Buffer.from("2b0000008ed3826113", "hex"),
  Buffer.from('{"format":"raft-store backup","version":99}'),
]);

let folder = "";
let file = "";
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "quorumbook-backup-"));
  file = join(folder, "book.backup");
});
afterEach(() => rm(folder, { recursive: true }));

const write = (accounts: string) =>
  writeBackup(backupOfState({ index: 1, at: 1, version: 3 }, Readable.from([Buffer.of(1)])), file, (draft) =>
    writeFile(`${draft}.accounts.age`, accounts),
  );

test("the accounts of an empty database do not replace the only good copy", async () => {
  await write("ann, ben, cem");
  expect(await write("ann, ben, dora")).not.toHaveProperty("earlierAccounts");
  const { earlierAccounts = "" } = await write("admin");
  expect(await readFile(earlierAccounts, "utf8")).toBe("ann, ben, dora");
  expect(await readFile(`${file}.accounts.age`, "utf8")).toBe("admin");
  await write("admin");
  expect(await readdir(folder)).toHaveLength(3);
});

test.each([
  ["the private key of backups", Buffer.from("# public key: age1\nAGE-SECRET-KEY-1ABC\n")],
  ["a backup of a later release", LATER_HEAD],
])("a backup does not replace %s", async (what, bytes) => {
  await writeFile(file, bytes);
  await expect(write("ann")).rejects.toThrow(what);
  expect(await readFile(file)).toEqual(bytes);
});

test("a backup replaces a file that restores nothing", async () => {
  await writeFile(file, Buffer.alloc(100));
  expect(await write("ann")).toMatchObject({ index: 1 });
});
