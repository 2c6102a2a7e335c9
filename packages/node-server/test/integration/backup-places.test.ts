import { randomBytes } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { startS3 } from "@quorumbook/test-support";
import { afterAll, describe, expect, test } from "vitest";
import { placeOf } from "../../src/backup/places/place.ts";

const folder = await mkdtemp(join(tmpdir(), "quorumbook-places-"));
const s3 = await startS3(join(folder, "s3"), "bucket");
afterAll(async () => {
  await s3?.stop();
  await rm(folder, { recursive: true, force: true });
});

describe.each([
  { name: "a folder", address: join(folder, "place") },
  ...(s3 === undefined ? [] : [{ name: "S3", address: "s3://bucket/my books/one" }]),
])("$name", ({ address }) => {
  const place = placeOf(address, s3?.env ?? {}, "the address");
  const namesIn = (prefix: string, after?: string) => Array.fromAsync(place.list(prefix, after));

  test.each([0, 8 << 20, (17 << 20) + 1])("keeps an object of %i bytes", async (length) => {
    const bytes = randomBytes(length);
    await place.put(`sizes/${length}`, Readable.from([bytes.subarray(0, 5), bytes.subarray(5)]));
    expect((await buffer((await place.get(`sizes/${length}`))!)).equals(bytes)).toBe(true);
  });

  test("has nothing of an object whose source failed", async () => {
    async function* failing() {
      yield Buffer.alloc(9 << 20);
      throw new Error("the source failed");
    }
    await expect(place.put("failed/one", failing())).rejects.toThrow("the source failed");
    expect([await place.get("failed/one"), await namesIn("failed/")]).toEqual([undefined, []]);
  });

  test("lists in order from any name on, and removes", async () => {
    const names = ["a/1", "a/2", "b/1", "b/3", "c/1"];
    for (const name of names.toReversed()) await place.put(`list/${name}`, Readable.from([Buffer.of(1)]));
    expect(await namesIn("list/")).toEqual(names);
    expect(await namesIn("list/", "b/2")).toEqual(["b/3", "c/1"]);
    await place.remove(["list/a/1", "list/c/1", "list/never"]);
    expect(await namesIn("list/")).toEqual(["a/2", "b/1", "b/3"]);
  });
});
