// @module-tag long
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

test("the README's programs print what their comments say", () => {
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-readme-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const readme = readFileSync(new URL("../../README.md", import.meta.url), "utf8");
  const input = readme
    .match(/(?<=^```js run\n).*?(?=^```)/gms)!
    .join("")
    .replaceAll('"quorumbook/', '"@quorumbook/')
    .replace('"counter/a"', JSON.stringify(folder))
    .replace(":7000", ":0");
  const run = () =>
    execFileSync(process.execPath, ["--conditions=@quorumbook/source", "--input-type=module"], {
      cwd: import.meta.dirname,
      env: { ...process.env, FORCE_COLOR: "0" },
      encoding: "utf8",
      input,
    });
  expect([run(), run()]).toEqual(["6100\n1\n", "6100\n2\n"]);
}, 120_000);
