// The member's picks and jokers, until a reading of the round shows them.
import { computed, signal } from "@preact/signals";
import type { RoundMatch } from "@quorumbook/client";
import { pickSign } from "../../club/picks.ts";
import { type Change, pickText, requestOf, type Tap, tapOf } from "../../club/taps.ts";
import { ownWrites, session, writes } from "../../page/client.ts";
import { words } from "../../strings/round.ts";
import { isUnderWay, type Write } from "../../writes/write.ts";

const underWay = computed(() => ownWrites.value.filter((write) => write.basis && isUnderWay(write)));
export const unsaved = computed(() => underWay.value.map(tapOf));
export const isStuck = computed(() => underWay.value.some(({ state }) => state === "retrying"));
/** Counts what has ended without this tab's success: in another tab, or by a refusal. */
export const otherEnds = signal(0);
/** The match with the joker that the member sees, by the id of its round. */
export const shownJokers = new Map<string, string>();

const saved = signal<readonly { readonly write: Write; readonly index: number }[]>([]);

addEventListener("storage", ({ key, oldValue }) => {
  if (key === "quorumbook.writes" && oldValue?.includes('"basis"')) otherEnds.value++;
});
writes.ended.subscribe((end) => {
  if (!end?.write.basis) return;
  if (end.write.state !== "done") otherEnds.value = otherEnds.peek() + 1;
  else saved.value = [...saved.peek().filter(({ write }) => write.subject !== end.write.subject), end];
});

/** The taps that an answer from this log index does not show yet, oldest first. */
export function tapsSince(index: number): Tap[] {
  const newer = saved.value.filter((end) => end.index > index && end.write.userId === session.user.value?.id);
  return [...newer.map(({ write }) => tapOf(write)), ...unsaved.value];
}

export function save({ fixture, pick }: RoundMatch, change: Change): void {
  const request = requestOf({ ...change, fixtureId: fixture.id });
  const seen = "pick" in change ? pickText(pick) : (shownJokers.get(change.roundId) ?? "");
  // The tap that this one replaces may never have arrived.
  const before = underWay.peek().find(({ subject }) => subject === request.subject)?.basis ?? [];
  const what = "pick" in change ? pickSign(change.pick, fixture) : words.joker;
  writes.send({
    ...request,
    name: `${fixture.name} ${what && `(${what})`}`,
    basis: [...new Set([...before, seen])],
  });
}
