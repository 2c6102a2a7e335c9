import type { Fixture } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { sportOf } from "../../matches/play.ts";
import { liveDesk as words } from "../../strings/live-desk.ts";
import { runner, show } from "./runner.ts";

/** One press reports a red card, or takes one back. */
export function RedCardButtons({ fixture, onPress }: { fixture: Fixture; onPress: () => void }) {
  // The feed may bring the same card while the dialog is open, and it must count once.
  const [seen] = useState(fixture.live?.redCards ?? [0, 0]);
  if (sportOf(fixture) !== "football") return null;
  const button = (text: string, side: number, count: number) => (
    <button
      key={text}
      type="button"
      class="button"
      onClick={() => {
        void show(runner.setRedCards(fixture, side, count));
        onPress();
      }}
    >
      {text}
    </button>
  );
  return (
    <div class="button-row">
      {words.redCardOf.map((text, side) => button(text, side, seen[side]! + 1))}
      {words.undoCardOf.map((text, side) => seen[side]! > 0 && button(text, side, seen[side]! - 1))}
    </div>
  );
}
