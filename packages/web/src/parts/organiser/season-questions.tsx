import type { Fixture } from "@quorumbook/client";
import type { Outline } from "../../club/awaited-matches.ts";
import { commands, notices, serverClock } from "../../page/client.ts";
import { formatTime } from "../../text/time.ts";
import { organiser } from "../../strings/organiser.ts";
import { factsText } from "../../matches/facts-text.ts";
import { useClubChanges } from "../club/use-club-changes.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { DialogButton } from "../controls/dialog-button.tsx";
import { Waiting } from "../staff/waiting.tsx";
import { ActionButton } from "../staff/action-dialog.tsx";
import { Panel } from "../staff/panel.tsx";
import { QuestionDialog } from "./question-dialog.tsx";
import { settle } from "./settle.ts";

const words = organiser.question;
/** The page's idea of the server's time may be ahead by so much. */
const SKEW_MS = 5_000;

interface QuestionsProps {
  readonly questions: readonly Fixture[];
  /** The matches without a result. With the outlines, they give the teams of a new question. */
  readonly matches: readonly Fixture[];
  readonly outlines: readonly Outline[];
  readonly onChange: () => void;
}

/** The open questions, and the answered ones of this season, each with its buttons. */
export function SeasonQuestions({ questions, matches, outlines, onChange }: QuestionsProps) {
  const { value: sheet } = useAnswer(
    () => commands.call("GET /api/round", { query: {} }),
    [questions.length, useClubChanges()],
  );
  const answered = [...(sheet?.questions ?? []), ...(sheet?.largeQuestions ?? [])]
    .map(({ fixture }) => fixture)
    .filter(({ state }) => state === "final");
  const ask = (
    <DialogButton
      text={words.ask}
      dialog={(close) => (
        <QuestionDialog matches={matches} outlines={outlines} onDone={onChange} onClose={close} />
      )}
    />
  );
  return (
    <Panel title={words.title} tools={ask} testId="questions">
      {questions.length + answered.length === 0 && <p class="quiet">{words.none}</p>}
      {questions.map((question) => (
        <Question key={question.id} question={question} onChange={onChange} />
      ))}
      {answered.map((question) => (
        <div key={question.id} class="spread wraps">
          <p>
            <a href={`/matches/${question.id}`}>{question.name}</a>
            <br />
            <small class="quiet">
              {question.competition}. {question.facts && factsText(question, question.facts)}
            </small>
          </p>
          <AnswerButton question={question} onChange={onChange} />
        </div>
      ))}
    </Panel>
  );
}

/** Asks for the answers to the closed questions whose competition has no match left. */
export function DueQuestions({ questions, matches, outlines, onChange }: QuestionsProps) {
  const now = serverClock.now.peek();
  const goingOn = [...matches, ...outlines.filter(({ endsAt }) => Date.parse(endsAt) > now)];
  const due = questions.filter(
    ({ competition, startsAt }) =>
      Date.parse(startsAt) <= now && !goingOn.some((one) => one.competition === competition),
  );
  if (due.length === 0) return null;
  return (
    <Panel title={words.due(due.length)} testId="due-questions">
      <p class="quiet">{words.dueHint}</p>
      {due.map((question) => (
        <Question key={question.id} question={question} onChange={onChange} />
      ))}
    </Panel>
  );
}

function Question({ question, onChange }: { question: Fixture; onChange: () => void }) {
  const { id, name, competition, startsAt } = question;
  const isClosed = Date.parse(startsAt) <= serverClock.now.peek();
  return (
    <div class="spread wraps">
      <p>
        <a href={`/matches/${id}`}>{name}</a>
        <br />
        <small class="quiet">
          {competition}. {(isClosed ? words.closed : words.closes)(formatTime(startsAt))}
        </small>
        <Waiting about={`fixtures/${id}`} />
      </p>
      <div class="button-row">
        <AnswerButton question={question} onChange={onChange} />
        <ActionButton
          title={name}
          text={words.withdraw}
          action={words.withdrawAction}
          route="POST /api/fixtures/:id/facts"
          hint={words.withdrawHint}
          reason="none"
          isDangerous
          send={() => commands.recordFacts(id, { state: "abandoned" }, {})}
          onDone={() => {
            notices.show("good", words.withdrawn);
            onChange();
          }}
        />
      </div>
    </div>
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
      send={({ form }) => answer(question, Number(form.get("winner")))}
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
) {
  const now = serverClock.now.peek() - SKEW_MS;
  if (state !== "final" && Date.parse(startsAt) > now) {
    const ended = await commands.importFixtures([
      { ref, name, competition, participants: [...participants], startsAt: new Date(now).toISOString() },
    ]);
    if (!ended.ok) return ended;
  }
  const reason = state === "final" ? organiser.matches.corrected : undefined;
  return await settle(id, { order: [[winner]] }, reason);
}
