import { readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { newFolder } from "@quorumbook/test-support";
import { expect, test } from "vitest";
import { explained } from "../../src/lib/run-command.ts";

const ADVICE = "Check that path, and that its disk is mounted";
const messageOf = (work: Promise<unknown>) => work.catch((error: unknown) => explained(error)?.message);

test("a missing file is named without the system's code", async () => {
  const file = join(newFolder(), "book.backup");
  expect(await messageOf(readFile(file))).toBe(`${file} does not exist. ${ADVICE}`);
});

test("a file that cannot be created blames its folder", async () => {
  const folder = join(newFolder(), "reports");
  expect(await messageOf(writeFile(join(folder, "day.csv"), ""))).toBe(
    `the folder ${folder} does not exist. ${ADVICE}`,
  );
});

test("a file that cannot be moved into a missing folder is not called missing", async () => {
  const folder = newFolder();
  const [file, target] = [join(folder, "day.csv"), join(folder, "reports", "day.csv")];
  await writeFile(file, "");
  expect(await messageOf(rename(file, target))).toContain(`'${file}' -> '${target}'`);
});
