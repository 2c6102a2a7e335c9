// Keeps the emergency stop current for every member of staff, whether or not they may read the inbox.
import { signal } from "@preact/signals";
import type { RouteAnswer } from "@quorumbook/client";
import { commands } from "../../page/client.ts";

type EmergencyStop = RouteAnswer<"GET /api/admin/emergency-stop">["emergencyStop"];

export const emergencyStop = signal<EmergencyStop>();
/** While the page asks whether to resume despite the stop, this takes the answer. */
export const resumeQuestion = signal<(isConfirmed: boolean) => void>();
let [turns, shown] = [0, 0];

export async function readEmergencyStop(): Promise<void> {
  const turn = ++turns;
  const answer = await commands.call("GET /api/admin/emergency-stop", { query: {} });
  if (turn < shown || !answer.ok) return;
  shown = turn;
  emergencyStop.value = answer.value.emergencyStop;
}

/** A resume makes an exception from the emergency stop, so it asks first. The stop may be newer than the last reading. */
export async function mayResume(): Promise<boolean> {
  await readEmergencyStop();
  if (emergencyStop.peek() === undefined) return true;
  resumeQuestion.peek()?.(false);
  return await new Promise((resolve) => {
    resumeQuestion.value = (isConfirmed) => {
      resumeQuestion.value = undefined;
      resolve(isConfirmed);
    };
  });
}
