import { expect, test } from "vitest";
import { DemoStore } from "../../src/stores/demo.ts";

const STATE = { nodes: [], load: { running: true, latencyMs: { p50: 1, p99: 2 }, acceptedPerSecond: 3 } };

test("a change of user clears the demonstration", async () => {
  const leaving = new AbortController();
  const store = new DemoStore({
    fetch: async () => new Response(`${JSON.stringify(STATE)}\n`),
    token: async () => "a token",
    // The stream has ended: one is enough.
    wait: async () => leaving.abort(),
    now: () => 1,
  });
  await store.follow(leaving.signal);
  expect(store.state.value).toEqual(STATE);
  expect(store.latencies.value.length).toBe(1);
  store.clear();
  expect([store.state.value, store.latencies.value]).toEqual([null, []]);
});
