import { useComputed } from "@preact/signals";
import type { Fixture } from "@quorumbook/client";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { fixtures, serverClock } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { isNearEnd } from "../../matches/play.ts";
import { liveDesk as words } from "../../strings/live-desk.ts";
import { strings } from "../../strings/staff.ts";
import { Field } from "../controls/field.tsx";
import { ActionDialog } from "../staff/action-dialog.tsx";
import { runner } from "./runner.ts";
import { EndStoppage } from "./stoppage-buttons.tsx";

const ADDED_MAX = 30;

/**
 * Near the end of a half, a button for the added time takes the place of its children. Once the phase is over by the
 * clock, or if a stoppage or red cards stop the model, it says why the model gives no prices.
 */
export function AddedTime({ fixture, children }: { fixture: Fixture; children: ComponentChildren }) {
  const [isAsking, setAsking] = useState(false);
  const { id, live, name } = fixture;
  const stage = useComputed(() => stageOfPhase(fixtures.find(id), serverClock.now.value)).value;
  if (live?.stoppage && !isAsking) return <EndStoppage fixture={fixture} stoppage={live.stoppage} />;
  const unpriced = whyUnpriced(fixture);
  if (unpriced !== undefined && !isAsking) return <p class="desk-prices caution">{unpriced}</p>;
  if (stage === "running" && !isAsking) return children;
  if (live?.phase === "halfTime") return <p class="desk-prices caution">{words.breakOver}</p>;
  return (
    <div class="pair desk-added">
      <button
        type="button"
        class={stage === "over" ? "button strong" : "button"}
        onClick={() => setAsking(true)}
      >
        {live?.added === undefined ? words.addTime : words.added(live.added, stage === "over")}
      </button>
      {isAsking && (
        <ActionDialog
          title={name}
          action={strings.save}
          hint={words.addedHint}
          reason="none"
          send={({ form }) => {
            const typed = formText(form, "added").trim().replace(/^\+/, "");
            const isGood = /^\d+$/.test(typed) && Number(typed) <= ADDED_MAX;
            return isGood ? runner.addTime(fixture, Number(typed)) : words.badAdded(ADDED_MAX);
          }}
          onDone={(changed, index) => fixtures.put(changed, index)}
          onClose={() => setAsking(false)}
        >
          <Field
            name="added"
            label={words.addedMinutes}
            inputMode="numeric"
            initial={live?.added?.toString()}
            required
          />
        </ActionDialog>
      )}
    </div>
  );
}

function whyUnpriced({ model, inPlay, live, cards = [] }: Fixture): string | undefined {
  if (!model || !inPlay || live?.phase === "ended") return undefined;
  if (cards.length > 1) return words.manyCards;
  return live?.cardsUnknown && words.cardsUnknown;
}

/** Only the model's prices end with a phase. */
function stageOfPhase(fixture: Fixture | undefined, now: number): "running" | "ending" | "over" {
  const live = fixture?.model && fixture.live;
  if (live?.endsAt === undefined) return "running";
  if (now >= Date.parse(live.endsAt)) return "over";
  return isNearEnd(live, now) ? "ending" : "running";
}
