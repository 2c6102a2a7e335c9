import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { newFolder } from "@quorumbook/test-support";
import { expect, it, onTestFinished, vi } from "vitest";
import { COPY_PREFIX, DataFolder, readMarker, writeMarker } from "../../src/data-folder/data-folder.ts";
import { pruneCopies } from "../../src/data-folder/old-books.ts";
import { commitReplacement, stagedFolder } from "../../src/data-folder/replacement.ts";
import { recoverBook } from "../../src/operator/recover/recover-book.ts";

/** Starts a book, which writes `bet` into its node's folder. Returns where the old book has gone. */
function start(path: string, bet: string, { fresh = true, isPlain = false, isRoom = false } = {}) {
  const folder = DataFolder.open(path, { nodes: 1, nodesDefault: 1, log: "raft-store", fresh, isRoom });
  const copy = folder.begin({ isPlain });
  folder.release();
  mkdirSync(join(path, "node1"), { recursive: true });
  writeFileSync(join(path, "node1", "bets"), bet, { flag: "a" });
  return copy as string;
}
const betsIn = (path: string) => readFileSync(join(path, "node1", "bets"), "utf8");

it("--fresh moves the old book with its marker into a folder that starts by itself", () => {
  const path = newFolder();
  expect(start(path, "old")).toBeUndefined();
  const marker = readMarker(path);
  const copy = start(path, "new");
  expect(readMarker(copy)).toEqual(marker);
  expect(readMarker(path)?.clusterId).not.toBe(marker?.clusterId);
  expect(start(copy, ", again", { fresh: false })).toBeUndefined();
  expect([betsIn(copy), betsIn(path)]).toEqual(["old, again", "new"]);
});

it.each([[[]], [["node1"]], [["quorumbook.json"]], [["node1", "quorumbook.json"]]])(
  "the next start finishes a --fresh that was interrupted after it had moved %j",
  (moved: string[]) => {
    const path = newFolder();
    start(path, "old");
    const marker = readMarker(path)!;
    mkdirSync(stagedFolder(path), { recursive: true });
    writeMarker(stagedFolder(path), { ...marker, clusterId: "staged" });
    commitReplacement(path, ["node1"], COPY_PREFIX);
    const copy = join(path, JSON.parse(readFileSync(join(path, "recover.unfinished"), "utf8")).aside);
    mkdirSync(copy);
    for (const name of moved) renameSync(join(path, name), join(copy, name));
    expect(start(path, "new", { fresh: false })).toBe(copy);
    expect([betsIn(copy), readMarker(copy), betsIn(path)]).toEqual(["old", marker, "new"]);
  },
);

it("recover finishes an interrupted --fresh, and says that the old files are the book", async () => {
  const path = newFolder();
  start(path, "old");
  mkdirSync(stagedFolder(path), { recursive: true });
  writeMarker(stagedFolder(path), { ...readMarker(path)!, clusterId: "staged" });
  commitReplacement(path, ["node1"], COPY_PREFIX);
  const answer = vi.fn();
  await recoverBook({ env: { QUORUMBOOK_DATA: path } } as never, {}, { answer } as never);
  const [{ aside }, text] = answer.mock.calls[0]!;
  expect(betsIn(aside)).toBe("old");
  expect(text).toMatch(/is now empty.*\n.*To get it back.*\n.*before-fresh-.* start/);
  expect(text).not.toContain("Delete them");
});

it("only unused copies of plain books and rooms are pruned, and the latest three of them stay", async () => {
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const path = newFolder();
  mkdirSync(join(path, "aside-2020"));
  for (const bet of [
    "real",
    "used",
    "plain with a cashier",
    "plain 1",
    "room 1",
    "plain 2",
    "room 2",
    "real 2",
    "plain 3",
    "last",
  ]) {
    vi.advanceTimersByTime(1_000);
    const copy = start(path, bet, { isPlain: /plain|used/.test(bet), isRoom: bet.startsWith("room") });
    if (copy !== undefined && betsIn(copy) === "used") start(copy, "", { fresh: false, isPlain: true });
    if (copy !== undefined) await pruneCopies(path, copy, async (one) => !betsIn(one).includes("cashier"));
  }
  const copies = readdirSync(path).filter((name) => name.startsWith(COPY_PREFIX));
  expect(copies.map((name) => betsIn(join(path, name)))).toEqual([
    "real",
    "used",
    "plain with a cashier",
    "plain 2",
    "room 2",
    "real 2",
    "plain 3",
  ]);
  expect(existsSync(join(path, "aside-2020"))).toBe(true);
});
