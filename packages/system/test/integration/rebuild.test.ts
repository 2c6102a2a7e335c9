import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expectCrashes, waitFor } from "@quorumbook/test-support";
import { describe, expect, it } from "vitest";
import { newMachine } from "./support/machine.ts";

type Machine = Awaited<ReturnType<typeof newMachine>>;

async function voters(machine: Machine): Promise<string[]> {
  const { nodes } = (await machine.asAdmin("cluster?consistency=linearizable")) as {
    nodes: { nodeId: string; role: string }[];
  };
  return nodes.flatMap(({ nodeId, role }) => (role === "learner" ? [] : [nodeId])).toSorted();
}

async function stoppedBook(): Promise<Machine> {
  const machine = await newMachine();
  const system = machine.start();
  await system.ready();
  expect(await machine.deposit()).toBe(1);
  expect(await system.stop()).toBe(0);
  return machine;
}

/** Returns the settings under which the programs obey stand-ins/faults.ts, and the switch of a fault. */
function faultsOf({ folder }: Machine) {
  const preload = pathToFileURL(join(import.meta.dirname, "../stand-ins/faults.ts"));
  return {
    env: { NODE_OPTIONS: `--import=${preload.href}`, STAND_IN_FAULTS: folder },
    begin: (fault: string) => writeFileSync(join(folder, fault), ""),
    end: (fault: string) => rmSync(join(folder, fault)),
  };
}

