import type { Answer, Fixture } from "@quorumbook/client";
import { commands, offer, serverClock } from "../../client.ts";
import { organiser } from "../../strings/organiser.ts";
import { problemText } from "../../strings/staff.ts";
import { formTime, TimeInput } from "../controls/time-input.tsx";
import { factsIn, ScoreFields } from "../overdue/score-fields.tsx";
import { ActionButton, type ActionInput } from "../staff/action-dialog.tsx";
import { announceSaved, settle } from "./settle.ts";

const words = organiser.matches;

/** What the organiser can do on a match's own page: enter or correct its result, and move or postpone it. */
export function MatchTools({ match }: { match: Fixture }) {
  const { id, state, live, startsAt } = match;
  const isOver = state === "final" || state === "abandoned";
  const readAgain = (): void => void offer.readFixture(id);
  return (
    <div class="button-row match-tools" lang="en">
      {(isOver || Date.parse(startsAt) <= serverClock.now.value) && (
        <ActionButton
          title={isOver ? words.correct : words.enter}
          action={organiser.results.save}
          reason="none"
          send={({ form, key }) => settle(id, factsIn(form), key, isOver ? words.corrected : undefined)}
          onDone={(recorded) => {
            announceSaved(recorded);
            readAgain();
          }}
        >
          <div class="score-form">
            <ScoreFields match={match} />
          </div>
        </ActionButton>
      )}
      {(state === "postponed" || (state === "scheduled" && !live)) && (
        <ActionButton
          title={words.move}
          action={words.save}
          hint={words.moveHint}
          reason="none"
          send={(input) => move(match, input)}
          onDone={readAgain}
        >
          <TimeInput name="startsAt" label={words.newStart} />
        </ActionButton>
      )}
      <a href={`/admin/matches/${id}`}>{organiser.desk}</a>
    </div>
  );
}

async function move(
  { id, ref, name, competition, participants }: Fixture,
  { form, key }: ActionInput,
): Promise<Answer<unknown> | string> {
  const { startsAt } = formTime(form, "startsAt");
  if (startsAt === undefined) return await commands.recordFacts(id, { state: "postponed" }, {}, key);
  if (Date.parse(startsAt) <= serverClock.now.peek()) return organiser.question.past;
  const answer = await commands.importFixtures([{ ref, name, competition, participants, startsAt }]);
  const item = answer.ok ? answer.value.items[0] : undefined;
  return item?.result === "refused" ? problemText({ ...item, status: 400, facts: item }) : answer;
}
