import { expect, it } from "vitest";
import { FREE_BYTES_MIN, judgeCertificate, judgeDisk, spanOf } from "../src/findings.ts";
import { describeList } from "../src/list/describe-list.ts";
import { itemOf } from "../src/list/item.ts";

const HOUR = 3_600_000;
const DAY = 24 * HOUR;

it.each([
  ["of a year", 365 * DAY, 14 * DAY],
  ["of 12 hours", 12 * HOUR, 2 * HOUR],
])("a certificate %s is reported in time, but not before its renewal is due", (_, until, notice) => {
  const at = (now: number) => judgeCertificate("n1", { from: 0, until }, now, "").map(({ id }) => id);
  expect([at(until - notice - 1), at(until - notice), at(until)]).toEqual([
    [],
    ["certificate: n1 ends"],
    ["certificate: n1 has ended"],
  ]);
});

it("a disk is reported below one GiB", () => {
  expect([FREE_BYTES_MIN, null].flatMap((free) => judgeDisk("n1", free))).toEqual([]);
  expect(judgeDisk("n1", FREE_BYTES_MIN - 1)[0]?.text).toBe("The disk of n1 has 1023 MiB free.");
});

it("spans are told in the unit that a person would use", () => {
  expect([-8_000, 150_000, 5 * HOUR, 365 * DAY].map(spanOf)).toEqual(["8 s", "3 min", "5 h", "365 days"]);
});

it("ends the list with a warning of a missing backup, until that is dismissed", () => {
  const item = itemOf("no-backup", "There is none.", "Set one up.");
  expect(describeList([item])).toMatch(/\nAll is well\..*\nBut this book has no continuous backup.*$/);
  expect(describeList([{ ...item, isDismissed: true }])).toMatch(/\nAll is well\..*$/);
});

it("never calls all well while real money has no backup, even if that is dismissed", () => {
  const item = { ...itemOf("no-backup", "There is none.", "Set one up."), risksMoney: true };
  for (const isDismissed of [false, true])
    expect(describeList([{ ...item, isDismissed }])).toMatch(
      /\nNo problem was found\..*\nBut this book has no .*$/,
    );
});

it("does not call an empty book well beside another's backup, until that is dismissed", () => {
  const item = itemOf("other-book", "There is another.", "Recover it.");
  expect(describeList([item])).toMatch(/\nNo problem was found\..*\nBut this empty book .*$/);
  expect(describeList([{ ...item, isDismissed: true }])).toMatch(/\nAll is well\..*$/);
});
