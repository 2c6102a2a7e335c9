import { commands, http, notices } from "../../page/client.ts";
import { strings } from "../../strings/staff.ts";
import { formatTime } from "../../text/time.ts";
import { ActionButton } from "./action-dialog.tsx";
import { inbox, readInbox } from "./use-inbox.ts";

const words = strings.desk.stop;

/** Every screen of the console shows the emergency stop, whoever has pulled it. */
export function StopNotice() {
  const stop = inbox.value?.emergencyStop;
  if (stop === undefined) return null;
  return (
    <div class="note warn stop-notice" role="status" data-testid="emergency-stop">
      <span>{`${words.stands(formatTime(stop.since), stop.reason)} ${stop.mayEnd ? "" : words.whoEnds}`}</span>
      {stop.mayEnd && (
        <ActionButton
          title={words.end}
          action={words.end}
          hint={words.endHint}
          reason="optional"
          send={({ reason }) =>
            commands.call("POST /api/admin/emergency-stop/end", {
              body: { seenIndex: http.seenIndex, ...(reason !== "" && { reason }) },
            })
          }
          onDone={({ fixtures, games }) => {
            notices.show("good", strings.desk.resumedAll(fixtures + games));
            void readInbox();
          }}
        />
      )}
    </div>
  );
}
