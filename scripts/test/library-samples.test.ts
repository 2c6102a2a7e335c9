// @module-tag long
// What a user copies from the libraries' pages, and two copies of a library.
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { newFolder } from "@quorumbook/test-support";
import { expect, test } from "vitest";

const root = join(import.meta.dirname, "../..");
const { bundleLibrary, furtherEntriesOf } = (await import(
  new URL("../bundle-libraries.mjs", import.meta.url).href
)) as {
  bundleLibrary: (name: string, file: string) => Promise<void>;
  furtherEntriesOf: (name: string) => string[];
};
const samples = globSync(["README.md", "packages/*/README.md", "docs/guides/*.md", "examples/*/*.ts"], {
  cwd: root,
});
const samplesWith = (isWrong: (text: string) => boolean) =>
  samples.filter((path) => isWrong(readFileSync(join(root, path), "utf8")));

test("samples import from the package quorumbook, which pack:libraries renames for its own packages", () => {
  expect(samplesWith((text) => text.includes('from "@quorumbook/'))).toEqual([]);
});

test("instanceof holds for every error class across two copies of its library, and for no other class", async () => {
  type ErrorClass = new () => Error;
  const classesOfCopy = async (): Promise<Map<string, ErrorClass>> => {
    const folder = newFolder();
    writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
    const classes = new Map<string, ErrorClass>();
    for (const name of ["betting-core", "client", "raft-store"]) {
      await bundleLibrary(name, join(folder, `${name}.js`));
      for (const entry of [name, ...furtherEntriesOf(name).map((further) => `${name}-${further}`)]) {
        const exported = createRequire(import.meta.url)(join(folder, `${entry}.js`)) as Record<
          string,
          ErrorClass
        >;
        for (const [key, value] of Object.entries(exported))
          if (value?.prototype instanceof Error) classes.set(`${name} ${key}`, value);
      }
    }
    return classes;
  };
  const [one, other] = [await classesOfCopy(), await classesOfCopy()];
  const errorOf = (errorClass: ErrorClass): unknown => Reflect.construct(Error, [], errorClass);
  const matches = (value: unknown) =>
    [...other].filter(([, each]) => value instanceof each).map(([name]) => name);
  expect(one.size).toBeGreaterThanOrEqual(11);
  for (const [name, errorClass] of one) {
    class Subclass extends errorClass {}
    expect(errorClass).not.toBe(other.get(name));
    expect([matches(errorOf(errorClass)), matches(errorOf(Subclass))]).toEqual([[name], [name]]);
    expect([errorClass, Subclass].map((each) => errorOf(each) instanceof Subclass)).toEqual([false, true]);
  }
  for (const value of [new Error("other"), { name: "Refusal" }, "Refusal", null, undefined])
    expect(matches(value)).toEqual([]);
});
