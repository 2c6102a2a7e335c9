// Signs of life outside the stream, so that an idle book writes nothing. They are never stored.
import { AWAY_MS } from "./roster.ts";

export interface Sign {
  readonly nodeId: string;
  readonly appliedIndex: number;
  /** The sender could lead: it is connected and has caught up. */
  readonly isReady: boolean;
  readonly leaving?: true;
  /** The newest version of the book that the sender's program can run. */
  readonly knows?: number;
  /** The sender waits for a snapshot, and the object store has no usable one. */
  readonly isStranded?: true;
  /** The sender could not get these files of the archive from the object store. */
  readonly lacks?: readonly string[];
}

/** A sign of life with the time of its arrival, on the monotonic clock. */
export type HeardSign = Sign & { readonly at: number };

export class Presence {
  readonly #heard = new Map<string, HeardSign>();

  note(bytes: Uint8Array, nowMs: number): void {
    const sign = signIn(bytes);
    if (sign?.leaving) this.#heard.delete(sign.nodeId);
    else if (sign !== undefined) this.#heard.set(sign.nodeId, { ...sign, at: nowMs });
    for (const { nodeId, at } of this.#heard.values()) if (nowMs - at >= AWAY_MS) this.#heard.delete(nodeId);
  }

  /** The node's last sign, unless that is old. */
  of(nodeId: string | undefined, nowMs: number): HeardSign | undefined {
    const sign = nodeId === undefined ? undefined : this.#heard.get(nodeId);
    return sign !== undefined && nowMs - sign.at < AWAY_MS ? sign : undefined;
  }

  /** The last sign of each node that is alive. */
  all(nowMs: number): HeardSign[] {
    return this.nodeIds.flatMap((nodeId) => this.of(nodeId, nowMs) ?? []);
  }

  get nodeIds(): string[] {
    return [...this.#heard.keys()];
  }
}

/** Parses a sign of life. It returns undefined for a message of another program on the same subject. */
function signIn(bytes: Uint8Array): Sign | undefined {
  try {
    const sign = JSON.parse(Buffer.from(bytes).toString()) as Sign;
    return typeof sign.nodeId === "string" && Number.isSafeInteger(sign.appliedIndex) ? sign : undefined;
  } catch {
    return undefined;
  }
}
