// @module-tag retry
import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { Folder, freeAddress, waitFor } from "@quorumbook/test-support";
import { expect, onTestFinished, test } from "vitest";
import { RaftStore, type RaftTuning } from "../../src/index.ts";
import { nodeRuntime } from "../../src/node-runtime.ts";
import { provedCounter, pulseKey, senderOf } from "../../src/transport/pulse/pulse-datagram.ts";
import { PulseThread } from "../../src/transport/pulse/pulse-thread.ts";
import { UdpPulses } from "../../src/transport/pulse/udp-pulses.ts";
import { parseAddress } from "../../src/transport/tcp-options.ts";
import { TcpTransport } from "../../src/transport/tcp-transport.ts";
import { nodeId } from "../../src/units.ts";
import { Cluster } from "./cluster.ts";
import { Ledger } from "./ledger.ts";

const HOST = "127.0.0.1";
const SENDER = { clusterId: "c", nodeId: nodeId("a"), process: "first" };

async function udpSocket(port = 0): Promise<Socket> {
  const socket = createSocket("udp4").bind(port, HOST);
  onTestFinished(() => void socket.close());
  await once(socket, "listening");
  return socket;
}

/** What a real thread sends with this key. */
async function sentWith(key: Buffer): Promise<Buffer[]> {
  const socket = await udpSocket();
  const datagrams: Buffer[] = [];
  socket.on("message", (datagram) => datagrams.push(datagram));
  const thread = new PulseThread((error) => expect.unreachable(error.message));
  onTestFinished(() => thread.close());
  const routes = [{ localAddress: HOST, address: HOST, port: socket.address().port }];
  thread.order({ nodeId: SENDER.nodeId, key, everyMs: 20, routes });
  await waitFor(() => datagrams.length >= 3);
  return datagrams;
}

async function stores(ids: readonly string[], tuning: RaftTuning = {}, before?: (port: number) => unknown) {
  const folder = new Folder("pulses");
  const members = Object.fromEntries(await Promise.all(ids.map(async (id) => [id, await freeAddress()])));
  await before?.(parseAddress(members.a).port);
  const opened = await Promise.all(
    ids.map((id) =>
      RaftStore.open({
        clusterId: "c",
        nodeId: id,
        dataDir: `${folder.path}/${id}`,
        members,
        machine: new Ledger(),
        ...tuning,
      }),
    ),
  );
  onTestFinished(async () => {
    await Promise.all(opened.map((store) => store.close()));
    folder.remove();
  });
  await waitFor(() => opened.every((store) => store.status().ready));
  return opened;
}

const threads = (): number => (process.report.getReport() as { workers: unknown[] }).workers.length;

test("a pulse has a counter, its proof and the sender's id", async () => {
  const key = pulseKey("secret", SENDER);
  const [first, second] = await sentWith(key);
  expect(first?.toString("hex")).toBe("00000000000167d1c9fdfed968f48c11c24a77e8b83361");
  expect([senderOf(second!), provedCounter(second!, [key])]).toEqual(["a", 2]);
});

test("pulses continue while the main thread is busy", async () => {
  const datagrams = await sentWith(pulseKey("secret", SENDER));
  const before = datagrams.length;
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_000);
  await sleep(1);
  await sleep(1);
  expect(datagrams.length - before).toBeGreaterThan(15);
});

