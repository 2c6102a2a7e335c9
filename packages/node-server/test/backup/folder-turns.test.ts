import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { FolderTurns } from "../../src/backup/places/folder-turns.ts";

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(process, "on").mockReturnThis();
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

function hangingCalls() {
  const turns = new FolderTurns();
  const begun: { folder: string; answer: (value: string) => void }[] = [];
  const hang = (folder: string, undo?: (late: string) => void) =>
    turns
      .run(folder, () => new Promise<string>((answer) => begun.push({ folder, answer })), undo)
      .catch((error: Error) => error.message);
  return { turns, begun, hang };
}

test("however many folders hang, and however often they are asked, they keep two threads", async () => {
  const { begun, hang } = hangingCalls();
  const answers = ["/a", "/a", "/b", "/c", "/d", "/b"].map((folder) => hang(folder));
  await vi.advanceTimersByTimeAsync(60_000);
  expect(begun.map(({ folder }) => folder)).toEqual(["/a", "/b"]);
  expect((await Promise.all(answers)).slice(1, 4)).toEqual([
    "/a does not respond",
    "/b does not respond",
    expect.stringMatching(/^\/c cannot be used while a call to \/a and \/b hangs/),
  ]);
});

test("other folders that hang never hold up the book's own store", async () => {
  const { turns, begun, hang } = hangingCalls();
  turns.keepThreadFor("/own");
  void hang("/a");
  void hang("/b");
  expect(await turns.run("/own", async () => "stored")).toBe("stored");
  expect(begun.map(({ folder }) => folder)).toEqual(["/a"]);
});

test("a folder that comes back gets what it was owed, in order, and works again", async () => {
  const { turns, begun, hang } = hangingCalls();
  const done: string[] = [];
  const opening = hang("/a", (late) => done.push(`undo ${late}`));
  turns.runAnyway("/a", async () => done.push("close"));
  await vi.advanceTimersByTimeAsync(59_000);
  expect(await hang("/a")).toBe("/a does not respond");
  await vi.advanceTimersByTimeAsync(1_000);
  expect([await opening, done]).toEqual(["/a does not respond", []]);
  begun[0]!.answer("open");
  await vi.advanceTimersByTimeAsync(0);
  await turns.run("/a", async () => done.push("next"));
  expect(done).toEqual(["undo open", "close", "next"]);
});
