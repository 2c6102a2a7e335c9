import { readFileSync } from "node:fs";
import { stripTypeScriptTypes } from "node:module";
import { expect, test } from "vitest";
import { mutated } from "../../src/mutants/import-mutated.ts";
import { MUTANTS, replacementsOf, SCRIPTED_MUTANTS } from "../../src/mutants/mutants.ts";

const source = (file: string): string =>
  readFileSync(new URL(`../../src/${file}.ts`, import.meta.url), "utf8");

test.each([...MUTANTS, ...SCRIPTED_MUTANTS])("the bug %s is valid code, with types or without", (mutant) => {
  const replacements = replacementsOf(mutant);
  for (const file of new Set(replacements.map(([name]) => name))) {
    const here = replacements.filter(([name]) => name === file);
    const sound = source(file);
    expect(here.reduce(mutated, sound)).not.toBe(sound);
    // The published package holds no types.
    stripTypeScriptTypes(here.reduce(mutated, stripTypeScriptTypes(sound)));
  }
});

test("a mutant whose source line has changed fails to load", () => {
  expect(() => mutated("one two", ["core/x", "three", ""])).toThrow(
    "expected one match in core/x, found 0: three",
  );
  expect(() => mutated("one one", ["core/x", "one", ""])).toThrow("found 2");
  expect(mutated("a(\n  b,\n)", ["core/x", "( b, )", "$&"])).toBe("a$&");
});
