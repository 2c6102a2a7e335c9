// Bounds the work in flight, and queues the rest. A busy server then responds often, so nobody takes it for a hung one and
// sends its work again. Queued work has had no effect yet, so refusing it is safe and cheap.
import { FairQueue, type Queueable } from "./fair-queue.ts";
import { WindowSize } from "./window-size.ts";

/** This leaves a node its time, within the client's 10 s for a request, 8 s for a socket's bet and 6 s for a handshake. */
export const QUEUE_MS_MAX = 2_500;
const EXPIRE_EVERY_MS = 100;
/** Spare places, as a share of the size. An address that fills the window with slow work cannot take them. */
const SPARE = 1 / 8;

/**
 * Gives a place back. Further calls do nothing.
 *
 * @param hasSucceeded only such work sizes the window, because a failure can take any time
 */
export type Leave = (hasSucceeded: boolean) => void;

/** The window calls exactly one of the two functions, possibly at once. Neither may throw. */
export interface Work extends Queueable {
  readonly start: (leave: Leave) => void;
  readonly refuse: () => void;
}

interface Queued extends Work {
  readonly expiresAt: number;
}

export class WorkWindow {
  readonly #size: WindowSize;
  readonly #queue = new FairQueue<Queued>();
  readonly #inFlightOf = new Map<string, number>();
  #inFlight = 0;
  #isAdvancing = false;
  #isExpiryDue = false;

  constructor(sizeMin: number) {
    this.#size = new WindowSize(sizeMin);
  }

  get inFlight(): number {
    return this.#inFlight;
  }

  /** The work of one address starts in the order of these calls. */
  enter(work: Work): void {
    const now = performance.now();
    const size = this.#size.at(now);
    const isNewcomer = !this.#inFlightOf.has(work.address) && !this.#queue.has(work.address);
    const hasRoom = isNewcomer
      ? this.#inFlight < size * (1 + SPARE)
      : this.#inFlight < size && this.#queue.isEmpty;
    if (hasRoom) return this.#start(work, now);
    for (const evicted of this.#queue.add({ ...work, expiresAt: now + QUEUE_MS_MAX })) evicted.refuse();
    this.#expireSoon();
  }

  #start({ address, start }: Work, startedAt: number): void {
    this.#count(address, 1);
    let hasLeft = false;
    start((hasSucceeded) => {
      if (hasLeft) return;
      hasLeft = true;
      this.#count(address, -1);
      const now = performance.now();
      if (hasSucceeded) this.#size.sample(now - startedAt, !this.#queue.isEmpty, now);
      this.#advance(now);
    });
  }

  #count(address: string, change: 1 | -1): void {
    const count = (this.#inFlightOf.get(address) ?? 0) + change;
    if (count === 0) this.#inFlightOf.delete(address);
    else this.#inFlightOf.set(address, count);
    this.#inFlight += change;
  }

  #advance(now: number): void {
    // Work can leave inside its `start`, and a whole queue of that would overflow the stack.
    if (this.#isAdvancing) return;
    this.#isAdvancing = true;
    while (this.#inFlight < this.#size.at(now)) {
      const next = this.#queue.take();
      if (next === undefined) break;
      if (next.expiresAt <= now) next.refuse();
      else this.#start(next, now);
    }
    this.#isAdvancing = false;
  }

  #expireSoon(): void {
    if (this.#queue.isEmpty || this.#isExpiryDue) return;
    this.#isExpiryDue = true;
    setTimeout(() => {
      this.#isExpiryDue = false;
      const now = performance.now();
      for (const expired of this.#queue.takeWhile(({ expiresAt }) => expiresAt <= now)) expired.refuse();
      this.#expireSoon();
    }, EXPIRE_EVERY_MS).unref();
  }
}
