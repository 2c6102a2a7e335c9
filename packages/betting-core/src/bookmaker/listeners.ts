// Calls a program's listeners after its act has returned, so that none of them can change or fail that act.

import { wrong } from "../kernel/base/arguments.ts";
import type { BookmakerEvent } from "./events.ts";
import { warn } from "./warn.ts";

type Listener = (event: BookmakerEvent) => unknown;

export class Listeners {
  /** Each subscription has an object of its own, so that one function can be subscribed twice. */
  readonly #subscribed = new Set<{ readonly listener: Listener }>();
  #running = 0;
  /** The most listener calls that have been in progress at once. */
  runningPeak = 0;

  get isEmpty(): boolean {
    return this.#subscribed.size === 0;
  }

  add(listener: Listener): () => void {
    if (typeof listener !== "function")
      throw wrong("The argument of subscribe", "a function that takes an event", listener);
    const subscription = { listener };
    this.#subscribed.add(subscription);
    return () => void this.#subscribed.delete(subscription);
  }

  /** @param stored if it fails, the act's caller gets that error, and the listeners get nothing */
  tell(events: readonly BookmakerEvent[], stored: Promise<void>): void {
    const subscriptions = [...this.#subscribed];
    const deliver = (): void => {
      for (const event of events)
        for (const each of subscriptions)
          if (this.#subscribed.has(each)) void this.#call(each.listener, event);
    };
    void stored.then(deliver, () => undefined);
  }

  async #call(listener: Listener, event: BookmakerEvent): Promise<void> {
    this.runningPeak = Math.max(this.runningPeak, ++this.#running);
    try {
      await listener(event);
    } catch (error) {
      warn("A listener of the book has thrown. The act stands.", error);
    }
    this.#running--;
  }
}
