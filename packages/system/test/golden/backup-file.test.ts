// @module-tag compatibility
// The golden files are an encrypted backup of a one-byte state, and its list of parts.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { readBackup } from "@quorumbook/raft-store";
import { decrypt, publicKeyOf } from "@quorumbook/server-kit";
import { newFolder } from "@quorumbook/test-support";
import { expect, test } from "vitest";
import { backupOfState } from "../../../raft-store/test/support/backup-of-state.ts";
import { bytesOf } from "../../src/operator/backup/backup-file.ts";
import { partsFile, partsOf } from "../../src/operator/backup/backup-parts.ts";
import { encryptedNameOf } from "../../src/operator/backup/encrypted-archive.ts";
import { writeBackup } from "../../src/operator/backup/write-backup.ts";

const GOLDEN = join(import.meta.dirname, "encrypted-1.backup");
/** It opens only the golden file. */
const KEY = "AGE-SECRET-KEY-1L9072VKXAFW8DKFYQ8S74HFFLHLXWT24UQE0LV2LHJ985KYA2PNQRNMWX2";

test("an encrypted backup and its list of parts are read", async () => {
  const { index, data } = await readBackup(bytesOf(GOLDEN, (_, bytes) => decrypt(bytes, [KEY])));
  expect([index, await buffer(data)]).toEqual([7, Buffer.of(1)]);
  expect(partsOf(GOLDEN)).toMatchObject({ format: 1, index: 7, parts: ["archive"], isPlain: true });
});

test("the list and the archive's names are written the same", async () => {
  const file = join(newFolder(), "book.backup");
  const data = backupOfState({ index: 7, at: 1, version: 3 }, Readable.from([Buffer.of(1)]));
  await writeBackup({ data, publicKeys: [await publicKeyOf(KEY)] }, file, () =>
    Promise.resolve({ archive: {}, isPlain: true as const }),
  );
  expect(JSON.parse(readFileSync(partsFile(file), "utf8"))).toEqual(partsOf(GOLDEN));
  expect(encryptedNameOf({ number: 3, hash: "ab".repeat(32) }, ["k7x2m9qd"])).toBe(
    "00000003-abababababababab.segment.fbf2ad8a.age",
  );
});
