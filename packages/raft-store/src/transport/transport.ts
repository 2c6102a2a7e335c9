import type { Sender } from "../core/effects.ts";
import type { NodeId } from "../units.ts";

/** A peer's identity, as its handshake states it. */
export interface PeerIdentity {
  readonly nodeId: NodeId;
  /** Random for each data directory. A recreated directory has a different one. */
  readonly incarnation: string;
  /** The history of the cluster that its data belong to (storage/identity.ts); absent means the first. */
  readonly epoch?: string | null;
  /** The `host:port` that the peer advertises. */
  readonly address?: string;
  /** Random at each process start. Two values at once reveal a cloned node. */
  readonly process?: string;
  /** The first members of its cluster (storage/identity.ts). */
  readonly firstList?: string | undefined;
}

/**
 * Carries frames of bytes between the members of one cluster. It promises little, as Raft needs little: a frame
 * arrives whole or not at all, at most once per send, from the peer it names; frames on one connection keep
 * their order; any of them may be lost.
 */
export interface Transport {
  /** Begins to accept and to connect. Resolves once peers can connect to this node. */
  start(handler: TransportHandler): Promise<void>;
  /**
   * The peers to keep connections to, by id, and the addresses where each may listen, the likeliest first; the node
   * itself is left out. Other callers are dialled back while they stay connected.
   */
  setPeers(peers: ReadonlyMap<NodeId, readonly string[]>): void;
  /** The advertised address of this node or of a peer, if an open connection proves that it works. */
  addressOf(node: NodeId): string | undefined;
  /**
   * Sends the chunks as one frame. Never throws and never waits: without a connection, or over the bound of
   * buffered bytes, the frame is dropped and the result is false. The chunks must not be changed afterwards.
   */
  send(to: NodeId, frame: readonly Uint8Array[]): boolean;
  /**
   * From now on, sends each connected peer a pulse at this interval, even while the caller's thread is busy. Pulses may be
   * lost or late, and some networks carry none. A transport that is never asked for them neither sends nor receives any.
   */
  sendPulses(everyMs: number): void;
  /** Closes the listener and every connection; the handler is not called again. */
  close(): Promise<void>;
}

export interface TransportHandler {
  /** A frame from an admitted peer. The handler owns the bytes. If it throws, the connection is closed as malformed. */
  onFrame(from: NodeId, frame: Uint8Array, sender: Sender): void;
  /** A connection to this peer is open in both directions. */
  onConnected(peer: NodeId): void;
  /** The connection to this peer is gone; what was in flight may be lost. */
  onDisconnected(peer: NodeId): void;
  /**
   * All connections to and from this peer have closed, and all its frames were delivered. Its process has probably
   * exited. Follows `onDisconnected`, if the peer was connected.
   */
  onGone(peer: NodeId): void;
  /** A pulse from an admitted peer: its process was running a moment ago. */
  onPulse(from: NodeId): void;
  /** Called for an authenticated peer. Returns the reason to refuse it, or undefined to admit it. */
  admit(peer: PeerIdentity): Promise<string | undefined>;
  /** Something an operator should read: a refused peer, a malformed frame, frames dropped. */
  onWarning(message: string, code?: "tls"): void;
}

/** A node that stops refuses its peers with this reason, which is worth no warning. It is part of the protocol, so it cannot be reworded. */
export const CLOSING = "this node is closing";
