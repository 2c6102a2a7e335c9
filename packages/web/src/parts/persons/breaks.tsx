import type { BreakView } from "@quorumbook/betting-core";
import { commands } from "../../page/client.ts";
import { formatTime } from "../../text/time.ts";
import { persons as words } from "../../strings/persons.ts";
import { formTime, TimeInput } from "../controls/time-input.tsx";
import { ActionButton } from "../staff/action-dialog.tsx";
import { CustomerLink } from "../staff/links.tsx";
import { May } from "../staff/may.tsx";

interface Break extends Pick<BreakView, "by" | "waitsForReturn"> {
  readonly userId: string;
  readonly until: string;
}

interface Props {
  readonly userId: string;
  readonly onDone: () => void;
}

export function Breaks({ userId, breaks, onDone }: Props & { readonly breaks: readonly Break[] }) {
  if (breaks.length === 0) return <p class="quiet">{words.noBreak}</p>;
  return breaks.map(({ userId: id, by, until, waitsForReturn }) => (
    <div key={`${id} ${by}`} class="spread wraps">
      <span>
        <strong>{words.sources[by]}</strong> {words.until(formatTime(until))}
        {waitsForReturn && words.waits}
        {id !== userId && [words.on, <CustomerLink key={id} userId={id} />]}
      </span>
      {by !== "own" && (
        <May call="POST /api/admin/users/:id/lift-break">
          <ActionButton
            text={words.lift}
            title={words.liftBreak}
            action={words.lift}
            hint={words.liftHint}
            isDangerous
            send={({ form, reason }) =>
              commands.call("POST /api/admin/users/:id/lift-break", {
                params: { id },
                body: { by, until, ...formTime(form, "keepUntil"), reason },
              })
            }
            onDone={onDone}
          >
            <TimeInput name="keepUntil" label={words.keepUntil} />
          </ActionButton>
        </May>
      )}
    </div>
  ));
}

export function SetBreakButton({ userId: id, onDone }: Props) {
  return (
    <May call="POST /api/admin/users/:id/break">
      <ActionButton
        title={words.setBreak}
        action={words.setBreak}
        hint={words.setHint}
        isDangerous
        send={({ form, reason }) => {
          const { until = "" } = formTime(form, "until");
          return commands.call("POST /api/admin/users/:id/break", {
            params: { id },
            body: { until, reason },
          });
        }}
        onDone={onDone}
      >
        <TimeInput name="until" label={words.end} required />
      </ActionButton>
    </May>
  );
}
