import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { expect, test } from "vitest";
import { checkEncrypted, createBackupKey, encrypt } from "../src/index.ts";

const keys = [(await createBackupKey()).publicKey, (await createBackupKey()).publicKey];
const encrypted = (bytes: number) => buffer(encrypt([Buffer.alloc(bytes, 7)], keys));
const checked = (...pieces: Buffer[]) => buffer(checkEncrypted(Readable.from(pieces), "the accounts"));

test.each([1, 65_535, 65_536, 65_537, 131_072])("a file of %i bytes passes unchanged", async (bytes) => {
  const file = await encrypted(bytes);
  expect((await checked(file.subarray(0, 9), file.subarray(9, 200), file.subarray(200))).equals(file)).toBe(
    true,
  );
});

test("nothing, a web page, and a file without content are refused", async () => {
  await expect(checked()).rejects.toThrow(
    "the accounts came as 0 bytes that are not a complete encrypted file",
  );
  await expect(checked(Buffer.from("<html>".repeat(100)))).rejects.toThrow("came as 600 bytes");
  await expect(checked(await encrypted(0))).rejects.toThrow("not a complete encrypted file");
});

test("a file that ends in its header, or in the tag of a chunk, is refused", async () => {
  const file = await encrypted(65_537);
  for (const length of [30, 250, file.length - 16, file.length - 1])
    await expect(checked(file.subarray(0, length))).rejects.toThrow("not a complete encrypted file");
});
