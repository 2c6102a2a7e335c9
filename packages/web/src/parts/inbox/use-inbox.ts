// Keeps the inbox current while the console is open. The menu's count and the page share one reading.
import { signal } from "@preact/signals";
import type { Problem, RouteAnswer } from "@quorumbook/client";
import { useEffect } from "preact/hooks";
import { commands, paymentChanges, serverClock } from "../../client.ts";
import { useReading } from "../controls/use-reading.ts";

export type Inbox = RouteAnswer<"GET /api/admin/inbox">;
export type WaitingRequest = Inbox["approvals"][number];

const READ_EVERY_MS = 2_000;

export const inbox = signal<Inbox | null>(null);
export const inboxProblem = signal<Problem | null>(null);
let [turns, shown] = [0, 0];

export async function readInbox(): Promise<void> {
  const turn = ++turns;
  const answer = await commands.call("GET /api/admin/inbox", {
    query: { favoured: "true", reversals: "true" },
  });
  if (turn < shown) return;
  shown = turn;
  inboxProblem.value = answer.ok ? null : answer.problem;
  if (answer.ok) inbox.value = answer.value;
}

export function FollowInbox(): null {
  useReading(
    () => readInbox().then(() => true),
    [Math.floor(serverClock.now.value / READ_EVERY_MS), paymentChanges.value],
  );
  useEffect(() => () => void (inbox.value = null), []);
  return null;
}
