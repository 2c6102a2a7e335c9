import type { Answer, Fixture } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, offer, serverClock } from "../../page/client.ts";
import { organiser } from "../../strings/organiser.ts";
import { strings } from "../../strings/staff.ts";
import { isPointsOnly, isRoundFirst } from "../../page/has-rounds.ts";
import { Dialog } from "../controls/dialog.tsx";
import { formTime, TimeInput } from "../controls/time-input.tsx";
import { hasResult } from "../desk/match-state.tsx";
import { RealStartDialog } from "../live-desk/real-start.tsx";
import { ActionDialog, type ActionInput } from "../staff/action-dialog.tsx";
import { changeMatch } from "./change-match.ts";
import { CompetitionDialog } from "./competition-dialog.tsx";

const words = organiser.matches;

/** Postpones or reschedules a match. The rarer actions are behind one more button. */
export function MatchActions(props: {
  match: Fixture;
  onChange: () => void;
  /** Shows the score boxes of a postponed match that was played meanwhile. */
  onEnterResult?: (() => void) | undefined;
}) {
  const { match, onChange, onEnterResult } = props;
  const { id, name, state, live } = match;
  const [open, setOpen] = useState<
    "postpone" | "reschedule" | "more" | "callOff" | "start" | "competition"
  >();
  const close = (): void => setOpen(undefined);
  const readAgain = (): void => void offer.readFixture(id).then(onChange);
  const moveKind = state === "postponed" ? "reschedule" : "postpone";
  // The stream may report the postponement before the response closes its dialog, which must keep its words.
  const isRescheduling = open === "reschedule";
  const moveText = isRescheduling ? words.reschedule : words.postpone;
  const hintForPoints = isRescheduling ? words.rescheduleHintForPoints : words.moveHintForPoints;
  return (
    <>
      {(state === "postponed" || (state === "scheduled" && !live)) && (
        <button type="button" class="button small" onClick={() => setOpen(moveKind)}>
          {words[moveKind]}
        </button>
      )}
      <button type="button" class="icon-button" aria-label={words.more} onClick={() => setOpen("more")}>
        ⋯
      </button>
      {(open === "postpone" || open === "reschedule") && (
        <ActionDialog
          title={`${moveText} ${name}`}
          action={moveText}
          hint={isRoundFirst.value ? hintForPoints : words.moveHint}
          reason="none"
          send={(input) => move(match, input)}
          onDone={readAgain}
          onClose={close}
        >
          <TimeInput
            name="startsAt"
            label={isRescheduling ? words.newStart : words.newStartIfKnown}
            required={isRescheduling}
          />
        </ActionDialog>
      )}
      {open === "more" && (
        <Dialog title={name} onClose={close}>
          <div class="stack">
            <a class="button" href={isPointsOnly.value ? `/matches/${id}` : `/admin/matches/${id}`}>
              {isPointsOnly.value ? words.page : organiser.desk}
            </a>
            {!match.inPlay && state !== "abandoned" && state !== "postponed" && (
              <button type="button" class="button" onClick={() => setOpen("start")}>
                {words.otherStart}
              </button>
            )}
            {onEnterResult && (
              <button
                type="button"
                class="button"
                onClick={() => {
                  close();
                  onEnterResult();
                }}
              >
                {words.enterResult}
              </button>
            )}
            <button type="button" class="button" onClick={() => setOpen("competition")}>
              {words.otherCompetition}
            </button>
            {!hasResult(match) && (
              <button type="button" class="button danger" onClick={() => setOpen("callOff")}>
                {words.callOff}
              </button>
            )}
            <button type="button" class="button" onClick={close}>
              {strings.cancel}
            </button>
          </div>
        </Dialog>
      )}
      {open === "callOff" && (
        <ActionDialog
          title={name}
          action={words.callOff}
          route="POST /api/fixtures/:id/facts"
          hint={words.callOffHint}
          reason="none"
          isDangerous
          send={() => commands.recordFacts(id, { state: "abandoned" }, {})}
          onDone={readAgain}
          onClose={close}
        />
      )}
      {open === "competition" && <CompetitionDialog match={match} onDone={readAgain} onClose={close} />}
      {open === "start" && (
        <RealStartDialog
          fixture={match}
          onClose={() => {
            close();
            readAgain();
          }}
        />
      )}
    </>
  );
}

async function move(match: Fixture, { form }: ActionInput): Promise<Answer<unknown> | string> {
  const { startsAt } = formTime(form, "startsAt");
  if (startsAt === undefined) return await commands.recordFacts(match.id, { state: "postponed" }, {});
  if (Date.parse(startsAt) <= serverClock.now.peek()) return organiser.question.past;
  return await changeMatch(match, { startsAt, ifUnchanged: { startsAt: match.startsAt } });
}
