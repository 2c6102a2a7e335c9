import * as fc from "fast-check";
import { expect, test } from "vitest";
import { createMachine } from "../src/index.ts";
import { decodeState, encodeState } from "../src/plain-state/state-codec.ts";

const machineOf = <State extends object>(initial: State) => createMachine({ initial, apply: () => null });

test("any plain state comes back as it was", async () => {
  const values = fc.anything({
    withBigInt: true,
    withDate: true,
    withMap: true,
    withSet: true,
    withNullPrototype: true,
    maxDepth: 3,
  });
  await fc.assert(
    fc.property(values, (value) => {
      const { state } = machineOf({ value });
      expect(state).toEqual({ value });
      expect(encodeState(state)).toBe(encodeState({ value }));
    }),
    { seed: 1, numRuns: 100 },
  );
});

test("the first format keeps its text, and an object in two places stays one", () => {
  const golden = String.raw`["raft-store state 1",["array",["object","__proto__",["number","-0"]],["map","\ud800",["same",1]],["set",["bigint","7"],["undefined"]],["date",5],["bytes","AQ=="],["buffer","Ag=="],["dictionary"],["same",0]]]`;
  const job = { ["__proto__"]: -0 };
  const state: unknown[] = [
    job,
    new Map([["\ud800", job]]),
    new Set([7n, undefined]),
    new Date(5),
    Uint8Array.of(1),
    Buffer.of(2),
    Object.create(null),
  ];
  state.push(state);
  expect(encodeState(state)).toBe(golden);
  expect(encodeState(decodeState(golden) as object)).toBe(golden);
  expect(() => decodeState("17")).toThrow("not written by createMachine");
});

test.each<[string, object]>([
  ["state.jobs[0].run cannot be saved, because it is a function", { jobs: [{ run: Date.now }] }],
  [
    "state.links.ann cannot be saved, because it is an instance of URL",
    { links: new Map([["ann", new URL("http://a")]]) },
  ],
  [
    "computed field total",
    {
      get total() {
        return 1;
      },
    },
  ],
  ["stray field ann", Object.assign(new Map(), { ann: 1 })],
  ["gaps or named fields", Object.assign([], { 3: 1 })],
  ["500 levels deep", JSON.parse("[".repeat(502) + "]".repeat(502))],
])("a state is refused by name: %s", (words, initial) => {
  expect(() => machineOf(initial)).toThrow(words);
});
