// @module-tag long
// These commands replace their process to get a larger thread pool. That must not break how they were started.
import { execFileSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { closeSync, mkdtempSync, openSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { sourceFlags } from "../../src/lib/program-files.ts";
import { commandFile } from "../../src/processes/programs.ts";

const COMMAND = [...sourceFlags, commandFile];
const TIMEOUT_MS = 120_000;

test.runIf(process.platform !== "win32")(
  "a game node reads a key from an inherited descriptor",
  { timeout: TIMEOUT_MS },
  () => {
    const folder = mkdtempSync(join(tmpdir(), "descriptor-"));
    const pem = generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" });
    writeFileSync(join(folder, "key"), pem, { mode: 0o600 });
    const descriptor = openSync(join(folder, "key"), "r");
    onTestFinished(() => {
      closeSync(descriptor);
      rmSync(folder, { recursive: true });
    });
    const printed = execFileSync(process.execPath, [...COMMAND, "game-node", "--print-receipt-key"], {
      env: { QUORUMBOOK_RECEIPT_KEY: "/dev/fd/3" },
      stdio: ["ignore", "pipe", "pipe", descriptor],
      timeout: TIMEOUT_MS,
    });
    expect(String(printed)).toBe(pem);
  },
);

test("the gateway's command runs under Node's permission model", { timeout: TIMEOUT_MS }, () => {
  const flags = ["--permission", "--allow-fs-read=*", "--allow-addons", "--no-warnings"];
  const printed = execFileSync(process.execPath, [...flags, ...COMMAND, "entry-point", "--help"], {
    env: { ...process.env, UV_THREADPOOL_SIZE: undefined },
    timeout: TIMEOUT_MS,
  });
  expect(String(printed)).toContain("QUORUMBOOK_GATEWAY_NODES_FILE");
});
