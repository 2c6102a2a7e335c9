// The user's multiples by id, from lists, answers and the personal stream. The newest log index wins.
import { computed, type ReadonlySignal, signal } from "@preact/signals";
import type { Multiple } from "@quorumbook/client";

export class MultiplesStore {
  readonly #known = signal<ReadonlyMap<number, { readonly multiple: Multiple; readonly asOf: number }>>(
    new Map(),
  );
  /** Called once for each change of status or payout. `paidBefore` is set for a correction. */
  onSettled: (multiple: Multiple, paidBefore: number | null) => void = () => undefined;
  /** Newest first. */
  readonly all: ReadonlySignal<readonly Multiple[]> = computed(() =>
    Array.from(this.#known.value.values(), ({ multiple }) => multiple).sort((a, b) => b.id - a.id),
  );

  /** @param asOf the log index of this state. A correction can open a multiple again, so nothing else tells its age */
  putAll(multiples: readonly Multiple[], asOf: number): void {
    const known = new Map(this.#known.peek());
    for (const multiple of multiples) {
      const before = known.get(multiple.id);
      if (before && asOf < before.asOf) continue;
      known.set(multiple.id, { multiple, asOf });
      const { status, payout } = before?.multiple ?? multiple;
      if (status !== multiple.status || payout !== multiple.payout) this.onSettled(multiple, payout);
    }
    this.#known.value = known;
  }

  clear(): void {
    this.#known.value = new Map();
  }
}
