import type { Sender } from "../../core/effects.ts";
import { decodeMessage, type WireMessage } from "../../transport/message-codec.ts";
import { UnknownEntryError } from "../../encoding/entry-codec.ts";
import { UnknownMessageError } from "../../transport/unknown-message-error.ts";
import type { NodeId } from "../../units.ts";
import { upgradeRequired } from "../disk/failures.ts";

export interface FrameHandler {
  message(from: NodeId, message: WireMessage, sender?: Sender): void;
  warn(message: string): void;
  failed(error: unknown): void;
}

/** Decodes frames and dispatches the messages. Unknown message types from a newer program are skipped and counted. */
export class FrameDispatcher {
  readonly #handler: FrameHandler;
  #unknown = 0;

  constructor(handler: FrameHandler) {
    this.#handler = handler;
  }

  /** Messages that were skipped. */
  get unknown(): number {
    return this.#unknown;
  }

  /** @throws RangeError or TypeError if the bytes are not a message; close the connection then */
  dispatch(from: NodeId, frame: Uint8Array, sender?: Sender): void {
    let message: WireMessage;
    try {
      message = decodeMessage(frame);
    } catch (error) {
      this.#onDecodeError(from, error);
      return;
    }
    this.#handler.message(from, message, sender);
  }

  #onDecodeError(from: NodeId, error: unknown): void {
    if (error instanceof UnknownEntryError) return this.#handler.failed(upgradeRequired(from, error));
    if (!(error instanceof UnknownMessageError)) throw error;
    this.#unknown += 1;
    if (this.#unknown === 1) this.#handler.warn(`${from} runs a newer program: ${error.message} is ignored`);
  }
}
