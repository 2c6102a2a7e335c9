import type { Game, GameStatus } from "@quorumbook/client";
import { useEffect, useState } from "preact/hooks";
import { commands, games, notices } from "../../page/client.ts";
import type { LiveGame } from "../../stores/games.ts";
import { strings } from "../../strings/staff.ts";
import { formTime, TimeInput } from "../controls/time-input.tsx";
import { StopToggle } from "../desk/stop-toggle.tsx";
import { ActionDialog } from "../staff/action-dialog.tsx";
import { EditDialog } from "../staff/edit-dialog.tsx";
import { SettleDialog } from "./settle-dialog.tsx";
import { announceRefusal } from "../staff/requests.ts";
import { stopsText } from "../desk/stop-list.tsx";
import { emergencyStop, mayResume, readEmergencyStop } from "../staff/emergency-stop.ts";

type Action =
  "suspend" | "resume" | "close" | "void" | "settle" | "resettle" | "unvoid" | "reschedule" | "reopen";

/** What each status allows, the most common action first. */
const ALLOWED: Record<GameStatus, readonly Action[]> = {
  open: ["suspend", "close", "reschedule", "void"],
  suspended: ["resume", "suspend", "close", "reschedule", "void"],
  closed: ["settle", "reopen", "void"],
  settled: ["resettle"],
  voided: ["unvoid"],
};

const words = strings.admin;

interface ActionsProps {
  readonly game: LiveGame;
  /** Actions that the page leaves out. */
  readonly without?: readonly Action[];
  /** Shows just this one, as the main action. */
  readonly only?: Action;
}

/** Buttons for what may be done with a game now. Each asks before it acts. */
export function GameActions({ game, without = [], only }: ActionsProps) {
  const [asking, setAsking] = useState<Action | null>(null);
  // Another owner's stop can end at any time, so staff can add their own under it.
  const isSuspendedByStaff = game.status === "suspended" && (game.stopCause ?? "staff") === "staff";
  return (
    <div class="button-row">
      {ALLOWED[game.status]
        .filter((action) => action === (only ?? action) && !without.includes(action))
        .filter((action) => action !== "suspend" || !isSuspendedByStaff)
        .map((action) => (
          <button
            key={action}
            type="button"
            class={
              only ? "button primary wide" : action === "settle" ? "button small primary" : "button small"
            }
            onClick={() => setAsking(action)}
          >
            {words[action]}
          </button>
        ))}
      {asking && <Question game={game} action={asking} onClose={() => setAsking(null)} />}
    </div>
  );
}

function Question({ game, action, onClose }: { game: LiveGame; action: Action; onClose: () => void }) {
  useEffect(() => void (action === "resume" && readEmergencyStop()), [action]);
  if (action === "settle" || action === "resettle" || action === "unvoid")
    return <SettleDialog game={game} action={action} onClose={onClose} />;
  const onDone = (changed: Game): void => {
    games.put(changed);
    if (!announceStops(changed)) notices.show("good", words.done(words[action]));
  };
  const dialog = {
    title: words.confirmTitle(words[action], game.question),
    action: words[action],
    onDone,
    onClose,
  };
  if (action === "reschedule") {
    const shown = {
      startsAt: game.startsAt,
      closesAt: game.closesAt === game.startsAt ? undefined : game.closesAt,
    };
    return (
      <EditDialog
        {...dialog}
        hint={words.timesHint}
        shown={shown}
        read={timesIn}
        save={(edit, { reason }) => commands.reschedule(game.id, { ...edit, reason })}
      >
        <TimeFields {...shown} />
      </EditDialog>
    );
  }
  const isException = action === "resume" && emergencyStop.value !== undefined;
  const hasTimes = action === "reopen";
  return (
    <ActionDialog
      {...dialog}
      route={action === "void" ? "POST /api/games/:id/void" : undefined}
      draft={() => ({ id: game.id, body: {} })}
      hint={hasTimes ? words.timesHint : isException ? strings.desk.stop.resumeHint : undefined}
      reason={hasTimes || action === "void" ? "required" : "optional"}
      send={({ form, reason }) =>
        hasTimes
          ? commands.reschedule(game.id, { ...timesIn(form), reason })
          : commands.changeStatus(game.id, action, reason)
      }
    >
      {hasTimes && <TimeFields />}
    </ActionDialog>
  );
}

function TimeFields(times: { startsAt?: string | undefined; closesAt?: string | undefined }) {
  return (
    <>
      <TimeInput name="startsAt" label={words.startsAt} initial={times.startsAt} />
      <TimeInput name="closesAt" label={words.closesAt} initial={times.closesAt} />
    </>
  );
}

function timesIn(form: FormData) {
  return { ...formTime(form, "startsAt"), ...formTime(form, "closesAt") };
}

/** @returns whether a resume has left the market suspended */
function announceStops({ question, stops = [] }: Game): boolean {
  if (stops.length > 0) notices.show("plain", strings.desk.stillSuspended(question, 1, stopsText(stops)));
  return stops.length > 0;
}

/** Suspends or resumes one market. It asks first only during the emergency stop. */
export function StatusButton({ game }: { game: LiveGame }) {
  if (game.status !== "open" && game.status !== "suspended") return null;
  const action = game.status === "open" ? "suspend" : "resume";
  const change = async (): Promise<void> => {
    if (action === "resume" && !(await mayResume())) return;
    const answer = await commands.changeStatus(game.id, action, "");
    if (!answer.ok) return announceRefusal(answer.problem);
    games.put(answer.value);
    announceStops(answer.value);
  };
  return <StopToggle action={action} onPress={() => void change()} />;
}
