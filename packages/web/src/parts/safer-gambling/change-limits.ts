import type { Answer, Limits, LimitsWanted } from "@quorumbook/client";
import { requestedLimits } from "../../input/limits-wanted.ts";
import { commands, session, writes } from "../../page/client.ts";
import { IN_NOTICE } from "../../writes/write.ts";

/**
 * A request replaces all limits, so it begins with a reading, and the others go along as they were last asked for.
 *
 * @param name what a notice calls the change
 */
export async function changeLimits(
  name: string,
  change: (latest: Limits) => Partial<LimitsWanted>,
): Promise<Answer<Limits>> {
  const request = { method: "PUT", path: "/api/limits", name };
  const userId = session.user.peek()?.id ?? "";
  const latest = await commands.limits();
  // The form has gone with the session, and being signed out looks just like a self-exclusion.
  if (session.user.peek()?.id !== userId) {
    writes.tellRefusal(request, userId, { ...IN_NOTICE, code: "unauthenticated" });
    return { ok: false, problem: IN_NOTICE };
  }
  if (!latest.ok) return latest;
  const { deposit, stake, loss } = requestedLimits(latest.value);
  return await writes.send<Limits>({ ...request, body: { deposit, stake, loss, ...change(latest.value) } })
    .answer;
}
