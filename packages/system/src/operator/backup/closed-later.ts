// A restore to a time keeps the emergency stop and the book's privacy, if they stand at the backup's end. As in `dropped.ts`,
// the later commands are only read.
import type { Book, Command, EndEmergencyStop } from "@quorumbook/betting-core";
import type { Closed } from "@quorumbook/node-server/operations";
import type { StopRecord } from "@quorumbook/server-kit";
import { EMERGENCY_REASON } from "@quorumbook/betting-core/internal";

export class ClosedLater {
  /** The entry that wrote the stop's record, or 0 if there is none. */
  #stopIndex: number;
  #stop: StopRecord | undefined;
  /** From version 10 on: the stop that a later entry has pulled, and who owns the one that stands. */
  #pulled: { readonly index: number; readonly at: number; readonly reason: string } | undefined;
  #owners: readonly string[];
  #membersOnly = false;

  /** @param book the restored one */
  constructor(book: Book) {
    this.#stopIndex = book.clusterRecords().find(({ name }) => name === "stop")?.index ?? 0;
    this.#owners = book.stops.emergency()?.owners ?? [];
  }

  take(command: Command, index: number, at: number): void {
    if (command.type === "setRules") this.#membersOnly = command.membersOnly ?? this.#membersOnly;
    if (command.type === "pullEmergencyStop") {
      this.#pulled = { index, at: this.#pulled?.at ?? at, reason: command.reason ?? EMERGENCY_REASON };
      this.#owners = [...this.#owners, command.owner ?? command.actor];
    }
    if (command.type === "endEmergencyStop") this.#end(command);
    // The book ignores a write that another one has overtaken.
    if (command.type !== "putRecord" || command.name !== "stop") return;
    if (command.ifIndex < this.#stopIndex) return;
    this.#stop = command.text === "" ? undefined : (JSON.parse(command.text) as StopRecord);
    this.#stopIndex = this.#stop === undefined ? 0 : index;
  }

  /** The book ignores an end that comes too late, and refuses that of somebody else's stop. */
  #end({ seenIndex, ifOnlyBy }: EndEmergencyStop): void {
    const owners = [...this.#owners, ...(this.#stop?.by ?? [])];
    const isForeign = ifOnlyBy !== undefined && owners.some((owner) => owner !== ifOnlyBy);
    if (isForeign || seenIndex < (this.#pulled?.index ?? 0)) return;
    [this.#pulled, this.#stop, this.#owners] = [undefined, undefined, []];
  }

  get closed(): Closed {
    const [stop, pulled] = [this.#stop, this.#pulled];
    return {
      ...(stop && stop.isEnding !== true && { stop: { at: stop.at, reasons: stop.reasons } }),
      ...(pulled && { stop: { at: pulled.at, reasons: [pulled.reason] } }),
      ...(this.#membersOnly && { membersOnly: true }),
    };
  }
}
