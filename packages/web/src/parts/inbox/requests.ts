// The life of a request on its author's page: it is certain to need approval, is filed, waits, and may be replaced.
import { computed } from "@preact/signals";
import type { Answer, Problem, RouteName } from "@quorumbook/client";
import { useEffect } from "preact/hooks";
import { commands, notices, session } from "../../client.ts";
import { rights } from "../../may.ts";
import { inbox as words } from "../../strings/inbox.ts";
import { decidesOnly, isWaiting, resultsOf, type Subject, subjectsOf } from "../../trading/requests.ts";
import { inbox, readInbox, type WaitingRequest } from "./use-inbox.ts";

/** The matches whose result or correction waits for a second admin, as far as this user may know. */
export const awaitedResults = computed(() =>
  (inbox.value?.approvals ?? []).filter(isWaiting).flatMap((request) => [...resultsOf(request).keys()]),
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
  notices.show("good", words.asked);
}

export function withdraw({ id }: Pick<WaitingRequest, "id">) {
  return commands.call("DELETE /api/admin/inbox/:id", { params: { id } });
}

/** The user's own earlier decisions on this subject, which a new one replaces. */
export function replacedBy(subject: Subject): WaitingRequest[] {
  return requestsAbout(subject).filter((request) => isOwn(request) && decidesOnly(request, subject));
}

/** Sends a request only after the earlier ones are withdrawn. One that was approved meanwhile may have paid already. */
export async function replacing<Value>(
  earlier: readonly WaitingRequest[],
  send: () => Promise<Answer<Value>>,
): Promise<Answer<Value> | string> {
  for (const request of earlier) {
    const answer = await withdraw(request);
    if (!answer.ok) return answer;
    if (answer.value.changed) continue;
    await readInbox();
    return words.notReplaced;
  }
  return await send();
}
