import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { oneAtATime } from "../src/limit-lookups.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function nameServer() {
  const asked: { name: string; answer: (error: null, address: string) => void }[] = [];
  const lookup = oneAtATime((name, _options, answer) => void asked.push({ name, answer }));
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
