// @module-tag feature
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { newFolder } from "@quorumbook/test-support";
import { expect, it } from "vitest";
import { FolderInUse, isLocked, takeLock } from "../../src/data-folder/folder-lock.ts";
import { identityOf } from "../../src/processes/process-identity.ts";

it("is held for as long as the kernel says so, whatever process its file names", () => {
  const path = newFolder("lock");
  const lock = takeLock(path);
  writeFileSync(join(path, "supervisor.lock"), JSON.stringify({ pid: 1, startedAt: "elsewhere" }));
  expect(isLocked(path)).toBe(true);
  expect(() => takeLock(path)).toThrow(/in another container/);
  lock.release();
  expect(isLocked(path)).toBe(false);
  expect(readdirSync(path)).toEqual([]);
});

it("takes over from a killed holder, even one that had this process's id and start time", () => {
  const path = newFolder("lock");
  writeFileSync(join(path, ".supervisor.held"), "");
  writeFileSync(join(path, "supervisor.lock"), JSON.stringify(identityOf(process.pid)));
  takeLock(path).release();
  expect(readdirSync(path)).toEqual([]);
});

it("leaves the next holder's lock alone at a second release", () => {
  const path = newFolder("lock");
  const first = takeLock(path);
  first.release();
  const second = takeLock(path);
  first.release();
  expect(readdirSync(path).toSorted()).toEqual([".supervisor.held", "supervisor.lock"]);
  second.release();
});

it("goes by the process id where the kernel gives no lock", () => {
  const path = newFolder("lock");
  mkdirSync(join(path, ".supervisor.held"));
  const lock = takeLock(path);
  expect(() => takeLock(path)).toThrow(FolderInUse);
  lock.release();
  expect(isLocked(path)).toBe(false);
});
