// @module-tag feature
import { expect, it } from "vitest";
import { createProgram } from "../../src/operator/program.ts";
import { runProgram } from "./support/run-program.ts";

const names = createProgram({}, process.stdout, process.stderr).commands.map((command) => command.name());
const describedIn = (help: string): string[] => help.match(/(?<=^ {2})(?!quorumbook)[a-z][a-z-]+/gm) ?? [];

it("--help describes ten commands that exist, names the others, and says how to see all", async () => {
  const { out, error } = await runProgram(["--help"]);
  expect(error).toBeUndefined();
  expect(describedIn(out)).toHaveLength(10);
  expect(names).toEqual(expect.arrayContaining(describedIn(out)));
  expect(out.split(/[\s,]+/)).toEqual(expect.arrayContaining(names));
  expect(out).toContain("quorumbook help ");
});

it("help describes all commands, or the one that it is given", async () => {
  expect(describedIn((await runProgram(["help"])).out)).toEqual(expect.arrayContaining(names));
  expect((await runProgram(["help", "score"])).out).toMatch(/^Usage: quorumbook score /);
});
