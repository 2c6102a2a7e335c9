// The host pastes and checks their questions. The screen may be on the projector, so a saved list is shown only on request.
import { useMemo, useState } from "preact/hooks";
import { browserStorage } from "../../page/client.ts";
import { EXAMPLE_QUIZ } from "../../quiz/example-quiz.ts";
import { type ReadList, readList } from "../../quiz/read-questions.ts";
import { DialogButton } from "../controls/dialog-button.tsx";
import { Dialog } from "../controls/dialog.tsx";
import { quiz } from "./host-quiz.ts";

const COUNTDOWNS = [20, 30, 45, 60, 120];
/** What the host has typed but not saved. It outlives the dialog and the page. */
const DRAFT_KEY = "quorumbook.quizDraft";
const PREVIEW_ITEMS_MAX = 2_000;
const PLACEHOLDER =
  "What is the capital of Australia?\nSydney\n*Canberra\n\nWill this talk end on time? [30s]\nYes\nNo";

export function QuestionsButton() {
  const { length } = quiz.questions;
  return (
    <DialogButton
      text={length === 0 ? "Paste questions" : `Questions (${length})`}
      dialog={(close) => <QuestionList onClose={close} />}
    />
  );
}

function QuestionList({ onClose }: { onClose: () => void }) {
  const [text, showText] = useState(() => browserStorage.getItem(DRAFT_KEY) ?? quiz.list.text);
  const setText = (typed: string): void => {
    showText(typed);
    browserStorage.setItem(DRAFT_KEY, typed === quiz.list.text ? null : typed);
  };
  const [seconds, setSeconds] = useState(quiz.list.seconds);
  const [isShown, setShown] = useState(quiz.questions.length === 0);
  const [startsOver, setStartsOver] = useState(false);
  const list = useMemo(() => readList(text), [text]);
  const { entries } = list;
  const faults = entries.filter((entry) => "fault" in entry);
  const asked = quiz.questions.filter(({ gameId }) => gameId !== undefined).length;
  const save = (event: SubmitEvent): void => {
    event.preventDefault();
    quiz.save({ text, seconds }, startsOver);
    browserStorage.setItem(DRAFT_KEY, null);
    onClose();
  };
  const loadExample = (): void => {
    setText(EXAMPLE_QUIZ);
    setShown(false);
  };
  return (
    <Dialog title="Questions" onClose={onClose}>
      <form class="form question-list" onSubmit={save}>
        {isShown ? (
          <>
            <p class="hint">
              Write each question with its answers below it, and an empty line before the next. Put * before a
              correct answer. Or paste a quiz with lettered answers, or a spreadsheet with its header.{" "}
              <b>Keep this off the projector.</b>
            </p>
            <div class="question-editor">
              <textarea
                aria-label="List of questions"
                placeholder={PLACEHOLDER}
                spellcheck={false}
                value={text}
                onInput={(event) => setText(event.currentTarget.value)}
              />
              <Preview {...list} />
            </div>
          </>
        ) : (
          <p class="spread">
            The list is hidden from the audience.
            <button type="button" class="button" onClick={() => setShown(true)}>
              Show and edit
            </button>
          </p>
        )}
        <p role="status">{summaryOf(list)}</p>
        {asked > 0 && (
          <label class="tick">
            <input type="checkbox" checked={startsOver} onChange={() => setStartsOver(!startsOver)} />
            <span>Start again from the first question ({asked} asked so far)</span>
          </label>
        )}
        <div class="button-row">
          <button type="submit" class="button primary" disabled={faults.length > 0}>
            Save
          </button>
          <button type="button" class="button" onClick={onClose}>
            Close
          </button>
          {text !== quiz.list.text && quiz.list.text !== "" && (
            <button type="button" class="button" onClick={() => setText(quiz.list.text)}>
              Discard unsaved changes
            </button>
          )}
          {entries.length === 0 && (
            <button type="button" class="button" onClick={loadExample}>
              Use the example quiz about Raft
            </button>
          )}
          <select
            aria-label="Countdown"
            value={seconds}
            onChange={(event) => setSeconds(Number(event.currentTarget.value))}
          >
            <option value={0}>No countdown</option>
            {COUNTDOWNS.map((each) => (
              <option key={each} value={each}>
                {each} seconds to bet
              </option>
            ))}
          </select>
        </div>
      </form>
    </Dialog>
  );
}

/** Faults come first. Notes stand where their lines stood, between the questions. */
function Preview({ entries, notes }: ReadList) {
  const items = [...entries, ...notes].toSorted(
    (a, b) => Number("fault" in b) - Number("fault" in a) || a.line - b.line,
  );
  return (
    <section aria-label="Preview" tabIndex={0}>
      {entries.length === 0 && <p class="quiet">A preview will appear here.</p>}
      {items.slice(0, PREVIEW_ITEMS_MAX).map((entry, place) =>
        !("question" in entry) ? (
          <p key={place} class={"fault" in entry ? "trouble" : "quiet"}>
            <b>Line {entry.line}:</b> {"fault" in entry ? entry.fault : entry.note}
          </p>
        ) : (
          <div key={place}>
            <b>{entry.question}</b> {entry.seconds && <small>{entry.seconds} seconds</small>}
            <ul>
              {entry.answers.map((answer, at) => (
                <li key={answer} class={entry.correct.includes(at) ? "correct" : undefined}>
                  {answer}
                </li>
              ))}
            </ul>
          </div>
        ),
      )}
    </section>
  );
}

function summaryOf({ entries, notes }: ReadList): string {
  const bad = entries.find((entry) => "fault" in entry);
  if (bad) return `Correct line ${bad.line} before you save.`;
  const marked = entries.filter((entry) => "correct" in entry && entry.correct.length > 0).length;
  const count = `${entries.length} ${entries.length === 1 ? "question" : "questions"}, ${marked} with a marked answer. `;
  const noted =
    notes.length > 0 ? `The preview has ${notes.length} ${notes.length === 1 ? "note" : "notes"}. ` : "";
  return `${entries.length > 0 ? count : ""}${noted}The list is saved only in this browser.`;
}
