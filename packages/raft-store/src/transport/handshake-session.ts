import { randomBytes } from "node:crypto";
import { type NodeId, nodeId } from "../units.ts";
import {
  agreedVersion,
  decodeHandshake,
  encodeHandshake,
  type Handshake,
  type Party,
  PROTOCOL_VERSION,
  PROTOCOL_VERSION_MIN,
  proofOf,
  sameProof,
  type Transcript,
} from "./handshake.ts";
import type { PeerIdentity } from "./transport.ts";

export interface Self {
  readonly clusterId: string;
  readonly nodeId: NodeId;
  readonly incarnation: string;
  readonly epoch: string | null;
  readonly secret: string;
  readonly otherSecret?: string | undefined;
  readonly address?: string;
  readonly process?: string;
  readonly firstList?: string | undefined;
}

/** The result of a handshake message: an optional reply, and admission or refusal if the handshake is over. */
export type HandshakeStep =
  | { readonly reply?: Uint8Array }
  | { readonly reply?: Uint8Array; readonly admitted: NodeId }
  | { readonly reply?: Uint8Array; readonly refusal: string };

export interface HandshakeSession {
  /** Handles the next handshake message. Never rejects: a malformed message gets a refusal. */
  readonly receive: (bytes: Uint8Array) => Promise<HandshakeStep>;
}

type Admit = (peer: PeerIdentity) => Promise<string | undefined>;

/** The listener's part: `hello` → `welcome`, `proof` → `ready`. */
export function listenerHandshake(
  self: Self,
  context: { certifies(id: string): boolean; admit: Admit; onDialled?(address: string | undefined): void },
): HandshakeSession {
  const me = partyOf(self);
  const nonce = randomBytes(24).toString("base64");
  let transcript: Transcript | undefined;
  return session(async (handshake) => {
    if (handshake.type === "hello" && transcript === undefined) {
      const { clusterId, from, to } = handshake;
      const version = agreedVersion(handshake);
      if (version === undefined) return refuse(withoutCommonVersion(self.nodeId, handshake));
      if (clusterId !== self.clusterId)
        return refuse(`cluster ${clusterId}; this node belongs to cluster ${self.clusterId}`);
      if (to !== self.nodeId) return refuse(`a connection meant for ${to}; this node is ${self.nodeId}`);
      if (!context.certifies(from.nodeId)) return refuse(`the certificate shown is not for ${from.nodeId}`);
      context.onDialled?.(handshake.toAddress);
      transcript = {
        version,
        clusterId,
        dialer: from,
        dialerNonce: handshake.nonce,
        listener: me,
        listenerNonce: nonce,
      };
      const proof = proofOf("listener", self.secret, transcript);
      return { reply: encodeHandshake({ type: "welcome", version, from: me, nonce, proof }) };
    }
    if (handshake.type === "proof" && transcript !== undefined) {
      if (!isProved(self, "dialer", handshake.proof, transcript)) {
        return refuse(`${transcript.dialer.nodeId} does not know the cluster's secret`);
      }
      const refusal = await context.admit(identityOf(transcript.dialer));
      if (refusal !== undefined) return refuse(refusal);
      return {
        reply: encodeHandshake({ type: "ready" }),
        admitted: nodeId(transcript.dialer.nodeId),
      };
    }
    return refuse(`unexpected handshake message: ${handshake.type}`);
  });
}

/** The dialler's part: sends `hello` first, then `welcome` → `proof`, and `ready` ends it. */
export function dialerHandshake(
  self: Self,
  peer: NodeId,
  admit: Admit,
  toAddress?: string,
): HandshakeSession & { readonly hello: Uint8Array } {
  const me = partyOf(self);
  const nonce = randomBytes(24).toString("base64");
  let transcript: Transcript | undefined;
  const { receive } = session(async (handshake) => {
    if (handshake.type === "refusal") return { refusal: `refused by ${peer}: ${handshake.reason}` };
    if (handshake.type === "welcome" && transcript === undefined) {
      if (handshake.from.nodeId !== peer)
        return { refusal: `${handshake.from.nodeId} answers at the address of ${peer}` };
      if (handshake.version < PROTOCOL_VERSION_MIN || handshake.version > PROTOCOL_VERSION)
        return { refusal: `${peer} chose the unsupported protocol version ${handshake.version}` };
      transcript = {
        version: handshake.version,
        clusterId: self.clusterId,
        dialer: me,
        dialerNonce: nonce,
        listener: handshake.from,
        listenerNonce: handshake.nonce,
      };
      if (!isProved(self, "listener", handshake.proof, transcript)) {
        return { refusal: `${peer} does not know the cluster's secret` };
      }
      const refusal = await admit(identityOf(handshake.from));
      if (refusal !== undefined) return { refusal };
      return { reply: encodeHandshake({ type: "proof", proof: proofOf("dialer", self.secret, transcript) }) };
    }
    if (handshake.type === "ready" && transcript !== undefined) return { admitted: peer };
    return { refusal: `unexpected handshake message: ${handshake.type}` };
  });
  const { clusterId } = self;
  const hello = encodeHandshake({
    type: "hello",
    version: PROTOCOL_VERSION,
    versionMin: PROTOCOL_VERSION_MIN,
    clusterId,
    from: me,
    to: peer,
    toAddress,
    nonce,
  });
  return { hello, receive };
}

function session(step: (handshake: Handshake) => Promise<HandshakeStep>): HandshakeSession {
  return {
    receive: async (bytes) => {
      try {
        return await step(decodeHandshake(bytes));
      } catch (error) {
        return refuse(`malformed handshake: ${(error as Error).message}`);
      }
    },
  };
}

function isProved(self: Self, side: "dialer" | "listener", proof: string, transcript: Transcript): boolean {
  return [self.secret, self.otherSecret].some(
    (secret) => secret !== undefined && sameProof(proof, proofOf(side, secret, transcript)),
  );
}

function refuse(reason: string): HandshakeStep {
  return { reply: encodeHandshake({ type: "refusal", reason }), refusal: reason };
}

function partyOf(self: Self): Party {
  const { nodeId: id, incarnation, epoch, address, process, firstList } = self;
  return {
    nodeId: id,
    incarnation,
    epoch,
    ...(address !== undefined && { address }),
    ...(process !== undefined && { process }),
    ...(firstList !== undefined && { firstList }),
  };
}

function identityOf(party: Party): PeerIdentity {
  return { ...party, nodeId: nodeId(party.nodeId) };
}

/** Both nodes log this reason, so it names the one that is behind. */
function withoutCommonVersion(
  own: NodeId,
  { from, version, versionMin }: Extract<Handshake, { type: "hello" }>,
): string {
  const older = version < PROTOCOL_VERSION_MIN ? from.nodeId : own;
  return (
    `${from.nodeId} speaks protocol versions ${versionMin} to ${version}, and ${own} speaks ` +
    `${PROTOCOL_VERSION_MIN} to ${PROTOCOL_VERSION}. Stop ${older}, and start it on the same data with the newer ` +
    "release. To upgrade without a stop, go through each major release in turn"
  );
}
