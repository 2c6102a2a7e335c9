// @module-tag feature
// The model gives no prices while the live score and the recorded facts of a match contradict each other.

import { expect, test } from "vitest";
import { inPlay, lead, MODEL } from "../contract/live-desk.ts";

test.each([
  { side: "home", halfTime: [1, 0] },
  { side: "away", halfTime: [0, 1] },
] as const)(
  "the model waits until the live score has the $side goal of the half-time score",
  ({ halfTime }) => {
    const desk = inPlay([{ type: "1x2", pricing: {} }], { model: { ...MODEL, pauseMs: 0 } });
    const afterReport = (score: readonly [number, number]) => {
      desk.accept("setLive", {
        fixtureId: 1,
        live: { phase: "halfTime", minute: 45, score, halfTime: score },
      });
      return [lead(desk), desk.game(1).status];
    };
    desk.record({ state: "halfTime", halfTime });
    expect(afterReport([0, 0])).toEqual([0, "suspended"]);
    expect(afterReport(halfTime)).toEqual([1, "open"]);
  },
);
