import type { Fixture } from "@quorumbook/client";
import { liveDesk as words } from "../../strings/live-desk.ts";
import { runner, show } from "./runner.ts";

/** One press stops betting for a penalty or a video review. */
export function StoppageButtons({ fixture, onPress }: { fixture: Fixture; onPress: () => void }) {
  return (
    <div class="button-row">
      {(["penalty", "review"] as const).map((stoppage) => (
        <button
          key={stoppage}
          type="button"
          class="button"
          onClick={() => {
            void show(runner.setStoppage(fixture, stoppage));
            onPress();
          }}
        >
          {words.stopFor[stoppage]}
        </button>
      ))}
    </div>
  );
}

/** It stands in place of the match's prices. */
export function EndStoppage({ fixture, stoppage }: { fixture: Fixture; stoppage: "penalty" | "review" }) {
  return (
    <div class="pair desk-added">
      <button
        type="button"
        class="button strong"
        onClick={() => void show(runner.setStoppage(fixture, "none"))}
      >
        {words.playOnAfter[stoppage]}
      </button>
    </div>
  );
}