describe("a book of three nodes", () => {
  it("changes nothing while two are damaged, and rebuilds one under a new id when it is the only one", async () => {
    expectCrashes();
    const machine = await stoppedBook();
    const { data, folder } = machine;
    cpSync(join(data, "node3"), join(folder, "sound"), { recursive: true });
    const file = machine.damage("node2");
    const damaged = readFileSync(join(data, "node2", file));
    machine.damage("node3");
    const refused = machine.start();
    expect(await refused.ended, refused.output).toBe(65);
    expect(refused.output).toContain("do not form a quorum");
    expect(machine.asideFolders()).toEqual([]);

    cpSync(join(folder, "sound"), join(data, "node3"), { recursive: true });
    const system = machine.start();
    await system.ready();
    expect(await machine.deposit()).toBe(2);
    await system.says("node2 is rebuilt");
    expect(await voters(machine)).toEqual(["node1", "node2-2", "node3"]);
    expect(readFileSync(join(data, machine.asideFolders()[0]!, file)).equals(damaged)).toBe(true);

    // The rebuilt node is needed for the majority now, and for the next rebuilding.
    await machine.command("cluster", "kill", "node1");
    expect(await machine.deposit()).toBe(3);
    rmSync(join(data, "node1"), { recursive: true });
    await machine.command("cluster", "restart", "node1");
    await system.says("node1 is rebuilt");
    expect(await voters(machine)).toEqual(["node1-2", "node2-2", "node3"]);

    await machine.command("cluster", "kill", "node2-2");
    rmSync(join(data, "node2"), { recursive: true });
    await machine.command("cluster", "restart", "node2");
    await system.says("node2 is not rebuilt: it was rebuilt within the last hour");
    await system.stop();

    // A power cut after the first step of a rebuilding has left this in the marker.
    const marker = JSON.parse(readFileSync(join(data, "quorumbook.json"), "utf8")) as object;
    const rebuilding = { name: "node2", oldId: "node2-2", votes: true };
    writeFileSync(join(data, "quorumbook.json"), JSON.stringify({ ...marker, rebuilding }));
    const last = machine.start();
    await last.says("node2 is rebuilt");
    expect(await voters(machine)).toEqual(["node1-2", "node2-3", "node3"]);
    expect(await machine.deposit()).toBe(4);

    // A rebuilt node that is the only one has nobody to copy from.
    expect((await machine.command("cluster", "shrink", "--backup", "none")).code).toBe(0);
    await last.stop();
    rmSync(join(data, "node1"), { recursive: true });
    const lone = machine.start();
    expect(await lone.ended, lone.output).toBe(65);
  });

  it("serves without a node whose files are of a newer format, and leaves those alone", async () => {
    expectCrashes();
    const machine = await stoppedBook();
    const file = join(machine.data, "node3", "identity.json");
    writeFileSync(file, readFileSync(file, "utf8").replace(/"version": \d+/, '"version": 99'));
    const system = machine.start();
    await system.ready();
    expect(await machine.deposit()).toBe(2);
    await system.says("node3 has failed 6 times in a row, and stays down");
    expect(await voters(machine)).toEqual(["node1", "node2", "node3"]);
    expect(machine.asideFolders()).toEqual([]);
  });

  it("rebuilds no node for a broken invariant or a full disk, and no damaged one without room", {
    timeout: 240_000,
  }, async () => {
    expectCrashes();
    const machine = await newMachine();
    const faults = faultsOf(machine);
    const system = machine.start([], faults.env);
    await system.ready();
    expect(await machine.deposit()).toBe(1);
    const logOfThird = () => readFileSync(join(machine.data, "logs/node3.log"), "utf8");

    faults.begin("node3.invariant");
    await system.says("node3 crashed (exit code 70); restarting");
    faults.end("node3.invariant");
    expect(logOfThird()).toContain("RaftInvariantError");

    faults.begin("no-room");
    faults.begin("node3.enospc");
    expect(await machine.deposit()).toBe(2);
    await system.says("is full. Free some space");
    expect(logOfThird()).toContain("RAFT_STORAGE_FAILED");
    faults.end("node3.enospc");
    faults.end("no-room");
    // Without the second node, a deposit needs the third, which must have come back by itself.
    await machine.command("cluster", "kill", "node2");
    expect(await machine.deposit()).toBe(3);
    expect(system.output).not.toMatch(/damaged|rebuilt/);

    machine.damage("node2");
    faults.begin("no-room");
    await machine.command("cluster", "restart", "node2");
    await system.says("node2 is not rebuilt: the disk needs");
    expect(await voters(machine)).toEqual(["node1", "node2", "node3"]);
    expect(machine.asideFolders()).toEqual([]);
    faults.end("no-room");
    await machine.command("cluster", "restart", "node2");
    await system.says("node2 is rebuilt");
  });

  it("shrinks to one process with the same book, once it is told where the backup goes", async () => {
    const machine = await newMachine({ QUORUMBOOK_NODES: "3" });
    const system = machine.start();
    await system.ready();
    expect(await machine.deposit()).toBe(1);
    const bookId = await machine.bookId();
    expect(await machine.command("cluster", "shrink")).toMatchObject({
      code: 1,
      output: expect.stringContaining("--backup"),
    });
    const place = join(machine.folder, "backup");
    const shrunk = await machine.command("cluster", "shrink", "--backup", place);
    expect(shrunk.output).toContain("node1 is the only node now");
    expect(await machine.deposit()).toBe(2);
    await system.stop();

    const small = machine.start();
    await small.ready();
    expect(machine.processIds()).toEqual(new Set([small.child.pid]));
    expect(await machine.deposit()).toBe(3);
    expect(await voters(machine)).toEqual(["node1"]);
    expect(await machine.bookId()).toBe(bookId);
    await waitFor(() => existsSync(place) && readdirSync(place).length > 0);

    expect((await machine.command("cluster", "join", "--voter")).output).toContain(
      "node4 has joined with a vote",
    );
    expect(await machine.deposit()).toBe(4);
  });
});

describe("a book of one process", () => {
  it("waits for room after its disk was full, and goes on with the same book", async () => {
    expectCrashes();
    const machine = await newMachine({ QUORUMBOOK_NODES: "1" });
    const faults = faultsOf(machine);
    const system = machine.start([], faults.env);
    await system.ready();
    expect(await machine.deposit()).toBe(1);
    faults.begin("no-room");
    faults.begin("node1.enospc");
    const deposited = machine.deposit();
    await system.says("is full. Free some space, but do not delete any file");
    faults.end("node1.enospc");
    faults.end("no-room");
    expect(await deposited).toBe(2);
    expect(machine.asideFolders()).toEqual([]);
  });
});
