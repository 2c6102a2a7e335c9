// What the process does if it cannot start.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { builtProgram } from "@quorumbook/test-support/programs";
import { describe, expect, it, onTestFinished } from "vitest";

const SETTINGS = {
  QUORUMBOOK_NODE_ID: "node1",
  QUORUMBOOK_HTTP_PORT: "0",
  QUORUMBOOK_RAFT_PORT: "1",
  QUORUMBOOK_PEERS: "node1=127.0.0.1:1",
  QUORUMBOOK_CLUSTER_ID: "test",
  QUORUMBOOK_JWKS_URL: "http://127.0.0.1:1/jwks.json",
};

function run(args: readonly string[], env: Readonly<Record<string, string>> = {}) {
  return spawnSync(process.execPath, [builtProgram("node"), ...args], {
    env: { PATH: process.env["PATH"], ...env },
    encoding: "utf8",
    timeout: 30_000,
  });
}

describe("the process", () => {
  it("ends with 78 and names the variable that is missing", () => {
    const { status, stderr } = run([]);
    expect(status).toBe(78);
    expect(stderr).toContain("QUORUMBOOK_");
  });

  it("lists its variables", () => {
    const { status, stdout } = run(["--help"]);
    expect(status).toBe(0);
    for (const name of ["QUORUMBOOK_NODE_ID", "QUORUMBOOK_JWKS_URL", "QUORUMBOOK_BANKROLL (", "100000000"]) {
      expect(stdout).toContain(name.replace(" (", ""));
    }
  });

  it("leaves its data alone while the clock is far from the last write", async () => {
    const folder = mkdtempSync(join(tmpdir(), "quorumbook-process-"));
    writeFileSync(join(folder, "old"), "");
    utimesSync(join(folder, "old"), 0, 0);
    // With this PATH there is no timedatectl that could confirm the clock.
    const env = {
      ...SETTINGS,
      PATH: folder,
      QUORUMBOOK_NODE_DATA: folder,
      QUORUMBOOK_CLOCK_WAIT: "999999999",
    };
    const node = spawn(process.execPath, [builtProgram("node")], { env });
    onTestFinished(() => {
      node.kill("SIGKILL");
      rmSync(folder, { recursive: true });
    });
    expect(String(await once(node.stdout, "data"))).toMatch(/last write was at 1970.* Waiting/);
    expect(readdirSync(folder)).toEqual(["old"]);
  });

  it("ends with 70 where its data folder cannot be used", () => {
    const { status, stdout } = run([], { ...SETTINGS, QUORUMBOOK_NODE_DATA: "/dev/null/data" });
    expect(status).toBe(70);
    expect(stdout).toContain('"level":60');
  });
});
