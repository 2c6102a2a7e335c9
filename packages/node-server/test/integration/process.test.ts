// What the process does if it cannot start.
import { readdirSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { builtProgram } from "@quorumbook/test-support/programs";
import { expectCrashes, newFolder, Program, runToEnd } from "@quorumbook/test-support";
import { describe, expect, it } from "vitest";

const SETTINGS = {
  QUORUMBOOK_NODE_ID: "node1",
  QUORUMBOOK_HTTP_PORT: "0",
  QUORUMBOOK_RAFT_PORT: "1",
  QUORUMBOOK_PEERS: "node1=127.0.0.1:1",
  QUORUMBOOK_CLUSTER_ID: "test",
  QUORUMBOOK_JWKS_URL: "http://127.0.0.1:1/jwks.json",
};

const NODE = [process.execPath, builtProgram("node")];

function run(args: readonly string[], env: Readonly<Record<string, string>> = {}) {
  return runToEnd([...NODE, ...args], { env });
}

describe("the process", () => {
  it("ends with 78 and names the variable that is missing", async () => {
    const { code, err } = await run([]);
    expect(code).toBe(78);
    expect(err).toContain("QUORUMBOOK_");
  });

  it("lists its variables", async () => {
    const { code, out } = await run(["--help"]);
    expect(code).toBe(0);
    for (const name of ["QUORUMBOOK_NODE_ID", "QUORUMBOOK_JWKS_URL", "QUORUMBOOK_BANKROLL (", "100000000"]) {
      expect(out).toContain(name.replace(" (", ""));
    }
  });

  it("leaves its data alone while the clock is far from the last write", async () => {
    const folder = newFolder();
    writeFileSync(join(folder, "old"), "");
    utimesSync(join(folder, "old"), 0, 0);
    // With this PATH there is no timedatectl that could confirm the clock.
    const env = {
      ...SETTINGS,
      PATH: folder,
      QUORUMBOOK_NODE_DATA: folder,
      QUORUMBOOK_CLOCK_WAIT: "999999999",
    };
    await new Program(NODE, { env }).says(/last write was at 1970.* Waiting/);
    expect(readdirSync(folder)).toEqual(["old"]);
  });

  it("ends with 70 where its data folder cannot be used", async () => {
    expectCrashes();
    const { code, out } = await run([], { ...SETTINGS, QUORUMBOOK_NODE_DATA: "/dev/null/data" });
    expect(code).toBe(70);
    expect(out).toContain('"level":60');
  });
});
