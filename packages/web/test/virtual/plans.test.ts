import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { planRace } from "../../src/virtual/race-plan.ts";

const field = fc
  .integer({ min: 2, max: 32 })
  .chain((count) => fc.record({ count: fc.constant(count), winner: fc.nat(count - 1), seed: fc.nat() }));

describe("a race", () => {
  it("is won by the winner alone, whatever happens on the way, and nobody runs backwards", async () => {
    await fc.assert(
      fc.property(field, ({ count, winner, seed }) => {
        const ways = planRace(seed, count, winner);
        expect(ways).toHaveLength(count);
        for (const [runner, way] of ways.entries()) {
          expect(way[0]).toBe(0);
          for (let at = 1; at < way.length; at += 1) expect(way[at]).toBeGreaterThan(way[at - 1] ?? 0);
          if (runner === winner) expect(way.at(-1)).toBe(1);
          else expect(way.at(-1)).toBeLessThan(0.96);
        }
      }),
    );
  });

  it("is the same for everybody, and another one for another game", () => {
    expect(planRace(7, 6, 2)).toEqual(planRace(7, 6, 2));
    expect(planRace(7, 6, 2)).not.toEqual(planRace(8, 6, 2));
  });
});
