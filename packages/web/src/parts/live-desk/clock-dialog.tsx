import type { Fixture, NewLiveScore } from "@quorumbook/client";
import { fixtures, serverClock } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { type Live, minuteOf } from "../../matches/play.ts";
import { parseScore } from "../../input/typed-figures.ts";
import { liveDesk as words } from "../../strings/live-desk.ts";
import { strings } from "../../strings/staff.ts";
import { Choice, Field } from "../controls/field.tsx";
import { ActionDialog } from "../staff/action-dialog.tsx";
import { RedCardButtons } from "./red-card-buttons.tsx";
import { runner } from "./runner.ts";
import { StoppageButtons } from "./stoppage-buttons.tsx";

const NEXT: Partial<Record<Live["phase"], Live["phase"]>> = { firstHalf: "halfTime", secondHalf: "ended" };

/** Calls half-time or full time, reports a penalty or a red card, and mends a wrong minute or score. */
export function ClockDialog({
  fixture,
  live,
  onClose,
}: {
  fixture: Fixture;
  live: Live;
  onClose: () => void;
}) {
  const { firstHalf, halfTime, secondHalf, ended, playing } = words.phases;
  const hasHalves = live.phase === "firstHalf" || live.halfTime !== undefined;
  const phases = hasHalves
    ? { firstHalf, halfTime, secondHalf, ended }
    : { playing, break: words.phases.break, ended };
  return (
    <ActionDialog
      title={fixture.name}
      action={strings.save}
      reason="none"
      send={({ form }) => {
        const typed = formText(form, "phase") === "none" ? null : liveOf(form, live);
        return typeof typed === "string" ? typed : runner.setLive(fixture, typed);
      }}
      onDone={(changed, index) => fixtures.put(changed, index)}
      onClose={onClose}
    >
      <Choice
        name="phase"
        label={words.phase}
        choices={{ ...phases, none: words.notBegun }}
        initial={NEXT[live.phase] ?? live.phase}
      />
      <div class="form-pair">
        <Field name="score" label={words.score} inputMode="decimal" initial={live.score.join("-")} required />
        <Field
          name="minute"
          label={words.minute}
          inputMode="numeric"
          initial={String(minuteOf(live, serverClock.now.peek()))}
          required
        />
      </div>
      <StoppageButtons fixture={fixture} onPress={onClose} />
      <RedCardButtons fixture={fixture} onPress={onClose} />
    </ActionDialog>
  );
}

function liveOf(form: FormData, before: Live): NewLiveScore | string {
  const phase = formText(form, "phase") as Live["phase"];
  const score = parseScore(formText(form, "score").trim());
  const minute = Number(formText(form, "minute"));
  if (!score) return words.badScore;
  if (!Number.isInteger(minute) || minute < 0) return words.badMinute;
  const halfTime = { halfTime: score, secondHalf: before.halfTime ?? score, ended: before.halfTime }[
    phase as string
  ];
  const added = phase === before.phase ? before.added : undefined;
  return { phase, minute, score, ...(halfTime && { halfTime }), ...(added !== undefined && { added }) };
}
