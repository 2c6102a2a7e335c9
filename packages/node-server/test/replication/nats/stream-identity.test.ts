import { expect, it } from "vitest";
import { hasSettled, isAnother, isMade } from "../../../src/replication/log/nats/stream-identity.ts";

const first = { created: "2026-12-18T22:39:15.772369626Z" };
const second = { created: "2026-12-18T22:39:15.772369627Z" };
const inTheMaking = { created: "0001-01-01T00:00:00Z" };

it("distinguishes streams of one name by their creation time, once they have one", () => {
  expect([first, second, inTheMaking].map(isMade)).toEqual([true, true, false]);
  expect(isAnother(first, second)).toBe(true);
  expect(isAnother(first, { ...first })).toBe(false);
  expect(isAnother(first, inTheMaking)).toBe(false);
  expect(isAnother(inTheMaking, first)).toBe(false);
});

it("trusts an empty stream only after two equal looks, since a rival's request may still replace it", () => {
  const empty = { ...first, config: { description: "history a" }, state: { last_seq: 0 } };
  expect(hasSettled(empty, undefined)).toBe(false);
  expect(hasSettled({ ...empty, ...second }, empty)).toBe(false);
  expect(hasSettled({ ...empty, config: { description: "history b" } }, empty)).toBe(false);
  expect(hasSettled({ ...empty }, empty)).toBe(true);
  expect(hasSettled({ ...empty, state: { last_seq: 1 } }, undefined)).toBe(true);
});
