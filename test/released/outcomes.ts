// What each use gave with a release. It is recorded once, so that a test has to run only today's programs.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { unpackRelease } from "@quorumbook/test-support/released";
import { outcomesOf } from "./usage/uses.ts";

/** Runs the stored programs of a release through all uses. A use that fails is recorded as null. */
export async function recordOutcomes(release: string): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-released-"));
  try {
    const outcomes = Object.entries(await outcomesOf(join(unpackRelease(release, folder), "main.js")));
    const lines = outcomes.map(([name, outcome]) => {
      if ("failed" in outcome) process.stdout.write(`${release} fails: ${name}\n`);
      return `${JSON.stringify([name, "gave" in outcome ? outcome : null])}\n`;
    });
    writeFileSync(new URL(`${release}/outcomes.jsonl`, import.meta.url), lines.join(""));
  } finally {
    rmSync(folder, { recursive: true });
  }
}
