import type { Fixture } from "@quorumbook/client";
import { commands, notices, serverClock } from "../../page/client.ts";
import { formatTime } from "../../text/time.ts";
import { organiser } from "../../strings/organiser.ts";
import { DialogButton } from "../controls/dialog-button.tsx";
import { Waiting } from "../staff/waiting.tsx";
import { ActionButton } from "../staff/action-dialog.tsx";
import { Panel } from "../staff/panel.tsx";
import { QuestionDialog } from "./question-dialog.tsx";
import { prepareSettling, settle } from "./settle.ts";

const words = organiser.question;
/** The page's idea of the server's time may be ahead by so much. */
const SKEW_MS = 5_000;

/** The open questions, each with its button for the answer. @param matches give the teams of a new question */
export function SeasonQuestions(props: {
  questions: readonly Fixture[];
  matches: readonly Fixture[];
  onChange: () => void;
}) {
  const { questions, matches, onChange } = props;
  const ask = (
    <DialogButton
      text={words.ask}
      dialog={(close) => <QuestionDialog matches={matches} onDone={onChange} onClose={close} />}
    />
  );
  return (
    <Panel title={words.title} tools={ask} testId="questions">
      {questions.length === 0 && <p class="quiet">{words.none}</p>}
      {questions.map((question) => (
        <div key={question.id} class="spread wraps">
          <p>
            <a href={`/matches/${question.id}`}>{question.name}</a>
            <br />
            <small class="quiet">
              {question.competition}. {words.closes(formatTime(question.startsAt))}
            </small>
            <Waiting about={`fixtures/${question.id}`} />
          </p>
          <AnswerButton question={question} onChange={onChange} />
        </div>
      ))}
    </Panel>
  );
}

export function AnswerButton({ question, onChange }: { question: Fixture; onChange: () => void }) {
  const text = question.state === "final" ? words.correct : words.answer;
  return (
    <ActionButton
      title={question.name}
      text={text}
      action={text}
      route="POST /api/fixtures/:id/facts"
      reason="none"
      send={({ form, key }) => answer(question, Number(form.get("winner")), key)}
      onDone={() => {
        notices.show("good", words.answered);
        onChange();
      }}
    >
      <label>
        <span>{words.winner}</span>
        <select name="winner" required>
          <option value="">{words.choose}</option>
          {question.participants.map((team, place) => (
            <option key={team} value={place + 1}>
              {team}
            </option>
          ))}
        </select>
      </label>
    </ActionButton>
  );
}

/** The book takes no result while it takes bets, so an early answer first ends the betting. */
async function answer(
  { id, ref, name, competition, participants, startsAt, state }: Fixture,
  winner: number,
  key: string,
) {
  const now = serverClock.now.peek() - SKEW_MS;
  if (state !== "final" && Date.parse(startsAt) > now) {
    const ended = await commands.importFixtures([
      { ref, name, competition, participants: [...participants], startsAt: new Date(now).toISOString() },
    ]);
    if (!ended.ok) return ended;
  }
  const reason = state === "final" ? organiser.matches.corrected : undefined;
  const prepared = await prepareSettling(id, { order: [[winner]] }, key, reason);
  return prepared.ok ? await settle(id, prepared.value) : prepared;
}
