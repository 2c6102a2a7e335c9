// @module-tag feature
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { backupOfState } from "../../../raft-store/test/support/backup-of-state.ts";
import { afterEach, beforeEach, expect, test } from "vitest";
import { createBackupKey } from "@quorumbook/server-kit";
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

const write = (accounts: string, publicKeys: string[] = [], index = 1) =>
  writeBackup(
    { data: backupOfState({ index, at: 1, version: 3 }, Readable.from([Buffer.of(1)])), publicKeys },
    file,
    async (draft) => {
      await writeFile(`${draft}.accounts.age`, accounts);
      return {};
    },
  );

test("the accounts of an empty database do not replace the only good copy", async () => {
  await write("ann, ben, cem");
  expect(await write("ann, ben, dora")).not.toHaveProperty("earlierAccounts");
  const { earlierAccounts = "" } = await write("admin");
  expect(await readFile(earlierAccounts, "utf8")).toBe("ann, ben, dora");
  expect(await readFile(`${file}.accounts.age`, "utf8")).toBe("admin");
  await write("admin");
  expect(await readdir(folder)).toHaveLength(4);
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

test("an encrypted backup replaces neither a later one nor an unknown one, and leaves no unencrypted accounts", async () => {
  const keys = [(await createBackupKey()).publicKey];
  await writeFile(`${file}.accounts`, "ann");
  await write("ann", keys, 2);
  expect((await readdir(folder)).sort()).toEqual([
    "book.backup",
    "book.backup.accounts.age",
    "book.backup.parts.json",
  ]);
  await expect(write("ann", keys, 1)).rejects.toThrow("a later backup");
  await rm(`${file}.parts.json`);
  await expect(write("ann", keys, 3)).rejects.toThrow("does not say of which book");
});
