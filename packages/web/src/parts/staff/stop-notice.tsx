import { commands, http, notices, serverClock } from "../../page/client.ts";
import { strings } from "../../strings/staff.ts";
import { formatTime } from "../../text/time.ts";
import { ActionButton } from "./action-dialog.tsx";
import { useReading } from "../controls/use-reading.ts";
import { emergencyStop, readEmergencyStop } from "./emergency-stop.ts";

const words = strings.desk.stop;
const READ_EVERY_MS = 2_000;
const NAMED_MAX = 10;

/** Every screen of the console shows the emergency stop, whoever has pulled it. */
export function StopNotice() {
  useReading(() => readEmergencyStop().then(() => true), [Math.floor(serverClock.now.value / READ_EVERY_MS)]);
  const stop = emergencyStop.value;
  if (stop === undefined) return null;
  return (
    <div class="note warn stop-notice" role="status" data-testid="emergency-stop">
      <span>{`${words.stands(formatTime(stop.since), stop.reason)} ${stop.mayEnd ? "" : words.whoEnds}`}</span>
      {stop.exceptionCount > 0 && (
        <span data-testid="stop-exceptions">
          {words.exceptions(
            stop.exceptions.slice(0, NAMED_MAX).map(({ name }) => name),
            stop.exceptionCount,
          )}
        </span>
      )}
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
            void readEmergencyStop();
          }}
        />
      )}
    </div>
  );
}
