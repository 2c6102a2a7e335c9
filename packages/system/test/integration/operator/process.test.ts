// Behaviour that needs a real process: exit codes, failing streams, the working directory.
import { closeSync, openSync, readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { newFolder, Program, runToEnd } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";
import { beforeAll, describe, expect, it } from "vitest";
import { projectRoot } from "../../../src/lib/program-files.ts";
import { withSourceLines } from "../../../src/lib/source-lines.ts";

const COMMAND_LINE = [process.execPath, builtProgram("main")];

let folder: string;
beforeAll(async () => {
  folder = newFolder();
  await writeFile(join(folder, "damaged.backup"), "no backup at all");
});

describe("QUORUMBOOK_URL", () => {
  it.each(["bets.example.org", "localhost:8080"])("that is %s is named in the error", async (url) => {
    const { code, err } = await runToEnd([...COMMAND_LINE, "status"], { env: { QUORUMBOOK_URL: url } });
    expect(err).toBe(`quorumbook: QUORUMBOOK_URL: "${url}" must start with http:// or https://\n`);
    expect(code).toBe(78);
  });

  it("that is invalid does not affect help or local commands", async () => {
    const env = { QUORUMBOOK_URL: "bets.example.org" };
    const help = await runToEnd([...COMMAND_LINE, "status", "--help"], { env });
    expect(help).toMatchObject({
      code: 0,
      err: "",
      out: expect.stringContaining("Usage: quorumbook status"),
    });
    const verify = await runToEnd([...COMMAND_LINE, "verify", join(folder, "missing")], { env });
    expect(verify.err).toContain(`${join(folder, "missing")} does not exist`);
  });
});

describe("the exit code", () => {
  it("distinguishes damaged data from other failures", async () => {
    const verify = (file: string) => runToEnd([...COMMAND_LINE, "verify", "--backup", join(folder, file)]);
    const damaged = await verify("damaged.backup");
    expect(damaged.code).toBe(65);
    expect(damaged.err).toMatch(/^quorumbook: .+\n$/);
    expect((await verify("missing.backup")).code).toBe(1);
  });

  it("reports a failure if the output disk is full", async () => {
    const full = openSync("/dev/full", "w");
    const { code, err } = await runToEnd([...COMMAND_LINE, "--help"], { stdout: full });
    closeSync(full);
    expect(err).toContain("ENOSPC");
    expect(code).toBe(1);
  });

  it.each(["help", "cluster", "init"])(
    "of %s reports no failure if the output pipe is closed",
    async (name) => {
      const help = new Program([...COMMAND_LINE, name, "--help"]);
      help.child.stdout?.destroy();
      expect(await help.ended).toBe(0);
    },
  );
});

it.each(["init", "settings", "game-node"])("help %s is its --help", async (name) => {
  const own = await runToEnd([...COMMAND_LINE, name, "--help"]);
  expect(own.out).toContain("Options:");
  expect(await runToEnd([...COMMAND_LINE, "help", name])).toEqual(own);
});

describe("the command in a checkout", () => {
  it("names the source line of a place in its bundle", () => {
    const placeIn = (file: string): string => {
      const lines = readFileSync(file, "utf8").split("\n");
      const at = lines.findIndex((line) => line.trim() === "bypassProxy();");
      return `:${at + 1}:${lines[at]!.search(/\S/) + 1}`;
    };
    const [bundle, source] = [builtProgram("main"), join(projectRoot, "packages/system/src/main.ts")];
    expect(withSourceLines(`at run (${pathToFileURL(bundle).href}${placeIn(bundle)})`)).toBe(
      `at run (${source}${placeIn(source)})`,
    );
  });

  it("resolves paths from the caller's folder", async () => {
    const command = join(folder, "quorumbook");
    const script = `npm run -s --prefix ${projectRoot} quorumbook -- "$@"`;
    await writeFile(command, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    const { err } = await runToEnd([command, "verify", "--backup", "missing.backup"], { cwd: folder });
    expect(err).toContain(join(folder, "missing.backup"));
  });
});
