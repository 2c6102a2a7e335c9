import { useEffect, useState } from "preact/hooks";
import { strings } from "../../strings/staff.ts";
import { BusyButton } from "../controls/busy-button.tsx";

const GUARD_MS = 800;

/**
 * "Suspend" or "Resume". When it has just turned into "Resume", it ignores presses for a moment. Otherwise the second
 * of two traders who react to a goal would open the match again.
 */
export function StopToggle({ action, onPress }: { action: "suspend" | "resume"; onPress: () => void }) {
  const [mayResume, setMayResume] = useState(action === "resume");
  useEffect(() => {
    if (action === "suspend") setMayResume(false);
    const timer = setTimeout(() => setMayResume(action === "resume"), GUARD_MS);
    return () => clearTimeout(timer);
  }, [action]);
  return (
    <BusyButton
      type="button"
      class="button small"
      isBusy={action === "resume" && !mayResume}
      onClick={onPress}
    >
      {strings.admin[action]}
    </BusyButton>
  );
}
