// `lists`: the CPU time of a command in raft-store, with 1 000 in flight: one promise for each, or one for a list.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { RaftStore, type StateMachine } from "@quorumbook/raft-store";
import { freeAddress } from "@quorumbook/test-support";
import { type Row, rowOf } from "./lib/report.ts";

const [IN_FLIGHT, LIST, TURNS, ROUNDS] = [1_000, 125, 60, 11];
const COMMAND: Uint8Array = Buffer.alloc(200);
const PATIENT = { timeoutMs: 60_000 };

const machine: StateMachine<Uint8Array, number> = {
  apply: () => 1,
  snapshot: () => ({
    async *encode() {
      yield Buffer.of(1);
    },
  }),
  restore: () => Promise.resolve(),
};

export async function benchLists(): Promise<Row[]> {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-lists-"));
  const members = { a: await freeAddress(), b: await freeAddress(), c: await freeAddress() };
  const codec = { encode: (bytes: Uint8Array) => bytes, decode: (bytes: Uint8Array) => bytes, checked: true };
  const common = { clusterId: "bench", members, machine, codec, electionTimeoutMs: 5_000 };
  const stores = await Promise.all(
    Object.keys(members).map((nodeId) =>
      RaftStore.open({ ...common, nodeId, dataDir: join(folder, nodeId) }),
    ),
  );
  try {
    await stores[0]?.submit(COMMAND, PATIENT);
    const leader = stores.find((store) => store.status().role === "leader");
    if (leader === undefined) throw new Error("the cluster has no leader");
    const list = Array.from({ length: LIST }, () => COMMAND);
    const [singles, lists]: [number[], number[]] = [[], []];
    for (let round = 0; round <= ROUNDS; round++) {
      singles.push(await perCpuSecond(IN_FLIGHT, () => leader.submit(COMMAND, PATIENT)));
      lists.push(await perCpuSecond(IN_FLIGHT / LIST, () => leader.submitAll(list, PATIENT)));
    }
    return [rowOf("lists.per_cpu_s", "commands/s", lists.slice(1), singles.slice(1))];
  } finally {
    await Promise.all(stores.map((store) => store.close()));
    await rm(folder, { recursive: true });
  }
}

async function perCpuSecond(callers: number, submit: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  const call = async (): Promise<void> => {
    for (let turn = 0; turn < TURNS; turn++) await submit();
  };
  await Promise.all(Array.from({ length: callers }, call));
  const { user, system } = process.cpuUsage(before);
  return (IN_FLIGHT * TURNS * 1e6) / (user + system);
}
