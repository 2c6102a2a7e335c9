import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  BOOK_VERSION,
  amount,
  createBook,
  logIndex,
  minorUnits,
  restoreBook,
  unixMillis,
  userId,
} from "@quorumbook/betting-core";
import { expect, onTestFinished, test } from "vitest";
import { readFailureFile } from "../../src/failures/failure-file.ts";
import { FailureKeeper, keptFailurePath } from "../../src/failures/kept-failures.ts";

test("a node keeps its three newest failures, each with the book before it, and only warns if it cannot", async () => {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-failures-"));
  const remove = () => rm(folder, { recursive: true, force: true });
  onTestFinished(remove);
  const warnings: string[] = [];
  const keeper = new FailureKeeper(folder, (warning) => warnings.push(warning));
  const book = createBook({ openingBankroll: minorUnits(1_000), version: BOOK_VERSION });
  const command = { type: "deposit", actor: userId("ann"), amount: amount(5) } as const;
  const entryAt = (index: number) => ({ index: logIndex(index), at: unixMillis(1_800_000_000_000) });
  const keep = (index: number) =>
    keeper.keep({ book, command, entry: entryAt(index), work: { kind: "request" } });
  for (const index of [8, 9, 10, 11]) {
    keep(index);
    book.apply(command, entryAt(index));
  }
  // A restart meets the entries again.
  for (const index of [8, 10]) keep(index);
  await keeper.idle();
  expect((await readdir(folder)).toSorted()).toEqual([10, 11, 9].map((index) => `failure-${index}.private`));
  const file = await readFailureFile(keptFailurePath(folder, 10));
  expect((await restoreBook([file!.snapshot])).index).toBe(9);

  await remove();
  keep(12);
  await keeper.idle();
  expect(warnings).toEqual([expect.stringContaining("entry 12 was not kept")]);
});
