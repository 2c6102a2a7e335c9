// Behaviour that needs a real process: exit codes, failing streams, the working directory.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { mkdtemp, realpath, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { projectRoot } from "../../../src/lib/program-files.ts";
import { COMMAND_LINE, runProcess } from "../../operator/support/run-process.ts";

let folder: string;
beforeAll(async () => {
  folder = await realpath(await mkdtemp(join(tmpdir(), "quorumbook-cli-")));
  await writeFile(join(folder, "damaged.backup"), "no backup at all");
});
afterAll(() => rm(folder, { recursive: true }));

describe("QUORUMBOOK_URL", () => {
  it.each(["bets.example.org", "localhost:8080"])("that is %s is named in the error", async (url) => {
    const { code, err } = await runProcess([...COMMAND_LINE, "status"], { env: { QUORUMBOOK_URL: url } });
    expect(err).toBe(`quorumbook: QUORUMBOOK_URL: "${url}" must start with http:// or https://\n`);
    expect(code).toBe(78);
  });

  it("that is invalid does not affect help or local commands", async () => {
    const env = { QUORUMBOOK_URL: "bets.example.org" };
    const help = await runProcess([...COMMAND_LINE, "status", "--help"], { env });
    expect(help).toMatchObject({
      code: 0,
      err: "",
      out: expect.stringContaining("Usage: quorumbook status"),
    });
    const verify = await runProcess([...COMMAND_LINE, "verify", join(folder, "missing")], { env });
    expect(verify.err).toContain("ENOENT");
  });
});

describe("the exit code", () => {
  it("distinguishes damaged data from other failures", async () => {
    const verify = (file: string) => runProcess([...COMMAND_LINE, "verify", "--backup", join(folder, file)]);
    const damaged = await verify("damaged.backup");
    expect(damaged.code).toBe(65);
    expect(damaged.err).toMatch(/^quorumbook: .+\n$/);
    expect((await verify("missing.backup")).code).toBe(1);
  });

  it("reports a failure if the output disk is full", async () => {
    const full = openSync("/dev/full", "w");
    const { code, err } = await runProcess([...COMMAND_LINE, "--help"], { stdout: full });
    closeSync(full);
    expect(err).toContain("ENOSPC");
    expect(code).toBe(1);
  });

  it("reports no failure if the output pipe is closed", async () => {
    const [program, ...words] = COMMAND_LINE;
    const child = spawn(program, [...words, "--help"], { stdio: ["ignore", "pipe", "inherit"] });
    child.stdout.destroy();
    expect(await once(child, "exit")).toEqual([0, null]);
  });
});

describe("the command in a checkout", () => {
  it("resolves paths from the caller's folder", async () => {
    const command = join(folder, "quorumbook");
    const script = `npm run -s --prefix ${projectRoot} quorumbook -- "$@"`;
    await writeFile(command, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    const { err } = await runProcess([command, "verify", "--backup", "missing.backup"], { cwd: folder });
    expect(err).toContain(join(folder, "missing.backup"));
  });
});
