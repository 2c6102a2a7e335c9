import { expect, test } from "vitest";
import { ClusterStore } from "../../src/stores/cluster.ts";

test("a change of user clears the operators' figures and keeps the public ones", () => {
  const store = new ClusterStore();
  store.put({ leader: "node1", term: 3, nodes: [] }, 1);
  store.putFigures({ nodes: [], commitMs: { p50: 1, p99: 2, count: 3 } }, 2);
  store.clearFigures();
  expect([store.figures.value, store.commits.value]).toEqual([null, []]);
  expect(store.cluster.value?.leader).toBe("node1");
  expect(store.elections.value.length).toBe(1);
});
