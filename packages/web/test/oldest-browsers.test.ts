import { fileURLToPath } from "node:url";
import { build } from "vite";
import { expect, onTestFinished, test } from "vitest";
import { checkOldestBrowsers, tooNewIn } from "../oldest-browsers.ts";

test.each([
  "Object.groupBy(a,b)",
  "a.union(b)",
  "a.b.getSetCookie()",
  "a.values().map(b)",
  "RegExp(`(?<=a)b`)",
])("the build refuses %s", (code) => {
  expect(tooNewIn(code)).toHaveLength(1);
});

test("it takes what is supplied, old or guarded", () => {
  expect(tooNewIn("Map.groupBy(a,b);Object.values(a).map(b);a.checkVisibility?.()")).toEqual([]);
});

test("the whole client runs on iOS 16, without what the page supplies", async () => {
  const entry = fileURLToPath(new URL("../../client/src/index.ts", import.meta.url));
  const built = await build({
    configFile: false,
    logLevel: "silent",
    resolve: { conditions: ["@quorumbook/source", "browser"] },
    plugins: [checkOldestBrowsers()],
    build: { write: false, lib: { entry, formats: ["iife"], name: "client" } },
  });
  const code = [built]
    .flat()
    .map((each) => ("output" in each ? each.output[0].code : ""))
    .join("");
  expect(code).toContain("getSetCookie");
  expect(code).not.toMatch(/groupBy|toWellFormed/);
});

test("the supplied functions work as the standard's do", async () => {
  const numbers = Object.freeze([3, 10, 2]);
  const use = () => [
    [...Map.groupBy(new Set(["a", "bb", "c", "d"]), (word, at) => word.length + at)],
    [
      numbers.toSorted((a, b) => a - b),
      numbers.toReversed(),
      numbers.toSpliced(1),
      numbers.toSpliced(1, 1, 7, 8),
    ],
    [numbers.with(0, 5), numbers.with(2, 5), Object.keys(Array.prototype)],
  ];
  const expected = use();
  const remove = (owner: object, name: string): void => {
    const own = Object.getOwnPropertyDescriptor(owner, name);
    onTestFinished(() => void Object.defineProperty(owner, name, own ?? {}));
    Reflect.deleteProperty(owner, name);
  };
  remove(Map, "groupBy");
  remove(AbortSignal, "timeout");
  for (const name of ["toSorted", "toReversed", "toSpliced", "with"]) remove(Array.prototype, name);
  await import(new URL("../src/page/old-browsers.ts", import.meta.url).href);
  expect(use()).toEqual(expected);
  const signal = AbortSignal.timeout(1);
  await expect.poll(() => signal.reason as unknown).toMatchObject({ name: "TimeoutError" });
});
