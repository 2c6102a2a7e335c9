// @module-tag linux
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { newFolder } from "@quorumbook/test-support";
import { expect, test } from "vitest";
import {
  DamagedFile,
  readDisposable,
  readDurable,
  writeDurably,
  writeDurablySync,
} from "../src/platform/files.ts";

test.each(["", "\0\0\0", '{"secret":"hu', "null", "7"])(
  "the content %j is absence in a disposable file, and damage in a durable one",
  (content) => {
    const path = join(newFolder(), "file.json");
    writeFileSync(path, content);
    expect(readDisposable(path)).toBeUndefined();
    expect(() => readDurable(path, "Delete it")).toThrow(new DamagedFile(path, "Delete it"));
  },
);

test("a missing file is absent in both kinds, and only a disposable one may be a folder", () => {
  const path = join(newFolder(), "file.json");
  expect([readDisposable(path), readDurable(path, "")]).toEqual([undefined, undefined]);
  mkdirSync(path);
  expect(readDisposable(path)).toBeUndefined();
  expect(() => readDurable(path, "")).toThrow("EISDIR");
});

test("a write that fails midway leaves the old file, and no draft", async () => {
  const folder = newFolder();
  const path = join(folder, "file");
  await writeDurably(path, "old");
  async function* half() {
    yield Buffer.from("ne");
    throw new Error("the source has failed");
  }
  await expect(writeDurably(path, half())).rejects.toThrow("the source has failed");
  expect([readdirSync(folder), readFileSync(path, "utf8"), statSync(path).mode & 0o777]).toEqual([
    ["file"],
    "old",
    0o600,
  ]);
});

test("a file that must be new replaces nothing", () => {
  const folder = newFolder();
  const path = join(folder, "key");
  writeDurablySync(path, "first", { mustBeNew: true });
  expect(() => writeDurablySync(path, "second", { mustBeNew: true })).toThrow("EEXIST");
  expect([readdirSync(folder), readFileSync(path, "utf8")]).toEqual([["key"], "first"]);
});
