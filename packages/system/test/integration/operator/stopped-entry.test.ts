// A committed entry that cannot be applied, and the operator's way past it.
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type Applied, type Command, decodeLogged, encodeCommand } from "@quorumbook/betting-core";
import { BettingStateMachine } from "@quorumbook/node-server";
import { RaftStore } from "@quorumbook/raft-store";
import { assertNo, freeAddress } from "@quorumbook/test-support";
import { runProgram } from "../../operator/support/run-program.ts";

const root = await mkdtemp(join(tmpdir(), "quorumbook-stopped-"));
const data = join(root, "a");
let last = 0;
let digest = "";
let failure: Error;

async function open(clusterId: string, dataDir: string, address: string) {
  const machine = new BettingStateMachine();
  const codec = {
    encode: (command: Command | "broken") =>
      command === "broken" ? Uint8Array.of(255, 1) : encodeCommand(command),
    decode: (bytes: Uint8Array) => decodeLogged(bytes) as Command,
    checked: true,
  };
  const store = await RaftStore.open<Command, Applied>({
    clusterId,
    nodeId: "a",
    dataDir,
    members: { a: address },
    machine,
    codec,
  });
  return { store, machine };
}

beforeAll(async () => {
  const { store, machine } = await open("old", data, await freeAddress());
  const stopped = new Promise<Error>((resolve) =>
    store.on((event) => event.type === "fatal" && resolve(event.error)),
  );
  await store.submit({
    type: "openBook",
    actor: "admin",
    openingBankroll: 1e6,
    welcomeBalance: 0,
    refuseUnsafePricing: false,
  } as Command);
  last = (await store.submit({ type: "deposit", actor: "ann", amount: 500 } as Command)).index;
  digest = machine.digest();
  await store.submit("broken" as never).catch(() => undefined);
  failure = await stopped;
  await store.close();
});

afterAll(() => rm(root, { recursive: true, force: true }));

test("the node and the commands name the entry", async () => {
  expect(failure.message).toContain(`entry ${last + 1} cannot be applied`);
  expect(String((await runProgram(["verify", data])).error)).toContain(`entry ${last + 1} cannot be applied`);
  expect((await runProgram(["log", data, "--from", `${last + 1}`, "--json"])).json).toMatchObject([
    { index: last + 1, command: { type: "unreadable", hex: "ff01" } },
  ]);
});

test("verify and report stop before it", async () => {
  const { out, error } = await runProgram(["verify", data, "--index", `${last}`]);
  expect(error).toBeUndefined();
  assertNo("differing digests", () => expect(out).toContain(digest));
  expect(
    (await runProgram(["report", "--data", data, "--by", "customer", "--index", `${last}`])).out,
  ).toContain("ann");
});

test("a backup up to the entry before it gives a book that runs", async () => {
  const file = join(root, "new-folder", "book.backup");
  expect((await runProgram(["backup", file, "--data", data, "--index", `${last}`])).error).toMatchObject({
    message: expect.stringContaining("kept, but without new accounts"),
  });
  const address = await freeAddress();
  const target = join(root, "b");
  const restored = await runProgram([
    "restore",
    file,
    "--data",
    target,
    "--cluster",
    "new",
    "--node",
    "a",
    "--members",
    `a=${address}`,
  ]);
  expect(restored.error).toBeUndefined();
  const { store, machine } = await open("new", target, address);
  assertNo("differing digests", () => expect(machine.digest()).toBe(digest));
  await store.submit({ type: "deposit", actor: "ann", amount: 1 } as Command);
  await store.close();

  const kept = await readFile(file);
  expect(String((await runProgram(["backup", file, "--data", target])).error)).toContain(
    "a backup of another book",
  );
  expect(
    String((await runProgram(["backup", file, "--data", data, "--index", `${last - 1}`])).error),
  ).toContain("a later backup");
  expect(await readFile(file)).toEqual(kept);
});
