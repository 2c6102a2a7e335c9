// @module-tag linux
import { createServer } from "node:net";
import { freeEntryPort, newFolder } from "@quorumbook/test-support";
import { expect, it } from "vitest";
import { readPlacement } from "../../src/config/placement.ts";
import { markJoined } from "../../src/data-folder/data-folder.ts";
import { listenAt } from "../../src/cluster-machine/join/addresses.ts";
import { awaitBook } from "../../src/cluster-machine/join/await-book.ts";
import { foundCluster } from "../../src/cluster-machine/join/found-cluster.ts";
import { writeKeyPair, writeMachine } from "../../src/cluster-machine/join/machine.ts";

const secret = "s".repeat(32);
const env = {
  QUORUMBOOK_ADDRESS: "Book-0",
  QUORUMBOOK_MACHINES: "book-0, book-1.internal,\n[FD00::1],",
  QUORUMBOOK_JOIN_SECRET: secret,
};

it("reads a list of machines as people write it", () => {
  expect(readPlacement(env)).toEqual({ host: "book-0", others: ["book-1.internal", "fd00::1"], secret });
  expect(readPlacement({})).toBeUndefined();
});

it.each([
  ["ADDRESS", "", "needs QUORUMBOOK_ADDRESS"],
  ["ADDRESS", "book-3", "does not list"],
  ["ADDRESS", "$(POD).book", 'not "$(POD).book"'],
  ["MACHINES", "book-0,book-1:8100", 'not "book-1:8100"'],
  ["MACHINES", "book-0,10.0.0.256", 'not "10.0.0.256"'],
  ["MACHINES", "book-0,0.0.0.0", 'not "0.0.0.0"'],
  ["JOIN_SECRET", secret.slice(1), "but it has 31"],
])("refuses QUORUMBOOK_%s=%s", (name, value, words) => {
  expect(() => readPlacement({ ...env, [`QUORUMBOOK_${name}`]: value })).toThrow(words);
});

it("refuses a machine's name that leads to loopback", async () => {
  await expect(listenAt(createServer(), { host: "localhost", port: 0 })).rejects.toThrow(
    "no other machine can reach",
  );
});

it.each([
  ["QUORUMBOOK_MACHINE", "Did you mean QUORUMBOOK_MACHINES?"],
  ["QUORUMBOOK_JOIN_SECRET", "Set both or neither"],
])("founds no book in a container that has only %s", async (name, words) => {
  const founding = foundCluster([], {
    env: { QUORUMBOOK_ADDRESS: "127.0.0.1", QUORUMBOOK_DATA: newFolder(), [name]: secret },
    init: async () => 1,
    write: () => undefined,
  });
  await expect(founding).rejects.toThrow(words);
});

it("founds a book only at the first listed machine", async () => {
  const place = { QUORUMBOOK_ADDRESS: "127.0.0.2", QUORUMBOOK_MACHINES: "127.0.0.1,127.0.0.2" };
  const founding = foundCluster([], {
    env: { ...env, ...place, QUORUMBOOK_DATA: newFolder(), PORT: String(await freeEntryPort()) },
    init: async () => 1,
    write: () => undefined,
  });
  await expect(founding).rejects.toThrow("run this at 127.0.0.1");
});

it("names a misspelt setting before it waits", async () => {
  const said: string[] = [];
  const given = { QUORUMBOOK_DATA: newFolder(), QUORUMBOOK_MACHINE: "book-0" };
  await awaitBook(
    { host: "book-0", others: [], secret },
    given,
    (line) => said.push(line),
    AbortSignal.abort(),
  );
  expect(said.join()).toContain("Did you mean QUORUMBOOK_MACHINES?");
});

it("refuses the disk of another machine", async () => {
  const data = newFolder();
  writeKeyPair(data, "node", { cert: "", key: "" });
  writeMachine(data, { format: 1, nodeId: "node1", host: "book-1", peers: {} });
  markJoined(data, { clusterId: "book", clusterSecret: "secret" });
  const start = awaitBook(
    { host: "book-0", others: [], secret },
    { QUORUMBOOK_DATA: data },
    () => undefined,
    AbortSignal.abort(),
  );
  await expect(start).rejects.toThrow("belongs to book-1");
});
