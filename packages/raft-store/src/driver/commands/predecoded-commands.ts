import type { Entry } from "../../core/entry.ts";
import type { CommandCodec } from "../../state-machine.ts";

/**
 * Commands that are decoded early, for the machine's `expect`. Committed entries never change, so these are never out of
 * date.
 */
export class PredecodedCommands<Command> {
  readonly #codec: CommandCodec<Command>;
  #first = 0;
  #commands: Command[] = [];

  constructor(codec: CommandCodec<Command>) {
    this.#codec = codec;
  }

  /** Decodes consecutive entries up to the first unreadable one. That one stops the node only when it is applied. */
  decode(entries: readonly Entry[]): readonly Command[] {
    this.#first = entries[0]?.index ?? 0;
    this.#commands = [];
    for (const { type, data } of entries) {
      if (type !== "command") break;
      try {
        this.#commands.push(this.#codec.decode(data));
      } catch {
        break;
      }
    }
    return this.#commands;
  }

  /** The entry's command. If it was decoded early, this is the same object. */
  take({ index, data }: Entry): Command {
    const ahead = index - this.#first;
    // Empty if the machine has no `expect`, or the entry was not announced.
    if (ahead >= 0 && ahead < this.#commands.length) return this.#commands[ahead] as Command;
    return this.#codec.decode(data);
  }
}
