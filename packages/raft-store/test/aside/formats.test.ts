// These bytes are on disks and wires, so they never change.
import { mkdtempDisposable, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ENTRY_TYPES } from "../../src/core/entry.ts";
import { decodeVerdict, encodeVerdict } from "../../src/core/verdict.ts";
import { describeFailure, logIndex, readFailure } from "../../src/index.ts";
import { writeFailure } from "../../src/storage/halt-files.ts";
import { nodeFileSystem } from "../../src/storage/node-file-system.ts";
import { decodeMessage, encodeMessage } from "../../src/transport/message-codec.ts";

const SET_ASIDE = { release: "1", error: "Error: a bug", subject: [3] };

test("a verdict is the seventh type of entry, and holds JSON", () => {
  const verdict = { index: logIndex(7), setAside: SET_ASIDE };
  const bytes = Buffer.from('{"index":7,"setAside":{"release":"1","error":"Error: a bug","subject":[3]}}');
  expect(ENTRY_TYPES.indexOf("verdict")).toBe(6);
  expect(Buffer.from(encodeVerdict(verdict))).toEqual(bytes);
  expect(decodeVerdict(bytes)).toEqual(verdict);
});

test("a report is the message 22", () => {
  const message = { type: "HaltReport", data: Buffer.from("{}") } as const;
  const bytes = Buffer.concat(encodeMessage(message));
  expect(bytes.toString("hex")).toBe("167b7d");
  expect(decodeMessage(bytes)).toMatchObject({ type: "HaltReport", data: { length: 2 } });
});

test("a failure is stored with a checksum, and a changed one is damage", async () => {
  await using folder = await mkdtempDisposable(join(tmpdir(), "raft-store-"));
  const path = join(folder.path, "failure.json");
  const failure = { index: logIndex(7), ...SET_ASIDE, isFresh: false };
  await writeFailure(nodeFileSystem, folder.path, failure);
  const text = await readFile(path, "utf8");
  expect(JSON.parse(text)).toEqual({ ...failure, crc: 235_309_340 });
  expect(await readFailure(folder.path)).toEqual(failure);
  await writeFile(path, text.replace("false", "true"));
  await expect(readFailure(folder.path)).rejects.toMatchObject({ code: "RAFT_STORAGE_CORRUPT" });
});

test.each([
  ["a full disk", Object.assign(new Error("no space"), { syscall: "write" })],
  [
    "a lack of memory behind another error",
    new Error("no row", { cause: new RangeError("Array buffer allocation failed") }),
  ],
  ["a full stack", new RangeError("Maximum call stack size exceeded")],
])("%s is not the command's fault", (_, error) => {
  expect(describeFailure(error, { release: "1", subjectOf: () => [3] })).toBeUndefined();
});

test("any other error is, unless the machine names no subject", () => {
  expect(describeFailure(new Error("a bug"), { release: "1", subjectOf: () => [3] })).toEqual(SET_ASIDE);
  expect(describeFailure(new Error("a bug"), { release: "1", subjectOf: () => undefined })).toBeUndefined();
});
