import { expect, test } from "vitest";
import { StreamHealth } from "../../../src/replication/log/nats/stream-health.ts";

const sound = { current: true, offline: false, active: 1e6 };

function watch() {
  const health = new StreamHealth(0);
  function see(now: number, state = {}, third = {}) {
    const cluster = {
      leader: "a",
      replicas: [
        { name: "b", ...sound },
        { name: "c", ...sound, ...third },
      ],
    };
    health.noteInfo({ state: { first_seq: 1, last_seq: 90, messages: 90, ...state }, cluster } as never, now);
    return health.report(now);
  }
  return { health, see };
}

test.each([
  ["dead", { current: false, offline: true }],
  ["dead", { current: false, active: 0 }],
  ["dead", { active: 9e9 }],
  ["lagging", { current: false }],
])("a replica counts as %s after ten seconds of %o", (state, replica) => {
  const { see } = watch();
  see(0);
  expect(see(9_999, {}, replica)).toMatchObject({ spare: 1, servers: [{}, {}, { state: "current" }] });
  expect(see(10_000, {}, replica)).toMatchObject({ spare: 0, servers: [{}, {}, { name: "c", state }] });
});

test("one missing message is damage until a purge passes it, and a purge alone is none", () => {
  const { health, see } = watch();
  expect([see(0, { first_seq: 41, messages: 50 }).servers[0]?.state, health.hasLoss]).toEqual([
    "leader",
    false,
  ]);
  expect([see(1, { first_seq: 41, messages: 49 }).servers[0]?.state, health.hasLoss]).toEqual([
    "damaged",
    true,
  ]);
  expect([see(2, { first_seq: 90, messages: 1 }).servers[0], health.hasLoss]).toEqual([
    { name: "a", state: "leader", wasDamaged: true },
    false,
  ]);
});

test("it names silence, a deleted stream and an old version", () => {
  const { health, see } = watch();
  const oldVersionOf = (version: string) => {
    health.noteVersion("a", version);
    return see(0).servers[0]?.oldVersion;
  };
  expect(["2.9.30", "2.10.26", "2.10.27"].map(oldVersionOf)).toEqual(["2.9.30", "2.10.26", undefined]);
  expect([health.report(10_000).state, health.report(10_001).state]).toEqual(["available", "unavailable"]);
  health.noteDeleted();
  expect([health.report(1).state, health.report(10_001).state, health.hasLoss]).toEqual([
    "available",
    "deleted",
    true,
  ]);
});
