import type { Answer, Limits } from "@quorumbook/client";
import { commands, notices } from "../../page/client.ts";
import { problemText } from "../../strings/strings.ts";
import { readLimits } from "../../sync/sync-own.ts";

export function confirmChoice(what: "limits" | "return" | "review") {
  return commands.call("POST /api/limits/confirm", { body: { what } });
}

/** Shows a refusal, and reads the limits again. */
export async function follow(
  sent: Promise<Answer<Limits>>,
  onChange?: (limits: Limits) => void,
): Promise<void> {
  const answer = await sent;
  if (answer.ok) onChange?.(answer.value);
  else notices.show("bad", problemText(answer.problem));
  await readLimits();
}
