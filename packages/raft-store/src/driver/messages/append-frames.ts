import type { AppendEntries } from "../../core/messages.ts";
import { encodeMessage, type WireMessage } from "../../transport/message-codec.ts";

/** Messages as frames. An append that several followers are sent alike, as they are when all is well, is encoded once. */
export class AppendFrames {
  #last:
    | { readonly message: AppendEntries; readonly version: number; readonly frame: readonly Uint8Array[] }
    | undefined;

  /**
   * The frame of a message that was given before, in a row, is the very same object.
   *
   * @param version of the protocol that the receiver reads
   */
  encode(message: WireMessage, version: number): readonly Uint8Array[] {
    if (message.type !== "AppendEntries") return encodeMessage(message, version);
    const last = this.#last;
    if (last?.version === version && alike(last.message, message)) return last.frame;
    const frame = encodeMessage(message, version);
    this.#last = { message, version, frame };
    return frame;
  }

  /** Frees the last frame. */
  forget(): void {
    this.#last = undefined;
  }
}

/** A leader never changes its log (§5.3): within a term, as many entries from one place on are the same entries. */
function alike(one: AppendEntries, other: AppendEntries): boolean {
  return (
    one.term === other.term &&
    one.prevLogIndex === other.prevLogIndex &&
    one.prevLogTerm === other.prevLogTerm &&
    one.leaderCommit === other.leaderCommit &&
    one.round === other.round &&
    one.entries.length === other.entries.length
  );
}
