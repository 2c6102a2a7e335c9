// A pulse on the wire: a counter of 6 bytes, a proof of 16 bytes, and the sender's id in UTF-8. pulse-thread.ts writes it.
//
// The proof is the beginning of SHA3-256(key, counter). SHA-3 is safe with the key as a prefix, and one call of `hash`
// costs an idle node much less than an HMAC object for each pulse.
//
// The key comes from the cluster secret and from a random id of the sender's process, which peers learn in the
// handshake.
import { createHmac, hash, timingSafeEqual } from "node:crypto";
import type { NodeId } from "../../units.ts";

export const COUNTER_BYTES = 6;
export const PROOF_BYTES = 16;
const HEAD_BYTES = COUNTER_BYTES + PROOF_BYTES;

export interface PulseSender {
  readonly clusterId: string;
  readonly nodeId: NodeId;
  /** Random at each start. Peers learn it in the handshake, so with TLS only members can know it. */
  readonly process: string;
}

/** The key of one process's pulses. Those of an earlier process are therefore worthless. */
export function pulseKey(secret: string, { clusterId, nodeId, process }: PulseSender): Buffer {
  return createHmac("sha256", secret)
    .update(JSON.stringify(["pulse", clusterId, nodeId, process]))
    .digest();
}

/** The node that a datagram claims to come from. */
export function senderOf(datagram: Buffer): NodeId {
  return datagram.toString("utf8", HEAD_BYTES) as NodeId;
}

/** The datagram's counter, or undefined if none of the keys has signed it. */
export function provedCounter(datagram: Buffer, keys: readonly Buffer[]): number | undefined {
  if (datagram.length <= HEAD_BYTES) return undefined;
  const counter = datagram.subarray(0, COUNTER_BYTES);
  const proof = datagram.subarray(COUNTER_BYTES, HEAD_BYTES);
  const isProved = keys.some((key) =>
    timingSafeEqual(
      proof,
      hash("sha3-256", Buffer.concat([key, counter]), "buffer").subarray(0, PROOF_BYTES),
    ),
  );
  return isProved ? counter.readUIntBE(0, COUNTER_BYTES) : undefined;
}
