import { expect, it } from "vitest";
import { judge } from "../../src/features/check/judge.ts";

const NOW = 1_800_000_000_000;
const AGES = { book: 900, accounts: 30_000, archive: 0 };

/** Three sound nodes on three machines, with these changes to the first node, its machine, and the whole. */
function idsOf({
  node = {},
  machine = {},
  feed = {},
  leader = "n1",
  bookAt = NOW,
  all = {},
  holdsPayouts = false,
}: Record<string, unknown> & { node?: object; machine?: object; feed?: object; all?: object }) {
  const ids = ["n1", "n2", "n3"];
  const digest = { index: 7, value: "same" };
  const nodes = ids.map((nodeId) => ({ nodeId, reachable: true, lagMs: 0, digest }));
  Object.assign(nodes[0]!, { backup: { ageMs: AGES, failing: false } }, node);
  const sound = {
    wallMs: NOW,
    jumpMs: 0,
    isInDoubt: false,
    offsetMs: 0,
    freeBytes: 2 ** 31,
    hasBackup: true,
  };
  const machines = new Map(
    ids.map((id) => [id, { ...sound, machine: id, ...all, ...(id === "n1" && machine) }]),
  );
  const feeds = [{ name: "en.1", nextAt: NOW, waiting: [], ...feed }];
  const findings = judge({
    cluster: { leader, nodes },
    machines,
    feeds,
    now: NOW,
    bookAt,
    holdsPayouts,
  } as never);
  for (const { text, remedy } of findings) expect(`${text} ${remedy}`).not.toMatch(/undefined|NaN|null/);
  return findings.map(({ id, isProblem, level }) => (isProblem ? id : `${level}, ${id}`));
}

const aged = (ages: object) => ({ node: { backup: { ageMs: { ...AGES, ...ages }, failing: false } } });

it.each([
  [{}, []],
  [{ leader: null }, ["members: no leader", "unchecked, backup: not checked"]],
  [{ node: { reachable: false, lagMs: 99_000 } }, ["members: n1 is silent"]],
  [{ node: { lagMs: 10_000 } }, []],
  [{ node: { lagMs: 10_001 } }, ["members: n1 lags"]],
  [{ node: { digest: { index: 7, value: "other" } } }, ["members: digests"]],
  [{ node: { digest: { index: 8, value: "other" } } }, []],
  [{ node: { filesMissing: 2 } }, ["note, members: n1 lacks files"]],
  [{ node: { objectStore: { lacksSnapshot: true, filesMissing: 0 } } }, ["members: object store"]],
  [{ machine: { freeBytes: 5 } }, ["disk: n1"]],
  [{ all: { freeBytes: 5, machine: "one" } }, ["disk: n1, n2, n3"]],
  [{ machine: { jumpMs: 9e6, isInDoubt: true } }, ["clock: n1 has jumped"]],
  [{ machine: { jumpMs: 9e6 } }, ["clock: n1 is wrong"]],
  [{ machine: { offsetMs: -1_000 } }, []],
  [{ machine: { offsetMs: -1_001 } }, ["clock: n1 is wrong"]],
  [{ bookAt: NOW + 60_001 }, ["clock: book is ahead"]],
  [{ all: { hasBackup: false } }, ["note, backup: none"]],
  [{ machine: { hasBackup: false } }, ["backup: not on all nodes"]],
  [aged({ book: 120_000, archive: 6 * 3_600_000 }), ["unchecked, backup: not checked"]],
  [aged({ book: 8_000 }), []],
  [aged({ accounts: 120_001 }), ["backup: fails"]],
  [
    { node: { backup: { ageMs: AGES, failing: true, unsafeMs: 0 } } },
    ["backup: not yet safe", "backup: fails"],
  ],
  [aged({ archive: 6 * 3_600_000 + 1 }), ["backup: fails"]],
  [{ machine: { certificate: { from: 0, until: NOW } } }, ["certificate: n1 has ended"]],
  [{ feed: { nextAt: NOW - 300_000 } }, []],
  [{ feed: { nextAt: NOW - 300_001, error: "429" } }, ["feeds: en.1 has stopped"]],
  [{ node: { ended: "Replaced.", storeHold: "Replaced." } }, ["backup: ended"]],
  [{ node: { trial: true, storeHold: "A trial." }, all: { hasBackup: false } }, ["note, backup: trial"]],
  [{ node: { store: { addressHash: "1", fault: "gone" } } }, ["backup: store is gone"]],
  [{ node: { store: { addressHash: "1", fault: "elsewhere" } } }, ["backup: another store"]],
  [{ node: { signFailure: "MaxVersionsExceeded" } }, ["backup: no sign of life"]],
  [{ node: { storeHold: "Mend the store." } }, ["payments: held"]],
  [{ node: { holdLiftedUntil: NOW + 1 } }, ["note, payments: lifted"]],
  [{ holdsPayouts: true }, ["payments: restored"]],
  [{ node: { customersWithoutUser: 2 } }, ["accounts: lost"]],
  [{ feed: { notices: ["Three results are overdue."] } }, ["note, feeds: en.1 is stale"]],
  [{ feed: { error: "429" } }, ["feeds: en.1 fails"]],
  [{ feed: { waiting: [{}] } }, ["note, feeds: en.1 waits"]],
])("%j gives %j", (changes, ids) => {
  expect(idsOf(changes)).toEqual(ids);
});

