import { expect, onTestFinished, test, vi } from "vitest";
import { Listeners } from "../../src/driver/listeners.ts";
import type { RaftEvent } from "../../src/index.ts";
import { printUnhandled } from "../../src/print-unhandled.ts";

test("early warnings wait for a listener that takes warnings", () => {
  const listeners = new Listeners({ endOfTurn: (work) => work() });
  const fatal: RaftEvent[] = [];
  const all: RaftEvent[] = [];
  listeners.warn("first");
  listeners.add((event) => fatal.push(event), "fatal");
  listeners.warn("second");
  listeners.add((event) => all.push(event));
  expect(fatal).toEqual([]);
  expect(all).toMatchObject([{ message: "first" }, { message: "second" }]);
});

test.each([
  ["ready", ["warning", "fatal", "warning"]],
  ["warning", ["fatal"]],
  ["fatal", ["warning", "warning"]],
  [undefined, []],
] as const)("with a listener for %s, the fallback gets %j", (only, expected) => {
  const listeners = new Listeners({ endOfTurn: (work) => work() });
  const unhandled: string[] = [];
  listeners.warn("during the start");
  listeners.emit({ type: "fatal", error: new Error("during the start") });
  listeners.add(() => undefined, only);
  listeners.onUnhandled(({ type }) => unhandled.push(type));
  listeners.warn("later");
  expect(unhandled).toEqual(expected);
});

test("a minute prints ten different warnings, and always the fatal error", () => {
  const printed = vi.spyOn(console, "error").mockImplementation(() => undefined);
  onTestFinished(() => printed.mockRestore());
  let nowMs = 0;
  const print = printUnhandled("a", () => nowMs);
  for (; nowMs < 60_000; nowMs += 100)
    print({ type: "warning", message: `second\n${Math.floor(nowMs / 1000)}` });
  print({ type: "fatal", error: new Error("disk") });
  print({ type: "warning", message: "second\n0" });
  expect(printed.mock.calls.map(([line]) => line)).toEqual([
    ...Array.from({ length: 10 }, (_, second) => `raft-store a: second ${second}`),
    expect.stringContaining("further warnings are hidden"),
    "raft-store a: the node has stopped.",
    "raft-store a: second 0",
  ]);
});
