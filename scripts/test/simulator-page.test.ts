import { readFileSync } from "node:fs";
import { MUTANTS, SCRIPTED_MUTANTS } from "@quorumbook/raft-store/testing";
import { expect, test } from "vitest";

const page = readFileSync(new URL("../../docs/simulator.md", import.meta.url), "utf8");

test("docs/simulator.md has a row for every known bug, and for no other", () => {
  const tables = page
    .split("## Known bugs")
    .slice(1)
    .map((section) => [...section.matchAll(/^\| `([a-z-]+)` \| [^|]+ \|$/gm)].map(([, name]) => name));
  expect(tables).toEqual([MUTANTS, SCRIPTED_MUTANTS]);
});
