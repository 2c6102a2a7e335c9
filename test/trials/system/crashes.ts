// A supervisor starts a crashed server again, so a trial might pass without noticing. This is for servers that the kit
// has not started.
import type { ManagedProcess } from "@quorumbook/system";
import { noteViolation } from "@quorumbook/test-support";

/** The events of a supervised process. @param mayEnd whether the trial has given it a reason to end by itself */
export function notingCrashes(
  name: string,
  say: (line: string) => void,
  mayEnd: () => boolean = () => false,
): ConstructorParameters<typeof ManagedProcess>[1] {
  return {
    changed: () => undefined,
    said: say,
    mayRestart({ how, lastWords }) {
      if (!mayEnd()) noteViolation("crash", `${name} ended with ${how}: ${lastWords}`);
      return true;
    },
  };
}
