// Reading the digest does not change it.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { newBook, run, script } from "../scripts.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";

test("the digest is the same whether it was read after every command, now and then, or never before", {
  timeout: PATIENCE_MS,
}, async () => {
  await fc.assert(
    fc.property(script, fc.integer({ min: 2, max: 20 }), (life, stride) => {
      const [never, always, sometimes] = [newBook(), newBook(), newBook()];
      let commands = 0;
      run(life, {}, never);
      run(life, { after: () => void always.digest() }, always);
      run(life, { after: () => void (++commands % stride === 0 && sometimes.digest()) }, sometimes);
      const parts = never.digestParts();
      expect(always.digestParts()).toEqual(parts);
      expect(sometimes.digestParts()).toEqual(parts);
    }),
    { numRuns: budget(60, 10_000) },
  );
});
