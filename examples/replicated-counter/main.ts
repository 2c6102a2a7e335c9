// The smallest replicated state machine: a counter kept by three nodes in one process, over loopback TCP.
// Run it: node examples/replicated-counter/main.ts (see ../README.md)
import { mkdtemp, rm } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type AppliedEntry, createMachine, RaftStore } from "quorumbook/raft-store";

const counter = {
  initial: { value: 0 },
  apply(state: { value: number }, { command }: AppliedEntry<{ add: number }>) {
    return (state.value += command.add);
  },
};

const members = { a: await freeAddress(), b: await freeAddress(), c: await freeAddress() };
const directory = await mkdtemp(join(tmpdir(), "replicated-counter-"));
const stores = await Promise.all(
  Object.keys(members).map((nodeId) =>
    RaftStore.open({
      clusterId: "example",
      nodeId,
      dataDir: join(directory, nodeId),
      members,
      machine: createMachine(counter),
    }),
  ),
);

const [first, second, third] = stores;
if (first === undefined || second === undefined || third === undefined)
  throw new Error("three stores were opened");
for (let i = 1; i <= 10; i++) await first.submit({ add: i });
const { index, result } = await second.submit({ add: 100 });
await third.readBarrier();
console.log(`entry ${index} made the counter ${result}; led by ${third.status().leader}`);

await Promise.all(stores.map((store) => store.close()));
await rm(directory, { recursive: true });

async function freeAddress(): Promise<string> {
  const server = createServer().listen(0, "127.0.0.1");
  await new Promise((resolve) => server.once("listening", resolve));
  const address = server.address();
  await new Promise((resolve) => server.close(resolve));
  if (address === null || typeof address === "string") throw new Error("no port");
  return `127.0.0.1:${address.port}`;
}
