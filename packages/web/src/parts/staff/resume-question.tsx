import { strings } from "../../strings/staff.ts";
import { Dialog } from "../controls/dialog.tsx";
import { resumeQuestion } from "./emergency-stop.ts";

const words = strings.desk.stop;

/** Asks before a resume during the emergency stop. */
export function ResumeQuestion() {
  const answer = resumeQuestion.value;
  if (answer === undefined) return null;
  return (
    <Dialog title={words.resumeTitle} onClose={() => answer(false)}>
      <div class="form">
        <p>{words.resumeHint}</p>
        <p class="button-row">
          <button type="button" class="button primary" onClick={() => answer(false)}>
            {words.keepSuspended}
          </button>
          <button type="button" class="button" onClick={() => answer(true)}>
            {words.resumeAnyway}
          </button>
        </p>
      </div>
    </Dialog>
  );
}
