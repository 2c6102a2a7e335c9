// @module-tag long
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { importMutated } from "../../src/mutants/import-mutated.ts";
import { killsOf, play } from "./scenario.ts";
import { scripts } from "./scripts.ts";

describe.each(scripts().map(({ name, path }) => [name, readFileSync(path, "utf8")] as const))(
  "%s",
  (_, script) => {
    test("matches its transcript (`node packages/raft-store/test/interactions/main.ts` regenerates it)", () => {
      expect(script).toBe(play(script));
      // Commands alone would pass for a transcript of nothing.
      expect(script.match(/^ {4}\S/gm)?.length ?? 0).toBeGreaterThan(1);
    });

    test.each(killsOf(script))("differs with the mutant %s", async (mutant) => {
      const scenario = new URL("scenario.ts", import.meta.url).href;
      const mutated = await importMutated<{ play: typeof play }>(scenario, [mutant]);
      expect(mutated.play(script)).not.toBe(script);
    });
  },
);
