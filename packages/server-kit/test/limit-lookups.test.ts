import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { limitedLookup } from "../src/limit-lookups.ts";
import { FOLDER_THREADS, lookupThreads } from "../src/thread-budget.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function nameServer(threads = 1) {
  const asked: { name: string; answer: (error: null, address: string) => void }[] = [];
  const lookup = limitedLookup(
    (name, _options, answer) => void asked.push({ name, answer }),
    () => threads,
  );
  const find = (name: string) =>
    new Promise((resolve) => lookup(name, {}, (error, address) => resolve(error?.code ?? address)));
  return { asked, find, names: () => asked.map(({ name }) => name) };
}

test("a name server that hangs keeps one thread, and is not asked for those who have given up", async () => {
  const { asked, find, names } = nameServer();
  const answers = ["a.example", "a.example", "b.example"].map(find);
  void find("127.0.0.1");
  await vi.advanceTimersByTimeAsync(10_000);
  expect(await Promise.all(answers)).toEqual(["EAI_AGAIN", "EAI_AGAIN", "EAI_AGAIN"]);
  asked[0]!.answer(null, "192.0.2.1");
  expect(names()).toEqual(["a.example", "127.0.0.1"]);
});

test("a slow name delays no other, however often it is asked for", async () => {
  const { asked, find, names } = nameServer(2);
  for (let times = 0; times < 3; times++) void find("hangs.example");
  const found = find("db.example");
  expect(names()).toEqual(["hangs.example", "db.example"]);
  asked[1]!.answer(null, "192.0.2.1");
  expect(await found).toBe("192.0.2.1");
});

test.each([4, 5, 6, 8, 12, 64])("hanging lookups and folders leave the log a thread of %i", (size) => {
  expect(lookupThreads(size, 4) + FOLDER_THREADS).toBeLessThan(size);
});

test("a name is asked each time, and gets its last answer only if the new one is late", async () => {
  const { asked, find } = nameServer();
  for (const [place, address] of ["192.0.2.1", "192.0.2.2"].entries()) {
    const found = find("db.example");
    asked[place]!.answer(null, address);
    expect(await found).toBe(address);
  }
  void find("hangs.example");
  const late = find("db.example");
  await vi.advanceTimersByTimeAsync(1_000);
  expect(await late).toBe("192.0.2.2");
});
