import { once } from "node:events";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { expectCrashes } from "@quorumbook/test-support";
import { describe, expect, it, onTestFinished } from "vitest";
import { newMachine } from "./support/machine.ts";

const ONE = { QUORUMBOOK_NODES: "1" };

describe("a book of one node", () => {
  it("is one process with its feeds, names a misspelt setting, and can be split again", async () => {
    const source = createServer((_, response) => response.end('{"name":"League","matches":[]}')).listen(
      0,
      "127.0.0.1",
    );
    onTestFinished(() => void source.close());
    await once(source, "listening");
    const asked = once(source, "request");
    const machine = await newMachine(ONE);
    writeFileSync(join(machine.folder, "quorumbook.env"), "# Ours\nQUORUMBOOK_REGISTRATON=invited\n");
    const system = machine.start([], {
      QUORUMBOOK_FEEDS: "openfootball:en.1",
      QUORUMBOOK_OPENFOOTBALL_URL: `http://127.0.0.1:${(source.address() as AddressInfo).port}`,
    });
    await system.ready();
    await asked;
    expect(machine.processIds()).toEqual(new Set([system.child.pid]));
    expect(readFileSync(`/proc/${system.child.pid}/task/${system.child.pid}/children`, "utf8")).toBe("");
    expect(await machine.deposit()).toBe(1);

    expect(system.output).toMatch(
      /line 2 of quorumbook.env, QUORUMBOOK_REGISTRATON .* QUORUMBOOK_REGISTRATION\?/,
    );
    const { findings } = (await machine.asAdmin("cluster/check")) as { findings: { subject: string }[] };
    expect(findings.filter(({ subject }) => subject === "settings")).toHaveLength(1);

    for (const verb of ["kill", "restart", "pause", "resume"])
      expect(await machine.command("cluster", verb, "node1")).toMatchObject({ code: 0 });
    expect(await machine.deposit()).toBe(2);
    expect(await system.stop()).toBe(0);
    expect(readFileSync(join(machine.data, "logs/node1.log"), "utf8")).toContain("the node has stopped");

    await machine.start(["--separate"]).ready();
    expect(machine.processIds().size).toBe(3);
    expect(await machine.deposit()).toBe(3);
  });

  it("starts itself again after a crash, with its data although it began with --fresh", async () => {
    expectCrashes();
    const machine = await newMachine(ONE);
    const fault = join(machine.folder, "fault.mjs");
    writeFileSync(fault, 'process.on("SIGUSR2", () => { throw new Error("a bug"); });\n');
    const system = machine.start(["--fresh"], { NODE_OPTIONS: `--import=${fault}` });
    await system.ready();
    expect(await machine.deposit()).toBe(1);
    system.child.kill("SIGUSR2");
    await system.ready(2);
    expect(await machine.deposit()).toBe(2);
    await system.stop();

    const last = machine.start(["--crashes=5"], { NODE_OPTIONS: `--import=${fault}` });
    await last.ready();
    last.child.kill("SIGUSR2");
    expect(await last.ended).toBe(70);
    expect(last.output).toContain("is not started again");
  });

  it("takes bets of customers with a token when it starts while the accounts' database is away", async () => {
    expectCrashes();
    const machine = await newMachine(ONE);
    const system = machine.start();
    await system.ready();
    expect(await machine.deposit()).toBe(1);
    await system.stop();
    // Nothing listens on the port of Caddy's probe.
    const without = machine.start([], {
      DATABASE_URL: `mysql://book:book@127.0.0.1:${machine.port + 3}/book`,
    });
    await without.ready();
    expect(without.output).toContain("auth is not ready, and the others serve");
    await without.says("auth crashed (STORE_UNAVAILABLE); restarting");
    expect(await machine.deposit()).toBe(2);
  });

  it("does not start on damaged files, and does not begin an empty book where its files are missing", async () => {
    expectCrashes();
    const machine = await newMachine(ONE);
    const system = machine.start();
    await system.ready();
    await machine.deposit();
    await system.stop("SIGKILL");
    machine.damage("node1");
    const damaged = machine.start();
    expect(await damaged.ended, damaged.output).toBe(65);
    expect(damaged.output).toContain("restore a backup");
    rmSync(join(machine.data, "node1"), { recursive: true });
    const missing = machine.start();
    expect(await missing.ended).toBe(65);
    expect(missing.output).toContain("its files are missing");
  });
});
