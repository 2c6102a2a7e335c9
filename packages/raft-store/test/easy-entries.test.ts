// @module-tag long
// The easy entries check what they can: the codec, the results of `createMachine`, and two mistakes in the simulator.
import { runInNewContext } from "node:vm";
import { type AppliedEntry, createMachine, plainCodec, RaftStore } from "@quorumbook/raft-store";
import { simulateMachine } from "@quorumbook/raft-store/simulator";
import { freePort, newFolder } from "@quorumbook/test-support";
import { expect, onTestFinished, test, vi } from "vitest";
import { messagePack } from "../src/message-pack.ts";
import { copyPlain } from "../src/plain-state/copy-plain.ts";

const shared = { at: new Date(5) };
const COMMAND = {
  prices: new Map([[1, 190n]]),
  tags: new Set(["cup"]),
  bytes: Uint8Array.of(1),
  odd: [-0, undefined, Number.NaN, "\ud800"],
  twice: [shared, shared],
};
/** The bytes of that command in a log. They never change. */
const RECORDED = String.raw`["c1",["object","prices",["map",1,["bigint","190"]],"tags",["set","cup"],"bytes",["bytes","AQ=="],"odd",["array",["number","-0"],["undefined"],["number","NaN"],"\ud800"],"twice",["array",["object","at",["date",5]],["same",6]]]]`;

async function storeOf<Command, Result>(machine: ReturnType<typeof createMachine<object, Command, Result>>) {
  const members = { a: `127.0.0.1:${await freePort()}` };
  const store = await RaftStore.open({
    clusterId: "easy",
    nodeId: "a",
    dataDir: newFolder(),
    members,
    machine,
    codec: plainCodec(),
  });
  onTestFinished(() => store.close());
  return store;
}

test("plainCodec keeps its bytes, and reads those of the default codec", () => {
  const codec = plainCodec();
  expect(Buffer.from(codec.encode(COMMAND)).toString()).toBe(RECORDED);
  expect(codec.decode(new Uint8Array(Buffer.from(RECORDED)))).toStrictEqual(COMMAND);
  for (const older of [{ add: 1 }, 91, "text"])
    expect(codec.decode(messagePack().encode(older))).toEqual(older);
});

test("with plainCodec a command arrives as it was sent, or is refused by name", async () => {
  const store = await storeOf(createMachine({ initial: {}, apply: (_state, { command }) => command }));
  expect((await store.submit(COMMAND)).result).toStrictEqual(COMMAND);
  await expect(store.submit({ jobs: [new URL("http://a.example")] })).rejects.toThrow(
    "command.jobs[0] cannot be sent, because it is an instance of URL",
  );
});

test("three deposits that are sent together are told three balances", async () => {
  const store = await storeOf(
    createMachine({ initial: { ann: { balance: 0 } }, apply: ({ ann }) => (ann.balance++, ann) }),
  );
  const answers = await Promise.all([1, 2, 3].map((each) => store.submit(each)));
  expect(answers.map(({ result }) => result.balance)).toEqual([1, 2, 3]);
});

test("a result is copied for its caller, and not during replay", async () => {
  const ownKeys = vi.fn<() => string[]>(() => []);
  const members = { a: `127.0.0.1:${await freePort()}` };
  const options = { clusterId: "easy", nodeId: "a", dataDir: newFolder(), members };
  for (const run of [1, 2]) {
    const machine = createMachine({
      initial: { count: 0 },
      apply: (state) => (state.count++, new Proxy({}, { ownKeys })),
    });
    const store = await RaftStore.open({ ...options, machine });
    await store.submit(run);
    await store.close();
    expect([machine.state.count, ownKeys.mock.calls.length]).toEqual([run, run]);
  }
});

test("plain data from another realm is sent and copied, but its classes are not", () => {
  const codec = plainCodec();
  const foreign: unknown = runInNewContext(
    "({ all: [new Map([[1, {}]]), new Set([2]), new Date(3), Uint8Array.of(4)] })",
  );
  const own = { all: [new Map([[1, {}]]), new Set([2]), new Date(3), Uint8Array.of(4)] };
  expect(codec.encode(foreign)).toEqual(codec.encode(own));
  expect(copyPlain(foreign)).toStrictEqual(own);
  for (const source of ["new (class Map {})()", "new (class extends Set {})()", "Object.create({})"])
    expect(() => codec.encode(runInNewContext(source))).toThrow("is an instance of");
});

test("a copy of a result shares nothing plain with it, at any depth, and leaves instances alone", () => {
  const error = new RangeError("No");
  const copy = copyPlain({ ...COMMAND, error });
  expect(copy).toStrictEqual({ ...COMMAND, error });
  for (const name of ["prices", "tags", "bytes", "odd"] as const) expect(copy[name]).not.toBe(COMMAND[name]);
  expect([copy.twice[0] === copy.twice[1], copy.twice[0]!.at === shared.at, copy.error === error]).toEqual([
    true,
    false,
    true,
  ]);
  let deep: unknown[] = [];
  for (let level = 0; level < 20_000; level++) deep = [deep];
  expect(copyPlain(deep)[0] === deep[0]).toBe(false);
});

test("the simulator tells a machine that returns a new state, but not one that only reads", async () => {
  const run = (apply: (state: { count: number }) => unknown) =>
    simulateMachine({
      machine: () => createMachine({ initial: { count: 0 }, apply }),
      command: () => 1,
      runs: 1,
    });
  await expect(run(({ count }) => ({ count: count + 1 }))).rejects.toMatchObject({
    code: "state_never_changes",
  });
  await expect(run((state) => state)).resolves.toMatchObject({ runs: 1 });
  await expect(run((state) => ({ count: ++state.count }))).resolves.toMatchObject({ runs: 1 });
});

test.each([
  [{ all: [new Set([1])] }, "command.all[0] is an instance of Set"],
  [new Map(), "command is an instance of Map"],
  [{ numbers: Float64Array.of(1.5) }, "command.numbers is an instance of Float64Array"],
  [{ run() {} }, "command.run is a function"],
  [{ name: "😀".slice(1) }, "command.name has half of a surrogate pair"],
  [{ ["😀".slice(1)]: 1 }, "has half of a surrogate pair"],
  [JSON.parse('{"__proto__": 1}'), "command.__proto__ is a reserved name"],
])("the default codec refuses %o, which it would change", (command, words) => {
  expect(() => messagePack().encode(command)).toThrow(words);
});

test("the default codec carries plain data unchanged, and the simulator names what it refuses", async () => {
  const [codec, command] = [
    messagePack(),
    { at: new Date(5), bytes: Buffer.of(1), list: [null, undefined, 2n ** 60n, "😀"] },
  ];
  expect(codec.decode(codec.encode(command))).toStrictEqual(command);
  const machine = () => createMachine({ initial: {}, apply: (_state, _entry: AppliedEntry<object>) => 0 });
  await expect(simulateMachine({ machine, command: () => new Set(), runs: 1 })).rejects.toThrow("plainCodec");
});
