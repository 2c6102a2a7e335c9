// One machine restarts at a time. The turn only keeps the book available: no value depends on it.
//
// A dead holder's turn is taken over after 30 seconds. If two machines restart together, betting may pause, but the
// settings stay correct.
import { recordIn } from "@quorumbook/server-kit";
import type { ClusterValues, View } from "./cluster-values.ts";

/** A holder whose node answers may still be starting its other servers, so it gets so many times the patience. */
const REACHABLE_FACTOR = 5;

export class Turn {
  readonly #cluster: ClusterValues;
  /** What this machine has been waiting for, and since when by its own clock. */
  #seen: { readonly index: number | "no view" | undefined; readonly at: number } | undefined;

  constructor(cluster: ClusterValues) {
    this.#cluster = cluster;
  }

  /** Returns whether this machine may restart now. One that stays cut off is missed by nobody. */
  async ask(view: View | undefined): Promise<boolean> {
    if (view === undefined) return this.#hasWaited("no view", 1);
    const holder = recordIn(view.records, "turn")?.holder;
    if (holder !== undefined && holder !== view.self && !this.#isAbandoned(view, holder)) return false;
    this.#seen = undefined;
    return await this.#cluster.put(view, "turn", { holder: view.self });
  }

  /** Ends this machine's turn, or that of a machine that has died in its own. */
  async leave(view: View): Promise<void> {
    const holder = recordIn(view.records, "turn")?.holder;
    if (holder === undefined) this.#seen = undefined;
    else if (holder === view.self || this.#isAbandoned(view, holder))
      await this.#cluster.put(view, "turn", undefined);
  }

  #isAbandoned({ records, members }: View, holder: string): boolean {
    const member = members.find(({ id }) => id === holder);
    const index = records.find(({ name }) => name === "turn")?.index;
    return member === undefined || this.#hasWaited(index, member.isReachable ? REACHABLE_FACTOR : 1);
  }

  #hasWaited(index: number | "no view" | undefined, factor: number): boolean {
    if (this.#seen === undefined || this.#seen.index !== index) this.#seen = { index, at: performance.now() };
    return performance.now() - this.#seen.at > factor * this.#cluster.pace.patienceMs;
  }
}
