// Which note lifts the mark that has ended a book, or stopped its payouts.
import { expect, test } from "vitest";
import { type MarkOptions, OwnMark } from "../../src/backup/succession/own-mark.ts";

type Signer = "stranger" | "retired key" | "receipt key" | "off-site key";

function note(signer: Signer, says: object): never {
  const isSignedBy = (key: string) => key === signer;
  return {
    says,
    text: JSON.stringify(says),
    isSignedBy,
    hasWarrantOf: () => isSignedBy("off-site key"),
  } as never;
}

function start(publicKeys = ["off-site key"]): OwnMark {
  const log = { status: () => ({ ready: true }) };
  const options = {
    log,
    publicKeys,
    receiptKey: "receipt key",
    retiredKeys: () => ["retired key"],
  };
  return new OwnMark(options as unknown as MarkOptions, false);
}

test.each<[Signer, Signer, string[]]>([
  ["receipt key", "stranger", ["stop"]],
  ["receipt key", "receipt key", []],
  ["off-site key", "receipt key", ["ending"]],
  ["off-site key", "off-site key", []],
])("a mark by the %s and a lift by the %s leave %j", async (marker, lifter, left) => {
  const [own, mark] = [start(), note(marker, { at: 5 })];
  await own.take("book", mark, undefined);
  await own.take("book", mark, note(lifter, { at: 1, lifts: 5 }));
  expect((["ending", "stop"] as const).filter((effect) => own[effect] !== undefined)).toEqual(left);
  expect(own.awaitsLift(mark)).toBe(left.length > 0);
});

test("only a later lift replaces a lift", async () => {
  const own = start();
  for (const [at, lifts] of [5, 5, 4].entries())
    await own.take("book", undefined, note("off-site key", { at, lifts }));
  expect(own.began).toEqual({ at: 0, lifts: 5 });
});

test("without an off-site key, the receipt key's lift is kept, also against a note that lifts nothing", async () => {
  const own = start([]);
  for (const says of [{ at: 1, lifts: 5 }, { at: 2 }])
    await own.take("book", undefined, note("receipt key", says));
  expect(own.began).toEqual({ at: 1, lifts: 5 });
});

test.each<[Signer, number | undefined]>([
  ["stranger", undefined],
  ["retired key", 1],
])("after a beginning that a %s has signed, the book began at %s", async (signer, at) => {
  const own = start();
  await own.take("book", undefined, note(signer, { at: 1 }));
  expect(own.began?.at).toBe(at);
});
