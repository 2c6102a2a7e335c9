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

test("the whole client runs there too, without what the page supplies", async () => {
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

test("the supplied Map.groupBy groups as the standard's does", async () => {
  const group = () => [...Map.groupBy(new Set(["a", "bb", "c", "d"]), (word, at) => word.length + at)];
  const [expected, own] = [group(), Object.getOwnPropertyDescriptor(Map, "groupBy")];
  onTestFinished(() => void Object.defineProperty(Map, "groupBy", own ?? {}));
  Reflect.deleteProperty(Map, "groupBy");
  await import(new URL("../src/old-browsers.ts", import.meta.url).href);
  expect(group()).toEqual(expected);
});
