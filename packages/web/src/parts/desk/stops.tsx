// Suspending and resuming: one match, the ticked ones, or everything.
import type { Fixture, Game, Problem } from "@quorumbook/client";
import { useEffect, useState } from "preact/hooks";
import { inParallel } from "../../api/in-parallel.ts";
import { commands, games, notices, preferences } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { problemText, strings } from "../../strings/staff.ts";
import { Field } from "../controls/field.tsx";
import { isTyping } from "../controls/use-shortcuts.ts";
import { announceFiled, isFiled } from "../staff/requests.ts";
import { ActionDialog, type ActionInput } from "../staff/action-dialog.tsx";
import { mayResume, readEmergencyStop } from "../staff/emergency-stop.ts";
import { stopsText } from "./stop-list.tsx";
import { marketsOf } from "./match-state.tsx";
import { StopToggle } from "./stop-toggle.tsx";

const words = strings.desk;

export async function changeMatches(
  ids: readonly number[],
  action: "suspend" | "resume",
  reason: string,
): Promise<void> {
  if (action === "resume" && !(await mayResume())) return;
  const problems: Problem[] = [];
  await inParallel(ids, async (id) => {
    const answer = await commands.changeFixture(id, action, action === "suspend" ? reason : "");
    if (!answer.ok) {
      problems.push(answer.problem);
      return;
    }
    for (const game of answer.value.games) games.put(game);
    const suspendedCount = answer.value.games.filter(({ status }) => status === "suspended").length;
    if (action === "resume" && suspendedCount > 0)
      notices.show(
        "plain",
        words.stillSuspended(answer.value.name, suspendedCount, stopsText(answer.value.stops)),
      );
  });
  if (action === "resume") void readEmergencyStop();
  if (problems.some(isFiled)) await announceFiled();
  const failed = problems.filter((problem) => !isFiled(problem));
  if (failed[0]) notices.show("bad", words.someFailed(failed.length, problemText(failed[0])));
}

/** Now, or as soon as its feed is back. */
function takesBets({ status, stopCause }: Pick<Game, "status" | "stopCause">): boolean {
  return status === "open" || (status === "suspended" && stopCause === "oldPrices");
}

/** One press, without a question: after a goal every second counts. */
export function StopButton({ fixture, reason }: { fixture: Fixture; reason: string }) {
  const markets = marketsOf(fixture);
  const action = markets.some(takesBets) ? "suspend" : "resume";
  if (action === "resume" && !markets.some(({ status }) => status === "suspended")) return null;
  return <StopToggle action={action} onPress={() => void changeMatches([fixture.id], action, reason)} />;
}

/** Another owner's stop can end at any time, as the emergency stop or a feed's does. This adds one that only staff end. */
export function KeepSuspendedButton({ fixture, reason }: { fixture: Fixture; reason: string }) {
  const markets = marketsOf(fixture);
  const mayReopen = markets.some(
    ({ status, stopCause = "staff" }) => status === "suspended" && stopCause !== "staff",
  );
  if (!mayReopen || markets.some(takesBets)) return null;
  return (
    <button
      type="button"
      class="button small"
      onClick={() => void changeMatches([fixture.id], "suspend", reason)}
    >
      {words.stop.addOwn}
    </button>
  );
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
  const [isAsking, setAsking] = useState(false);
  useEmergencyKey(() => setAsking(true));
  const suspend = async ({ form }: ActionInput) => {
    const body = { reason: formText(form, "reason").trim() };
    const answer = await commands.call("POST /api/admin/emergency-stop", { body });
    void readEmergencyStop();
    return answer.ok && !answer.value.isLasting ? words.stop.notLasting : answer;
  };
  return (
    <>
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
          onDone={(done) => notices.show("plain", words.suspendedAll(done.fixtures + done.games))}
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
