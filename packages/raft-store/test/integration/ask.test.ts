import { afterAll, beforeAll, expect, test } from "vitest";
import { noteViolation } from "@quorumbook/test-support";
import { StoreCluster } from "./store-cluster.ts";

let cluster: StoreCluster;
const slow = Promise.withResolvers<Uint8Array>();

function answer(bytes: Uint8Array, from: string): Uint8Array | Promise<Uint8Array> {
  const question = Buffer.from(bytes).toString();
  if (question === "throw") throw new Error("no such file");
  if (question === "slow") return slow.promise;
  if (question === "never") return new Promise(() => undefined);
  return question === "long" ? new Uint8Array(2 << 20) : Buffer.from(`${question} ${from}`);
}

async function ask(from: string, to: string, question: string, timeoutMs = 60_000): Promise<string> {
  return Buffer.from(await cluster.store(from).ask(to, Buffer.from(question), { timeoutMs })).toString();
}

beforeAll(async () => {
  cluster = await StoreCluster.make(["a", "b", "c"]);
  await Promise.all([cluster.start("a"), cluster.start("b", { answer }), cluster.start("c")]);
  await cluster.write(1, 1);
  const members = () => [...cluster.stores.values()].flatMap((store) => store.status().members);
  while (!members().every(({ reachable }) => reachable)) await cluster.leader();
});
afterAll(() => cluster.end());

test("each question gets its own answer, in any order", async () => {
  const first = ask("a", "b", "slow");
  expect(await Promise.all([ask("a", "b", "hello"), ask("c", "b", "")])).toEqual(["hello a", " c"]);
  slow.resolve(Buffer.from("late"));
  expect(await first).toBe("late");
});

test.each([
  ["b", "throw", /no such file/],
  ["b", "long", /the limit is 1048576/],
  ["c", "hello", /without the option `answer`/],
  ["d", "hello", /not connected/],
])("asking %s for %s fails with the reason", async (to, question, reason) => {
  await expect(ask("a", to, question)).rejects.toThrow(reason);
});

test("a question that is too long is refused", async () => {
  await expect(ask("a", "b", "x".repeat(2 << 20))).rejects.toThrow(RangeError);
});

test("a removed member gets no answers", async () => {
  await cluster.store("b").appliedAtLeast(await cluster.store("a").removeMember("c"));
  const asked = ask("c", "b", "hello", 500).then(() =>
    noteViolation("wrongly granted access", "a removed member got an answer"),
  );
  await expect(asked).rejects.toMatchObject({ code: "RAFT_TIMEOUT" });
});

test("a question ends at its deadline, or as soon as the member stops", async () => {
  await expect(ask("a", "b", "never", 20)).rejects.toThrow("20 ms have passed");
  const failure = ask("a", "b", "never").catch(String);
  await cluster.stop("b");
  expect(await failure).toMatch("the connection was lost");
});
