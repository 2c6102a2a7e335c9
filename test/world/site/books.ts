// Each node reports to this as it applies entries, so no difference has to wait for a question.
import { count, countCommand } from "../counters.ts";
import { demand } from "../laws.ts";
import { type Observer, running } from "../runtime/world.ts";

export class Books implements Observer {
  readonly #digests = new Map<string, string>();

  /** After a restore, another entry has the same index. It has another time, though. */
  digest(index: number, at: number, value: string): void {
    const place = `entry ${index}, of ${new Date(at).toISOString()}`;
    const earlier = this.#digests.get(place) ?? value;
    demand("equal digests", earlier === value, `${running().host.name} has another digest at ${place}`);
    this.#digests.set(place, value);
  }

  applied(type: string, status: string, isRepeat: boolean): void {
    countCommand(type, status !== "rejected");
    if (isRepeat) count("a repeated write gets its first answer");
  }
}
