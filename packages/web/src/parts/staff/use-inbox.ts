// Keeps the inbox current while the console is open. The menu's count and the page share one reading.
import { computed, signal } from "@preact/signals";
import type { Problem, RouteAnswer } from "@quorumbook/client";
import { useEffect } from "preact/hooks";
import { SafeStorage } from "../../api/storage.ts";
import { commands, notices, paymentChanges, serverClock, session } from "../../page/client.ts";
import { beginRound } from "../../page/rounds.ts";
import { OwnRequests } from "../../stores/own-requests.ts";
import { inbox as words } from "../../strings/inbox.ts";
import { useReading } from "../controls/use-reading.ts";

export type Inbox = RouteAnswer<"GET /api/admin/inbox">;
export type WaitingRequest = Inbox["approvals"][number];

const READ_EVERY_MS = 2_000;

export const inbox = signal<Inbox | null>(null);
export const inboxProblem = signal<Problem | null>(null);
/** Grows whenever a request has left the inbox. It may have been carried out, which changes what the others would pay. */
export const departures = signal(0);
let [turns, shown] = [0, 0];

const storage = new SafeStorage(() => localStorage);
const userId = computed(() => session.user.value?.id);
export const ownRequests = computed(
  () =>
    new OwnRequests({
      storage: storage.list(`quorumbook.requests.${userId.value}`),
      now: () => serverClock.now.peek(),
      async fateOf(id) {
        // A node that lags may not know the request yet.
        const answer = await commands.call("GET /api/admin/inbox", {
          query: { fateOf: id, consistency: "linearizable" },
        });
        return answer.ok ? answer.value.fate : undefined;
      },
    }),
);

export async function readInbox(): Promise<void> {
  const turn = ++turns;
  const answer = await commands.call("GET /api/admin/inbox", {
    query: { favoured: "true", reversals: "true" },
  });
  if (turn < shown) return;
  shown = turn;
  inboxProblem.value = answer.ok ? null : answer.problem;
  if (!answer.ok) return;
  const before = inbox.peek();
  const left = new Set(answer.value.approvals.map(({ id }) => id));
  if (before?.approvals.some(({ id }) => !left.has(id))) departures.value++;
  inbox.value = answer.value;
  // A request that comes or goes changes what is held and stopped, on whichever screen that is shown.
  if (before !== null && statesOf(before) !== statesOf(answer.value)) beginRound();
  const own = answer.value.approvals.filter(({ by, byKey }) => by === userId.peek() && !byKey);
  const declined = await ownRequests.peek().follow(own);
  if (declined.length > 0) notices.show("bad", words.declined(declined.length));
}

function statesOf({ approvals }: Inbox): string {
  return approvals.map(({ id, state }) => `${id} ${state}`).join();
}

export function FollowInbox(): null {
  useReading(
    () => readInbox().then(() => true),
    [Math.floor(serverClock.now.value / READ_EVERY_MS), paymentChanges.value],
  );
  useEffect(() => () => void (inbox.value = null), []);
  return null;
}
