// @module-tag feature
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { amount, createBook, logIndex, minorUnits, unixMillis, userId } from "@quorumbook/betting-core";
import { setFault } from "@quorumbook/betting-core/internal";
import { expect, onTestFinished, test } from "vitest";
import { writeReport } from "../../src/operator/bugs/write-report.ts";
import { runProgram } from "./support/run-program.ts";

async function newFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-bug-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  return folder;
}

test("a failure that only the real book has is reported by its place, without its message", async () => {
  const path = join(await newFolder(), "report.gz");
  const book = createBook({ openingBankroll: minorUnits(1_000), version: 5 });
  setFault(book, function brokenRule(_work, command) {
    throw new RangeError(`no luck for\n    at ${command?.actor} (mail.ts:1:1)`);
  });
  const command = { type: "deposit", actor: userId("ann@example.org"), amount: amount(5) } as const;
  const entry = { index: logIndex(1), at: unixMillis(1_800_000_000_000) };
  const { place, message } = await writeReport(path, { book, command, entry });
  expect({ name: place?.name, message }).toEqual({ name: "RangeError", message: null });
  expect(place?.stack[0]).toMatch(/^brokenRule \(bug-report\.test\.ts[^/]*:\d+:\d+\)$/);
  expect(gunzipSync(await readFile(path)).toString("latin1")).not.toMatch(/example|luck/);
  expect(new Error("later").stack).toMatch(/^Error: later\n/);

  const replayed = await runProgram(["replay-bug", path]);
  expect(replayed.out).toContain('"actor":"x0"');
  expect(replayed.error).toMatchObject({ exitCode: 3 });
});

test("an entry that was refused for an earlier failure gets no report", async () => {
  const folder = await newFolder();
  const book = createBook({ openingBankroll: minorUnits(1_000), version: 5 });
  const command = { type: "deposit", actor: userId("ann"), key: "one", amount: amount(5) } as const;
  const entryAt = (index: number) => ({ index: logIndex(index), at: unixMillis(1_800_000_000_000) });
  book.setAside(command, entryAt(1), { kind: "request" });
  await expect(writeReport(join(folder, "report.gz"), { book, command, entry: entryAt(2) })).rejects.toThrow(
    "entry 2 was not tried",
  );
  expect(await readdir(folder)).toEqual([]);
});

test("both commands say what is wrong with their input", async () => {
  const folder = await newFolder();
  await writeFile(join(folder, "notes.txt"), "no report");
  const errorOf = async (...words: string[]) => String((await runProgram(words)).error);
  expect(await errorOf("bug-report", "--data", join(folder, "none"))).toContain("there is no folder");
  expect(await errorOf("bug-report", "--data", join(folder, "notes.txt"))).toContain("there is no folder");
  expect(await errorOf("bug-report", "--data", folder)).toContain("no entry has failed");
  expect(await errorOf("bug-report", "7", "--data", folder)).toContain("no command at entry 7");
  expect(await errorOf("replay-bug", join(folder, "notes.txt"))).toContain("is not a bug report");
});
