import { expect, test } from "vitest";
import type { Answer } from "@quorumbook/client";
import { Intentions } from "../../src/stores/intentions.ts";

const accepted: Answer<string> = { ok: true, value: "done", index: 9 };
const refused = (code: string): Answer<string> => ({
  ok: false,
  problem: { code, status: 0, detail: code, facts: {} },
});

/** A server that gives these answers in turn, and a person who presses a button. */
function personWith(answers: Answer<string>[]) {
  const keys: string[] = [];
  const world = { now: 0, duringPause: () => undefined as void };
  let made = 0;
  const intentions = new Intentions({
    newKey: () => `key-${++made}`,
    now: () => world.now,
    wait: async (milliseconds) => {
      world.now += milliseconds;
      world.duringPause();
    },
    random: () => 0.5,
  });
  const press = async (wanted = "deposit 1000") => {
    const decision = await intentions.carryOut(wanted, async (key) => {
      keys.push(key);
      return answers.shift() ?? refused("unexpected_extra_attempt");
    });
    return decision.type;
  };
  return { press, keys, world, intentions };
}

const noLeader = (times: number): Answer<string>[] =>
  Array.from({ length: times }, () => refused("no_leader"));

test("a request without an answer is repeated with the same key, despite refusals", async () => {
  const { press, keys } = personWith([refused("network_failed"), ...noLeader(5), accepted]);
  expect(await press()).toBe("accepted");
  expect(keys).toEqual(Array.from({ length: 7 }, () => "key-1"));
});

test("a long wait is reported, and the next press reuses the key", async () => {
  const { press, keys, world } = personWith([refused("network_failed"), ...noLeader(30), accepted]);
  expect(await press()).toBe("undecided");
  expect(world.now).toBeLessThan(30_000);
  let presses = 1;
  while ((await press()) === "undecided") presses += 1;
  expect(presses).toBeGreaterThan(1);
  expect(keys).toHaveLength(32);
  expect(new Set(keys).size).toBe(1);
});

test("the same request after a decision is a new write", async () => {
  const { press, keys } = personWith([accepted, refused("insufficient_balance"), accepted]);
  expect([await press(), await press(), await press()]).toEqual(["accepted", "refused", "accepted"]);
  expect(keys).toEqual(["key-1", "key-2", "key-3"]);
});

test("another request in between does not discard the key", async () => {
  const { press, keys, world } = personWith([refused("network_failed"), accepted, accepted]);
  world.duringPause = () => {
    world.now += 60_000;
  };
  expect([await press(), await press("deposit 5"), await press()]).toEqual([
    "undecided",
    "accepted",
    "accepted",
  ]);
  expect(keys).toEqual(["key-1", "key-2", "key-1"]);
});

test("the same request after an hour gets a new key", async () => {
  const { press, keys, world } = personWith([refused("network_failed"), accepted]);
  world.duringPause = () => {
    world.now += 3_600_000;
  };
  expect([await press(), await press()]).toEqual(["undecided", "accepted"]);
  expect(keys).toEqual(["key-1", "key-2"]);
});

test("a change of user drops the request and its key", async () => {
  const { press, keys, world, intentions } = personWith([refused("network_failed"), accepted]);
  world.duringPause = () => intentions.clear();
  expect([await press(), await press()]).toEqual(["undecided", "accepted"]);
  expect(keys).toEqual(["key-1", "key-2"]);
});