/** The remedies by kind in a cluster whose last members are silent. */
function remediesOf(
  ids: string[],
  silent: number,
  host?: string,
  leader: string | null = null,
): Record<string, string> {
  const nodes = ids.map((nodeId, at) => ({ nodeId, reachable: at < ids.length - silent }));
  const members = ids.map((nodeId, at) => ({ nodeId, address: host && `${host}:${8101 + at}` }));
  const items = judge({
    cluster: { leader, nodes },
    members,
    machines: new Map(),
    feeds: [],
    holdsPayouts: false,
  } as never);
  return Object.fromEntries(
    items.map(({ kind, remedy, details = [] }) => [kind, [remedy, ...details].join("\n")]),
  );
}

const NUMBERED = ["node1", "node2", "node3"];

it.each([
  [NUMBERED, "127.0.0.1", /cluster restart node3/],
  [NUMBERED, "10.0.0.1", /^Go to its machine/],
  [["node-8f60e5", "node-7d6406", "node1"], "127.0.0.1", /^Go to its machine.*its output says.*--replace/],
])("advises on a silent member of %j at %s with %s", (ids, host, advice) => {
  expect(remediesOf(ids, 1, host)["node-silent"]).toMatch(advice);
});

it("names recover only when a Raft cluster lacks its majority", () => {
  expect(remediesOf(NUMBERED, 2, "10.0.0.1")["no-leader"]).toMatch(/Only if .* permanently lost.*recover/);
  expect(remediesOf(NUMBERED, 1, "10.0.0.1")["no-leader"]).not.toContain("recover");
  expect(remediesOf(NUMBERED, 2)["no-leader"]).not.toContain("recover");
});

it("gives joined machines whole commands, and offers a replacement only under a leader", () => {
  const ids = ["node-8f60e5", "node-7d6406", "node1"];
  expect(remediesOf(ids, 1, "10.0.0.1", "node-8f60e5")["node-silent"]).toMatch(
    /join-token\n.*join --replace node1\n.*quorumbook start/,
  );
  const lost = remediesOf(ids, 2, "10.0.0.1");
  expect(lost["no-leader"]).toContain(
    "quorumbook recover --data data/node1 --node node-8f60e5 --members node-8f60e5=10.0.0.1:8101 --accept-data-loss",
  );
  expect(lost["node-silent"]).not.toContain("join-token");
});
