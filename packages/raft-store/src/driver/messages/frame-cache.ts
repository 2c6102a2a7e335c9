import type { AppendEntries } from "../../core/messages.ts";
import { encodeMessage, type WireMessage } from "../../transport/message-codec.ts";

/** Encodes messages as frames. An append that is identical for several followers, the usual case, is encoded once. */
export class FrameCache {
  #last: { readonly message: AppendEntries; readonly frame: readonly Uint8Array[] } | undefined;

  /** Returns the cached frame if the append equals the previous one. */
  encode(message: WireMessage): readonly Uint8Array[] {
    if (message.type !== "AppendEntries") return encodeMessage(message);
    const last = this.#last;
    if (last !== undefined && isSameAppend(last.message, message)) return last.frame;
    const frame = encodeMessage(message);
    this.#last = { message, frame };
    return frame;
  }

  /** Frees the last frame. */
  clear(): void {
    this.#last = undefined;
  }
}

/** A leader only appends (§5.3), so within a term the same start and length mean the same entries. */
function isSameAppend(one: AppendEntries, other: AppendEntries): boolean {
  return (
    one.term === other.term &&
    one.prevLogIndex === other.prevLogIndex &&
    one.prevLogTerm === other.prevLogTerm &&
    one.leaderCommit === other.leaderCommit &&
    one.leaderships === other.leaderships &&
    one.round === other.round &&
    one.entries.length === other.entries.length
  );
}
