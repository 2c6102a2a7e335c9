import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Cluster } from "@quorumbook/client";
import { expect, it, onTestFinished } from "vitest";
import { refuseNatsFolder } from "../../src/operator/offline/refuse-nats-folder.ts";
import { formatCluster } from "../../src/operator/online/format-cluster.ts";

function statusWith(objectStore: object, stream?: object): string {
  const nodes = [1, 2, 3].map((n) => ({
    nodeId: `node${n}`,
    role: n === 1 ? "leader" : "unknown",
    reachable: n === 1,
    digest: null,
    objectStore: { lacksSnapshot: false, filesMissing: 0, cutFails: false, ...objectStore },
  }));
  return formatCluster({ nodeId: "node1", leader: "node1", term: 1, nodes, stream } as unknown as Cluster);
}

it("status on NATS asks for no majority of the nodes", () => {
  expect(statusWith({})).toContain("1 of 3 nodes reachable: on NATS, one is enough");
  expect(statusWith({})).not.toContain("the NATS");
});

it("status says what the object store lacks, and that the stream is not cut", () => {
  const status = statusWith({ lacksSnapshot: true, filesMissing: 2, cutFails: true });
  for (const line of ["lacks the snapshot", "lacks 2 files", "is not cut: read the log of node1"])
    expect(status).toContain(line);
});

it("status names the NATS servers, and says what the next failure costs", () => {
  const servers = ["leader", "current", "dead"].map((state, at) => ({ name: `nats${at + 1}`, state }));
  expect(statusWith({}, { state: "available", spare: 0, servers })).toContain(
    "nats1 leader, nats2 current, nats3 dead; no further one may be lost",
  );
  const down = statusWith({}, { state: "unavailable", spare: 0, servers });
  expect(down).toContain("the NATS stream is unavailable");
  expect(down).not.toMatch(/one is enough|nats1 leader/);
});

it("the folder of a whole system on NATS is refused like that of a node", async () => {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-nats-folder-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  await mkdir(join(folder, "node1"));
  await writeFile(join(folder, "node1", "stream.json"), "{}");
  expect(() => refuseNatsFolder(folder)).toThrow("not_on_nats");
});
