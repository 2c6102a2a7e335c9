import { expect, test } from "vitest";
import { sourceWarnings } from "../../src/club/source-warnings.ts";

const waits = (name: string, code: "lost" | "noResult") => ({ ref: name, name, reason: "any words", code });

test("a source that is well gets no warning, also while a match waits for another reason", () => {
  expect(sourceWarnings(undefined)).toEqual([]);
  const waiting = [waits("Quay – Ridge", "noResult")];
  expect(sourceWarnings({ notices: [], waiting })).toEqual([]);
});

test("Club names a match that the source has lost", () => {
  const waiting = [waits("Quay – Ridge", "noResult"), waits("Mill – Hill", "lost")];
  expect(sourceWarnings({ notices: [], waiting })).toEqual([
    "This service has dropped some matches, such as Mill – Hill. They get no results until it lists them again.",
  ]);
});

test("Club shows what the feed has noticed about its source", () => {
  const notices = [
    "7 results are overdue, since 2026-06-11.",
    "The source has not changed since 2026-06-01.",
  ];
  expect(sourceWarnings({ notices, waiting: [] })).toEqual(notices);
});
