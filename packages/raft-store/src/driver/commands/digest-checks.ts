import { decodeStateDigest, DIGESTS_KEPT, sameDigest, type StateDigest } from "../../core/state-digest.ts";
import { RaftError } from "../../errors.ts";
import type { LogIndex, NodeId } from "../../units.ts";

/**
 * Compares this replica's digests with those in the log. All replicas take digests at the same fixed indexes and keep
 * them, because the machine has moved on when the majority's digest arrives.
 */
export class DigestChecks {
  readonly #everyEntries: number;
  readonly #digestNow: () => Uint8Array | string;
  #kept: StateDigest[] = [];

  /** @param everyEntries a digest is taken at each multiple of this log index */
  constructor(everyEntries: number, digestNow: () => Uint8Array | string) {
    this.#everyEntries = everyEntries;
    this.#digestNow = digestNow;
  }

  /** The number of entries from `index` to the next digest. Applying must pause there until the digest is taken. */
  entriesUntilDue(index: LogIndex): number {
    return this.#everyEntries - (index % this.#everyEntries);
  }

  /** The machine has applied everything up to `index`. Returns the digest if one is taken here. */
  reached(index: LogIndex): StateDigest | undefined {
    if (index % this.#everyEntries !== 0) return undefined;
    const now = this.#digestNow();
    const digest = typeof now === "string" ? new TextEncoder().encode(now) : now.slice();
    const taken = { index, digest };
    this.#kept.push(taken);
    if (this.#kept.length > DIGESTS_KEPT) this.#kept.shift();
    return taken;
  }

  /** A snapshot has replaced the state, so earlier digests do not apply. */
  restored(): void {
    this.#kept = [];
  }

  /**
   * Checks a `digest` entry. It is skipped if this replica has no digest for that index, as after a restore.
   *
   * @throws RaftError `RAFT_STATE_DIVERGED`
   */
  check(data: Uint8Array): void {
    const { index, digest } = decodeStateDigest(data);
    const own = this.#kept.find((kept) => kept.index === index);
    if (own === undefined || sameDigest(own.digest, digest)) return;
    throw new RaftError(
      "RAFT_STATE_DIVERGED",
      `after entry ${index} the cluster's state has the digest ${readable(digest)}, but this node's has ` +
        `${readable(own.digest)}: this node applied the log differently. ` +
        "Remove it from the cluster, and let it join with a new id and an empty data directory",
    );
  }
}

/** Why a leader stops when no state has a majority. */
export function noMajorityDigestError(index: LogIndex, digests: ReadonlyMap<NodeId, Uint8Array>): RaftError {
  const each = [...digests].map(([node, digest]) => `${node}: ${readable(digest)}`).join(", ");
  return new RaftError(
    "RAFT_STATE_DIVERGED",
    `the replicas differ after entry ${index}, and no state has a majority (${each}). ` +
      "Start all voters. If they still have no majority, the machine is not deterministic",
  );
}

/** Formats a digest as text if it is printable, otherwise as hex. */
function readable(digest: Uint8Array): string {
  const text = new TextDecoder().decode(digest);
  return /^[\x21-\x7e]+$/.test(text) ? text : Buffer.from(digest).toString("hex");
}
