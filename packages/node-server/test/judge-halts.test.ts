import { expect, test } from "vitest";
import { judgeHalts } from "../src/features/check/judge-halts.ts";
import type { NodeAnswer } from "../src/features/cluster/schemas.ts";

const NODE = {
  role: "follower",
  reachable: true,
  lastIndex: 9,
  commitIndex: 9,
  lagMs: 0,
  digest: null,
} as const;
const passed = (nodeId: string, release: string): NodeAnswer => ({
  ...NODE,
  nodeId,
  release,
  appliedIndex: 7,
});
const halted = (nodeId: string): NodeAnswer => ({ ...passed(nodeId, "2"), appliedIndex: 6, haltedAt: 7 });
const said = (...given: Parameters<typeof judgeHalts>) => JSON.stringify(judgeHalts(...given));

test.each(["1", "3"])(
  "check names release %s, which has applied the entry, and protects its last node",
  (release) => {
    const text = said([halted("a"), halted("b"), passed("c", release)], undefined);
    expect(text).toContain(
      `Install release ${release} on a, b, one machine at a time. Do not stop or upgrade c`,
    );
    expect(text).not.toContain("set-aside");
  },
);

test("a node that a snapshot took past the entry does not make its release the remedy", () => {
  const text = said([halted("a"), passed("b", "2"), passed("c", "3")], undefined);
  expect(text).toContain("Install release 3 on a,");
  expect(text).not.toContain("Do not stop");
});

test("a learner that applies does not make it safe to stop the last voter that does", () => {
  const nodes = [halted("a"), halted("b"), { ...passed("d", "3"), role: "learner" } as const];
  expect(said([...nodes, passed("c", "3")], undefined)).toContain("Do not stop or upgrade c before");
  expect(said(nodes, undefined)).toContain("Nobody can bet");
});

test("while no node that has applied the entry is known, the log decides what check says", () => {
  const nodes = [halted("a"), halted("b")];
  expect(said(nodes, { index: 7 })).toContain("set-aside");
  expect(said(nodes, { index: 7, stands: true, appliedBy: "3" })).toMatch(
    /Install release 3.*Nobody can bet/,
  );
  expect(said(nodes, { index: 7, stands: true })).toContain("the release that ran before");
});

test("a node that has set the entry aside has not applied it, so no release is advised", () => {
  const nodes = [halted("a"), passed("b", "2")];
  for (const text of [said(nodes, undefined, [7]), said(nodes, { index: 7 })]) {
    expect(text).toContain("check again in a moment");
    expect(text).not.toMatch(/Install|has applied/);
  }
});