test("only a new pulse of a connected peer's process counts, signed with one of the secrets", async () => {
  const { port } = parseAddress(await freeAddress());
  const identity = { ...SENDER, incarnation: "1" };
  const last = { ...identity, nodeId: nodeId("z") };
  const received: string[] = [];
  const pulses = new UdpPulses(
    { ...SENDER, nodeId: nodeId("b"), secret: "new", otherSecret: "old" },
    { address: HOST, port, family: "IPv4" },
    {
      identityOf: (peer) => [identity, last].find((one) => one.nodeId === peer),
      onPulse: (from) => received.push(from),
      onFailed: (reason) => expect.unreachable(reason),
    },
  );
  onTestFinished(() => pulses.close());
  const [good, old, wrongSecret, earlierProcess, otherCluster, ofLast] = await Promise.all(
    [
      pulseKey("new", SENDER),
      pulseKey("old", SENDER),
      pulseKey("wrong", SENDER),
      pulseKey("new", { ...SENDER, process: "earlier" }),
      pulseKey("new", { ...SENDER, clusterId: "other" }),
      pulseKey("new", last),
    ].map(sentWith),
  );
  const from = (id: string, datagram: Buffer) => Buffer.concat([datagram.subarray(0, -1), Buffer.from(id)]);
  const ignored = [good![0], wrongSecret![2], earlierProcess![2], otherCluster![2], Buffer.alloc(0)];
  const misnamed = [from("x", good![2]!), from("z", good![2]!), good![2]!.subarray(3)];
  const socket = await udpSocket();
  for (const datagram of [good![0], old![1], ...ignored, ...misnamed, from("z", ofLast![0]!)])
    socket.send(datagram!, port, HOST);
  await waitFor(() => received.includes("z"));
  expect(received).toEqual(["a", "a", "z"]);
});

test("pulses continue after the secret was replaced", async () => {
  const addresses = new Map([
    [nodeId("a"), [await freeAddress()]],
    [nodeId("b"), [await freeAddress()]],
  ]);
  let pulses = 0;
  const ignore = (): void => {};
  const transports = [...addresses].map(([id, [listen]]) => {
    const options = { clusterId: "c", nodeId: id, incarnation: id, listen: listen!, secret: "old" };
    return new TcpTransport(options, nodeRuntime);
  });
  for (const transport of transports) {
    onTestFinished(() => transport.close());
    transport.sendPulses(20);
    transport.setPeers(addresses);
    await transport.start({
      onFrame: ignore,
      onConnected: ignore,
      onDisconnected: ignore,
      onGone: ignore,
      onWarning: ignore,
      onPulse: () => pulses++,
      admit: async () => undefined,
    });
  }
  await waitFor(() => pulses > 0);
  for (const transport of transports) transport.replaceSecret("new", 600_000);
  pulses = 0;
  await expect.poll(() => pulses).toBeGreaterThan(10);
});

test("each member of a cluster has one thread until it closes, and sees the others' pulses", async () => {
  const all = await stores(["a", "b", "c"]);
  await expect
    .poll(() => all[0]?.status().members.map(({ hasPulse }) => hasPulse))
    .toEqual([undefined, true, true]);
  expect(threads()).toBe(3);
  await Promise.all(all.map((store) => store.close()));
  expect(threads()).toBe(0);
});

test.each<[string, string[], RaftTuning]>([
  ["a single node", ["a"], {}],
  ["a cluster with pulses off", ["a", "b"], { pulses: false }],
  ["a cluster with lease reads", ["a", "b"], { leaseReads: true }],
])("%s starts no thread, and leaves its UDP port free", async (_, ids, tuning) => {
  const [a] = await stores(ids, tuning);
  await udpSocket(parseAddress(a!.status().members[0]!.address).port);
  await a!.submit({ id: 1, pad: "" });
  expect(threads()).toBe(0);
});

test("a node whose UDP port is taken serves all the same, and its status says why it has no pulses", async () => {
  const [a] = await stores(["a", "b"], {}, udpSocket);
  await a!.submit({ id: 1, pad: "" });
  expect(a!.status().pulseFailure).toMatch(/UDP port.*EADDRINUSE/);
});

test.skipIf(process.platform === "win32")(
  "a frozen leader is replaced before any election time-out",
  async () => {
    const electionTimeoutMs = 3_000;
    const cluster = await Cluster.start({ electionTimeoutMs });
    onTestFinished(() => cluster.stop());
    const leader = await cluster.leader();
    // Its first 12 pulses take one election time-out.
    await sleep(1.5 * electionTimeoutMs);
    cluster.node(leader).signal("SIGSTOP");
    const frozenAt = performance.now();
    await cluster.leader([...cluster.nodes.keys()].filter((id) => id !== leader));
    expect(performance.now() - frozenAt).toBeLessThan(0.9 * electionTimeoutMs);
  },
);
