// Suspending and resuming: one match, the ticked ones, or everything.
import type { Answer, Fixture } from "@quorumbook/client";
import { useEffect, useState } from "preact/hooks";
import { inParallel } from "../../api/in-parallel.ts";
import { SafeStorage } from "../../api/storage.ts";
import { commands, games, notices, preferences, session } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { StopAll, type Stopped, type Tally, takesBets } from "../../stores/stop-all.ts";
import { problemText, strings } from "../../strings/staff.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { Field } from "../controls/field.tsx";
import { isTyping } from "../controls/use-shortcuts.ts";
import { announceFiled, isFiled } from "../staff/requests.ts";
import { ActionDialog, type ActionInput } from "../staff/action-dialog.tsx";
import { marketsOf } from "./match-state.tsx";
import { StopToggle } from "./stop-toggle.tsx";

const storage = new SafeStorage(() => localStorage);
const words = strings.desk;

export async function changeMatches(
  ids: readonly number[],
  action: "suspend" | "resume",
  reason: string,
): Promise<void> {
  const tally: Tally = { done: 0, problems: [] };
  await inParallel(ids, async (id) => {
    const answer = await commands.changeFixture(id, action, action === "suspend" ? reason : "");
    if (!answer.ok) {
      tally.problems.push(answer.problem);
      return;
    }
    for (const game of answer.value.games) games.put(game);
    const suspendedCount = answer.value.games.filter(({ status }) => status === "suspended").length;
    if (action === "resume" && suspendedCount > 0)
      notices.show("plain", words.stillSuspended(answer.value.name, suspendedCount));
  });
  if (tally.problems.some(isFiled)) await announceFiled();
  const failure = failureOf(tally);
  if (failure) notices.show("bad", failure);
}

function failureOf({ problems }: Tally): string | undefined {
  const failed = problems.filter((problem) => !isFiled(problem));
  return failed[0] && words.someFailed(failed.length, problemText(failed[0]));
}

/** One press, without a question: after a goal every second counts. */
export function StopButton({ fixture, reason }: { fixture: Fixture; reason: string }) {
  const markets = marketsOf(fixture);
  const action = markets.some(takesBets) ? "suspend" : "resume";
  if (action === "resume" && !markets.some(({ status }) => status === "suspended")) return null;
  return <StopToggle action={action} onPress={() => void changeMatches([fixture.id], action, reason)} />;
}

/** The reason that bettors see for the next suspensions. */
export function StopReason({ value, onChange }: { value: string; onChange: (reason: string) => void }) {
  return (
    <label class="inline-field">
      <span>{words.stopReason}</span>
      <select value={value} onChange={(event) => onChange(event.currentTarget.value)}>
        {words.reasons.map((reason) => (
          <option key={reason} value={reason}>
            {reason}
          </option>
        ))}
      </select>
    </label>
  );
}

export function SuspendAll() {
  const [stops] = useState(
    () => new StopAll(commands, storage.list<Stopped>(`quorumbook.stopped.${session.user.peek()?.id}`)),
  );
  const [isAsking, setAsking] = useState(false);
  const [isResuming, setResuming] = useState(false);
  useEmergencyKey(() => setAsking(true));
  const suspend = async ({ form }: ActionInput): Promise<Answer<number> | string> => {
    const tally = await stops.suspend(formText(form, "reason").trim());
    return failureOf(tally) ?? { ok: true, value: tally.done, index: 0 };
  };
  const resume = async (): Promise<void> => {
    setResuming(true);
    const tally = await stops.resume();
    setResuming(false);
    const failure = failureOf(tally);
    const waits = tally.problems.some(isFiled);
    if (waits) await announceFiled();
    if (failure || !waits) notices.show(failure ? "bad" : "good", failure ?? words.resumedAll(tally.done));
  };
  const count = stops.stopped.value.length;
  return (
    <>
      {count > 0 && (
        <BusyButton
          type="button"
          class="button small primary"
          isBusy={isResuming}
          onClick={() => void resume()}
        >
          {words.resumeAll(count)}
        </BusyButton>
      )}
      <button type="button" class="button small danger" aria-keyshortcuts="!" onClick={() => setAsking(true)}>
        {words.suspendAll} <kbd aria-hidden="true">!</kbd>
      </button>
      {isAsking && (
        <ActionDialog
          title={words.suspendAll}
          action={strings.admin.suspend}
          hint={words.suspendAllHint}
          reason="none"
          isDangerous
          send={suspend}
          onDone={(done) => notices.show("plain", words.suspendedAll(done))}
          onClose={() => setAsking(false)}
        >
          <Field name="reason" label={strings.reason} initial={words.suspendAllReason} required />
        </ActionDialog>
      )}
    </>
  );
}

/** `!` works in a price cell too, because that is where a trader's keyboard is. */
function useEmergencyKey(onPress: () => void): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (
        event.key !== "!" ||
        preferences.shortcuts.peek() === "off" ||
        document.querySelector("dialog[open]")
      )
        return;
      if (isTyping(event.target) && !(event.target as Element).matches(".price-input, [type=checkbox]"))
        return;
      event.preventDefault();
      onPress();
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  }, []);
}
