import { createHmac, timingSafeEqual } from "node:crypto";

/**
 * The handshake that opens a connection: the dialler sends `hello` and `proof`, the listener `welcome` and `ready`.
 * Either side may send `refusal` instead, and close. The bodies are JSON: they are few, small, and read by people when
 * something is wrong.
 *
 * Each side proves that it has the shared secret with an HMAC over both nonces and both identities. This keeps out
 * outsiders and misconfigured nodes. Against an attacker who can alter the traffic, use TLS.
 */
export type Handshake =
  | {
      readonly type: "hello";
      /** The newest and the oldest version of the protocol that it speaks. */
      readonly version: number;
      readonly versionMin: number;
      readonly clusterId: string;
      readonly from: Party;
      readonly to: string;
      /** The address that was dialled. Older programs do not say it. */
      readonly toAddress?: string | undefined;
      readonly nonce: string;
    }
  | {
      readonly type: "welcome";
      /** The highest version that both sides support. The connection uses it. */
      readonly version: number;
      readonly from: Party;
      readonly nonce: string;
      readonly proof: string;
    }
  | { readonly type: "proof"; readonly proof: string }
  | { readonly type: "ready" }
  | { readonly type: "refusal"; readonly reason: string };

export interface Party {
  readonly nodeId: string;
  readonly incarnation: string;
  /** Null on a joining node that has not reached the cluster yet. */
  readonly epoch: string | null;
  /** See `PeerIdentity`. */
  readonly address?: string;
  readonly process?: string;
  readonly firstList?: string | undefined;
}

/**
 * Incremented when the frames or the messages change so that an older node could not read them. Two nodes use the
 * highest version that both support, which allows rolling upgrades. A new message type needs no new version, because
 * nodes ignore unknown messages.
 */
export const PROTOCOL_VERSION = 6;
/** The oldest version that this program still speaks. */
export const PROTOCOL_VERSION_MIN = 6;

/** The highest version that both this node and the offer support, if any. */
export function agreedVersion(offer: {
  readonly version: number;
  readonly versionMin: number;
}): number | undefined {
  const agreed = Math.min(offer.version, PROTOCOL_VERSION);
  return agreed >= Math.max(offer.versionMin, PROTOCOL_VERSION_MIN) ? agreed : undefined;
}

export function encodeHandshake(handshake: Handshake): Uint8Array {
  return Buffer.from(JSON.stringify({ protocol: "quorumbook-raft", ...handshake }), "utf8");
}

/** @throws Error if the bytes are not a handshake; the message says what was wrong. */
export function decodeHandshake(bytes: Uint8Array): Handshake {
  const value: unknown = JSON.parse(
    Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("utf8"),
  );
  if (!isRecord(value) || value["protocol"] !== "quorumbook-raft")
    throw new Error("not a handshake of this protocol");
  switch (value["type"]) {
    case "hello":
      return {
        type: "hello",
        version: numberIn(value, "version"),
        // A program without version negotiation supports exactly one version.
        versionMin: numberIn(value, value["versionMin"] === undefined ? "version" : "versionMin"),
        clusterId: textIn(value, "clusterId"),
        from: partyIn(value, "from"),
        to: textIn(value, "to"),
        ...(typeof value["toAddress"] === "string" && { toAddress: value["toAddress"] }),
        nonce: textIn(value, "nonce"),
      };
    case "welcome":
      return {
        type: "welcome",
        version: numberIn(value, "version"),
        from: partyIn(value, "from"),
        nonce: textIn(value, "nonce"),
        proof: textIn(value, "proof"),
      };
    case "proof":
      return { type: "proof", proof: textIn(value, "proof") };
    case "ready":
      return { type: "ready" };
    case "refusal":
      return { type: "refusal", reason: textIn(value, "reason") };
    default:
      throw new Error("a handshake of an unknown type");
  }
}

/** The handshake fields that the proofs cover. */
export interface Transcript {
  readonly version: number;
  readonly clusterId: string;
  readonly dialer: Party;
  readonly dialerNonce: string;
  readonly listener: Party;
  readonly listenerNonce: string;
}

/** The hash includes the side, so that a proof cannot be reflected back to its sender. */
export function proofOf(side: "dialer" | "listener", secret: string, transcript: Transcript): string {
  const { version, clusterId, dialer, dialerNonce, listener, listenerNonce } = transcript;
  const fields = [
    version,
    side,
    clusterId,
    dialer.nodeId,
    dialer.incarnation,
    dialer.epoch,
    dialerNonce,
    listener.nodeId,
    listener.incarnation,
    listener.epoch,
    listenerNonce,
  ];
  for (const { address = "", process = "", firstList = "" } of [dialer, listener])
    fields.push(address, process, firstList);
  const text = JSON.stringify(fields);
  return createHmac("sha256", secret).update(text).digest("base64");
}

/** Compares two proofs in constant time. */
export function sameProof(one: string, other: string): boolean {
  const a = Buffer.from(one, "utf8");
  const b = Buffer.from(other, "utf8");
  return a.length === b.length && timingSafeEqual(a, b);
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function textIn(value: Record<string, unknown>, key: string): string {
  const text = value[key];
  if (typeof text !== "string" || text.length > 1024)
    throw new Error(`the handshake's ${key} must be text of at most 1024 characters`);
  return text;
}

function numberIn(value: Record<string, unknown>, key: string): number {
  const number = value[key];
  if (typeof number !== "number") throw new Error(`the handshake's ${key} must be a number`);
  return number;
}

function partyIn(value: Record<string, unknown>, key: string): Party {
  const party = value[key];
  if (!isRecord(party)) throw new Error(`the handshake's ${key} must be an object`);
  const epoch = party["epoch"] === null ? null : textIn(party, "epoch");
  return {
    nodeId: textIn(party, "nodeId"),
    incarnation: textIn(party, "incarnation"),
    epoch,
    ...(party["address"] !== undefined && { address: textIn(party, "address") }),
    ...(party["process"] !== undefined && { process: textIn(party, "process") }),
    ...(party["firstList"] !== undefined && { firstList: textIn(party, "firstList") }),
  };
}
