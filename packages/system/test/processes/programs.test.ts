import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { projectRoot } from "../../src/lib/program-files.ts";

const node = (...args: string[]): string => execFileSync(process.execPath, args, { encoding: "utf8" });

it("starts programs from a folder with #, % and ? in its name", () => {
  // Windows allows no question mark.
  const root = mkdtempSync(join(tmpdir(), `C# My%20projects${process.platform === "win32" ? "" : "?"}`));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const source = "packages/system/src";
  cpSync(join(projectRoot, source), join(root, source), { recursive: true });
  const script = `import { childFlags } from "./${source}/processes/programs.ts"; console.log(JSON.stringify(childFlags));`;
  writeFileSync(join(root, "flags.mjs"), script);
  writeFileSync(join(root, source, "processes/exit-with-parent.ts"), 'console.log("preloaded");');
  const flags = JSON.parse(node(join(root, "flags.mjs"))) as string[];
  expect(node(...flags, "--eval", "0")).toBe("preloaded\n");
});
