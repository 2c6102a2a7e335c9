import { expect, it } from "vitest";
import { lookOf } from "../../src/names/look-of.ts";
import { readShownName } from "../../src/names/read-shown-name.ts";
import { HostKeys } from "../../src/room/host-keys.ts";

const SCOTLAND = "\u{1F3F4}\u{E0067}\u{E0062}\u{E0073}\u{E0063}\u{E0074}\u{E007F}";

it("emoji, flags and a Burmese syllable with five marks are distinct nicknames", () => {
  const names = ["🦊", "🦄🔥", "🇧🇷", "🇩🇪", "❤️", "👩‍🚀", `Rob ${SCOTLAND}`, "မျှော်"];
  expect(names.map((name) => readShownName(name))).toEqual(names);
  expect(new Set(names.map((name) => lookOf(name))).size).toBe(names.length);
});

it.each(["...", "\u3164", "Rob\u{E0067}", "🦊\u001B[2J", `x${"\u0301".repeat(5)}`])(
  "%j is not a nickname",
  (name) => {
    expect(() => readShownName(name)).toThrow(expect.objectContaining({ name: "ProblemError" }));
  },
);

it("only the secret makes a host's key, which works once, for ten minutes, until the next is made", () => {
  const keys = new HostKeys("secret");
  const [replaced, key] = [keys.issue("secret", 0)!, keys.issue("secret", 0)!];
  expect(keys.issue(key, 0)).toBeUndefined();
  expect([replaced, key, key].map((each) => keys.redeem(each, 599_999))).toEqual([false, true, false]);
  expect(keys.redeem(keys.issue("secret", 0)!, 600_000)).toBe(false);
  expect(new HostKeys("").redeem("", 0)).toBe(false);
});
