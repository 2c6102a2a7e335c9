// Follows the writes up across reloads and sessions, and keeps the screen true to their outcomes.
import { computed, effect, untracked } from "@preact/signals";
import { keepReading, ownWrites, refreshes, session, slip, tabStorage, writes } from "../page/client.ts";
import { router } from "../page/routing.ts";
import type { SlipEntry } from "../stores/slip.ts";
import { isDecided } from "../writes/write.ts";

interface Away {
  readonly userId: string;
  readonly entries: readonly SlipEntry[];
  readonly stakeText: string;
}

/** The slip of a user whose session has ended. */
export const slipAway = tabStorage.list<Away>("quorumbook.slipAway");

/** @param readLimits reads the user's limits again */
export function followWrites(readLimits: () => unknown): void {
  addEventListener("storage", ({ key }) => key === "quorumbook.writes" && writes.log.refresh());
  router.path.subscribe(() => writes.leave());
  router.isSheetOpen.subscribe((isOpen) => isOpen || writes.leave());
  session.onEnded = (userId) => {
    const entries = slip.entries.peek().filter(({ state }) => state.type !== "placed");
    slipAway.save([{ userId, entries, stakeText: slip.stakeText.peek() }]);
    slip.clear();
  };
  session.state.subscribe(({ type }) => {
    if (type !== "guest") return;
    writes.interrupt();
    for (const question of writes.questions.peek()) question.answer(false);
  });
  writes.ended.subscribe((end) => {
    if (end?.isLate) refreshes.value = refreshes.peek() + 1;
    else if (["limit_reached", "excluded"].includes(end?.write.problem?.code ?? "")) void readLimits();
  });
}

/** @returns what to do when the user leaves */
export function resumeWrites(userId: string): () => void {
  const [away] = slipAway.load();
  if (away?.userId === userId) {
    slip.restore(away.entries, away.stakeText);
    slipAway.save([]);
  }
  writes.resume();
  const open = computed(() =>
    ownWrites.value
      .flatMap((write) => (isDecided(write) ? [] : `${write.key} ${write.state} ${writes.isFollowed(write)}`))
      .join(),
  );
  const stops = [
    effect(() => {
      if (open.value === "") return undefined;
      // What cannot be looked up shows on the screen, if it has happened.
      if (ownWrites.peek().some((write) => write.state === "unknown" && !writes.isFollowed(write)))
        refreshes.value = refreshes.peek() + 1;
      return untracked(() => keepReading(() => writes.lookUp()));
    }),
    effect(() => {
      for (const { state } of slip.entries.value) {
        if (state.type !== "unknown") continue;
        const write = ownWrites.value.find(({ key }) => key === state.key);
        if (!write || isDecided(write)) untracked(() => slip.release(state.key, write?.state === "done"));
      }
    }),
  ];
  return () => stops.forEach((stop) => stop());
}
