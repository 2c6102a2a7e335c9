// @module-tag feature
// @module-tag linux
// Segment files: their bytes, and what becomes of damage.
import { mkdtemp, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { expect, it, onTestFinished } from "vitest";
import { ArchiveFolder } from "../../src/segments/archive-folder.ts";

const BLOCKS = ["first", "", "the third block"].map((text) => Buffer.from(text));
/** Version 1 of the file. Once released, it must never change. */
const GOLDEN = {
  name: "00000007-784d84195ee6092b.segment",
  hex: [
    "666972737474686520746869726420626c6f636b",
    "05000000a7937b64b8caa58f03721bb6bacf5c78cb235febe0e70b1b84cd99541461a08e",
    "00000000e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
    "0f0000000cc51c7f066215923d53f4bfba409a518175e71cdc45f7376ef1c847584aff33",
    "03000000070000000100000051424152",
  ].join(""),
};

async function emptyFolder(): Promise<ArchiveFolder> {
  const parent = await mkdtemp(join(tmpdir(), "quorumbook-archive-"));
  onTestFinished(() => rm(parent, { recursive: true }));
  return new ArchiveFolder(join(parent, "archive"));
}

async function withSegment(blocks: readonly Uint8Array[] = BLOCKS) {
  const folder = await emptyFolder();
  const segment = {
    number: 7,
    hash: await folder.write(7, Readable.from(blocks.map((block) => new Uint8Array(block)))),
  };
  return { folder, segment, path: folder.pathOf(segment) };
}

const unavailable = expect.objectContaining({ code: "ARCHIVE_UNAVAILABLE", segment: 7 });

it("a file keeps its name and bytes, and only its owner can read it", async () => {
  const { folder, segment, path } = await withSegment();
  expect({ name: (await folder.list())[0], hex: (await readFile(path)).toString("hex") }).toEqual(GOLDEN);
  expect(BLOCKS.map((_, block) => folder.read(segment, block))).toEqual(BLOCKS);
  expect((await stat(path)).mode & 0o777).toBe(0o600);
});

it("a changed byte at any place is noticed, and never shown", async () => {
  const { folder, segment, path } = await withSegment();
  const sound = await readFile(path);
  for (let at = 0; at < sound.length; at++) {
    await writeFile(path, sound.with(at, sound[at]! ^ 0x10));
    await expect(folder.check(segment), `byte ${at}`).rejects.toEqual(unavailable);
    const fresh = new ArchiveFolder(folder.path);
    expect(() => BLOCKS.map((_, block) => fresh.read(segment, block)), `byte ${at}`).toThrow(unavailable);
  }
});

it("a file that is cut short, too long or missing is noticed", async () => {
  const { folder, segment, path } = await withSegment();
  const sound = await readFile(path);
  for (const bytes of [
    sound.subarray(0, 0),
    sound.subarray(0, -1),
    sound.subarray(1),
    Buffer.concat([sound, sound]),
  ]) {
    await writeFile(path, bytes);
    await expect(folder.check(segment)).rejects.toEqual(unavailable);
  }
  await rm(path);
  expect(() => folder.read(segment, 0)).toThrow(/the file is missing/);
});

it("a copy gets its name only if it is sound", async () => {
  const large = [1, 2, 3].map((fill) => Buffer.alloc(200_000 * fill, fill));
  const { folder, segment, path } = await withSegment(large);
  const other = await emptyFolder();
  const sound = await readFile(path);
  await expect(
    other.receive(segment, Readable.from([Buffer.from(sound).fill(9, 300_000, 300_001)])),
  ).rejects.toThrow(/damaged/);
  expect(await readdir(other.path)).toEqual([]);
  await other.receive(segment, folder.pieces(segment));
  expect((await readFile(other.pathOf(segment))).equals(sound)).toBe(true);
});
