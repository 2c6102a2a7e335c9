// Each node reports to this as it applies entries, so no difference has to wait for a question.
import type { Applied, Book, Command } from "@quorumbook/betting-core";
import { count, countCommand } from "../counters.ts";
import { demand } from "../laws.ts";
import type { Host } from "../runtime/host.ts";
import { type Observer, running, world } from "../runtime/world.ts";
import { StopWatch } from "./stops.ts";

export class Books implements Observer {
  readonly #digests = new Map<string, string>();
  /** The hosts that a restore has left behind, each with the number of restores before that one. */
  readonly #former = new Map<Host, number>();
  readonly #stops = new WeakMap<Book, StopWatch>();
  #restores = 0;

  /** While the clocks are behind the book, its time stands still. So the heir's entries may have the times of lost ones. */
  noteRestore(heir: Host): void {
    for (const host of world.hosts.values())
      if (host !== heir && !this.#former.has(host)) this.#former.set(host, this.#restores);
    this.#restores++;
  }

  /** After a rollback, another entry has the same index. It has another time, though. */
  digest(index: number, at: number, value: string): void {
    const { host } = running();
    const restores = this.#former.get(host) ?? this.#restores;
    const place = `entry ${index}, of ${new Date(at).toISOString()}, after ${restores} restores`;
    const earlier = this.#digests.get(place) ?? value;
    demand("equal digests", earlier === value, `${host.name} has another digest at ${place}`);
    this.#digests.set(place, value);
  }

  applied(book: Book, command: Command, applied: Applied): void {
    countCommand(command.type, applied.outcome.status !== "rejected");
    if (applied.replayed) count("a repeated write gets its first answer");
    this.#stops.getOrInsertComputed(book, () => new StopWatch(book)).applied(command, applied);
  }
}
