// @module-tag linux
import { spawn } from "node:child_process";
import { once } from "node:events";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { identityOf, isAlive, signalIfAlive } from "../../src/processes/process-identity.ts";
import { findProgram, startTimeOf } from "@quorumbook/raft-store/platform";

describe("a process that another run started", () => {
  let sleeper: ReturnType<typeof spawn>;
  let pid: number;

  beforeEach(async () => {
    sleeper = spawn("sleep", ["60"]);
    await once(sleeper, "spawn");
    pid = sleeper.pid ?? 0;
  });

  afterEach(async () => {
    if (sleeper.exitCode !== null || sleeper.signalCode !== null) return;
    sleeper.kill("SIGKILL");
    await once(sleeper, "exit");
  });

  it("gets signals for as long as it lives", async () => {
    const identity = identityOf(pid);
    const ended = once(sleeper, "exit");
    expect(signalIfAlive(identity, "SIGTERM")).toBe(true);
    expect(await ended).toEqual([null, "SIGTERM"]);
    expect(signalIfAlive(identity, "SIGTERM")).toBe(false);
  });

  it("is not confused with a new process of the same id, even without a start time", () => {
    for (const startedAt of [null, "1"]) {
      expect(isAlive({ pid, startedAt })).toBe(false);
      expect(signalIfAlive({ pid, startedAt }, "SIGKILL")).toBe(false);
    }
    expect(isAlive(identityOf(pid))).toBe(true);
  });

  it.skipIf(findProgram("ps", process.env["PATH"] ?? "") === undefined)(
    "has a start time without /proc, too",
    async () => {
      const startedAt = startTimeOf(pid, "darwin");
      expect(Date.parse(`${startedAt} UTC`)).toBeGreaterThan(Date.now() - 60_000);
      expect(startTimeOf(pid, "darwin")).toBe(startedAt);
      sleeper.kill("SIGKILL");
      await once(sleeper, "exit");
      expect(startTimeOf(pid, "darwin")).toBeNull();
    },
  );
});
