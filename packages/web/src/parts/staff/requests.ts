// The life of a request on its author's page: it is certain to need approval, is filed, waits, and may be replaced.
import { computed } from "@preact/signals";
import type { Answer, Problem, RouteName } from "@quorumbook/client";
import { useEffect } from "preact/hooks";
import { commands, notices, session } from "../../page/client.ts";
import { rights } from "../../page/may.ts";
import { inbox as words } from "../../strings/inbox.ts";
import { problemText } from "../../strings/staff.ts";
import {
  decidedGameOf,
  decidesOnly,
  isWaiting,
  resultsOf,
  type Subject,
  subjectsOf,
} from "../../trading/requests.ts";
import { type Sent, useSubmit } from "../controls/use-submit.ts";
import { inbox, ownRequests, readInbox, type WaitingRequest } from "./use-inbox.ts";

/** The matches whose result or correction waits for a second admin, as far as this user may know. */
export const awaitedResults = computed(() =>
  (inbox.value?.approvals ?? []).filter(isWaiting).flatMap((request) => [...resultsOf(request).keys()]),
);

/** Likewise, the games. */
export const awaitedGames = computed(() =>
  (inbox.value?.approvals ?? []).filter(isWaiting).flatMap((request) => decidedGameOf(request) ?? []),
);

export function requestsAbout(subject: Subject): WaitingRequest[] {
  return (inbox.value?.approvals ?? []).filter((request) => subjectsOf(request).includes(subject));
}

export function isOwn({ by }: WaitingRequest): boolean {
  return by === session.user.value?.id;
}

/** Whether every call of this route needs a second admin. The guards may have changed, so it asks again. */
export function useNeedsApproval(route: RouteName | undefined): boolean {
  useEffect(() => void (route && rights.peek()?.read(commands)), [route]);
  return route !== undefined && (rights.value?.needsApproval(route) ?? false);
}

/** Whether the refusal only says that the request now waits in the inbox. */
export function isFiled(problem: Problem): boolean {
  return problem.facts["inboxId"] !== undefined;
}

/** Resolves once the rows show the new request. */
export async function announceFiled(): Promise<void> {
  await readInbox();
  // A new request answers the end of an earlier one.
  const asked = (inbox.peek()?.approvals ?? []).filter(isOwn).map(({ path }) => path);
  for (const { id, path } of ownRequests.peek().ended)
    if (asked.includes(path)) ownRequests.peek().dismiss(id);
  notices.show("good", words.asked);
}

/** For a press that has no form to show its refusal in. */
export function announceRefusal(problem: Problem): void {
  if (isFiled(problem)) void announceFiled();
  else notices.show("bad", problemText(problem));
}

/** Sends a guarded form that is no dialog. A request that waits for approval is no trouble, and not done either. */
export function useGuardedSubmit<Value>(
  send: (form: FormData) => Sent<Value>,
  onDone: (value: Value) => void,
) {
  const { trouble, ...rest } = useSubmit(async (form) => {
    const answer = await send(form);
    if (typeof answer !== "string" && !answer.ok && isFiled(answer.problem)) await announceFiled();
    return answer;
  }, onDone);
  return { ...rest, trouble: typeof trouble !== "string" && trouble && isFiled(trouble) ? null : trouble };
}

export async function withdraw({ id }: Pick<WaitingRequest, "id">) {
  const answer = await commands.call("DELETE /api/admin/inbox/:id", { params: { id } });
  if (answer.ok && answer.value.changed) ownRequests.peek().dismiss(id);
  return answer;
}

/** The user's own earlier decisions on this subject, which a new one replaces. */
export function replacedBy(subject: Subject): WaitingRequest[] {
  return requestsAbout(subject).filter((request) => isOwn(request) && decidesOnly(request, subject));
}

/**
 * Sends a request, and then withdraws the earlier ones, so that their markets and money are never unprotected. An equal
 * request takes over the earlier entry by itself. If an earlier one was approved meanwhile, the new one is taken back.
 */
export async function replacing<Value>(
  earlier: readonly WaitingRequest[],
  send: () => Promise<Answer<Value>>,
): Promise<Answer<Value> | string> {
  const sent = await send();
  const id = sent.ok ? undefined : sent.problem.facts["inboxId"];
  if (earlier.length === 0 || (!sent.ok && typeof id !== "number")) return sent;
  for (const request of earlier.filter((each) => each.id !== id)) {
    const answer = await withdraw(request);
    if (!answer.ok) return answer;
    ownRequests.peek().dismiss(request.id);
    if (answer.value.changed || typeof id !== "number" || !(await wasApproved(request))) continue;
    await withdraw({ id });
    await readInbox();
    return words.notReplaced;
  }
  return sent;
}

async function wasApproved({ id }: WaitingRequest): Promise<boolean> {
  const answer = await commands.call("GET /api/admin/inbox", {
    query: { fateOf: id, consistency: "linearizable" },
  });
  return !answer.ok || answer.value.fate !== "gone";
}
