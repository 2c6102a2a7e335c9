import { expect, test } from "vitest";
import { OUTPUT_KINDS, outputKindOf } from "../../src/lib/closed-output.ts";
import { createProgram } from "../../src/operator/program.ts";

test("only commands that exist have a kind", async () => {
  const names = (await createProgram({}, process.stdout, process.stderr)).commands.flatMap((one) => [
    one.name(),
    ...one.commands.map((sub) => `${one.name()} ${sub.name()}`),
  ]);
  expect(
    Object.values(OUTPUT_KINDS)
      .flat()
      .filter((name) => !names.includes(name)),
  ).toEqual([]);
});

test("a command that declares nothing finishes its work", () => {
  expect(outputKindOf("a new command", {})).toBe("finish");
});
