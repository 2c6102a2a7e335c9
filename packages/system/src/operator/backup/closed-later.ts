// A restore to a time keeps the emergency stop and the book's privacy, if they stand at the backup's end. As in `dropped.ts`,
// the later commands are only read.
import type { Book, Command } from "@quorumbook/betting-core";
import type { Closed } from "@quorumbook/node-server/operations";
import type { StopRecord } from "@quorumbook/server-kit";

export class ClosedLater {
  /** The entry that wrote the stop's record, or 0 if there is none. */
  #stopIndex: number;
  #stop: StopRecord | undefined;
  #membersOnly = false;

  /** @param book the restored one */
  constructor(book: Book) {
    this.#stopIndex = book.clusterRecords().find(({ name }) => name === "stop")?.index ?? 0;
  }

  take(command: Command, index: number): void {
    if (command.type === "setRules") this.#membersOnly = command.membersOnly ?? this.#membersOnly;
    // The book ignores a write that another one has overtaken.
    if (command.type !== "putRecord" || command.name !== "stop") return;
    if (command.ifIndex < this.#stopIndex) return;
    this.#stop = command.text === "" ? undefined : (JSON.parse(command.text) as StopRecord);
    this.#stopIndex = this.#stop === undefined ? 0 : index;
  }

  get closed(): Closed {
    const stop = this.#stop;
    return {
      ...(stop && stop.isEnding !== true && { stop: { at: stop.at, reasons: stop.reasons } }),
      ...(this.#membersOnly && { membersOnly: true }),
    };
  }
}
