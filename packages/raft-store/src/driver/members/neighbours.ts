import type { Configuration, Member } from "../../core/configuration.ts";
import type { RaftCore } from "../../core/raft-core.ts";
import type { FileSystem } from "../../storage/file-system.ts";
import type { Identity } from "../../storage/identity.ts";
import { isUpgraded } from "../../transport/handshake.ts";
import type { PeerIdentity, Transport } from "../../transport/transport.ts";
import type { NodeId } from "../../units.ts";
import { Admission } from "./admission.ts";
import { peersOf } from "./peers.ts";

export interface NeighboursOptions {
  readonly nodeId: NodeId;
  readonly core: Pick<RaftCore, "status" | "configurationAt" | "hasBegun">;
  readonly transport: Transport;
  readonly fileSystem: FileSystem;
  readonly directory: string;
  readonly identity: Identity;
  /** The members' addresses from the options. */
  readonly addresses: ReadonlyMap<NodeId, string>;
  /** For how many ticks a member must be reached at another address until that is written into the log. */
  readonly moveTicks: number;
  /** A member listens at another address than the configuration says. */
  readonly moved: (nodeId: NodeId, address: string) => void;
  /** The disk could not remember a peer. */
  readonly failed: (error: unknown) => void;
}

/** The other nodes on the network: which to dial, which to admit, and which are reachable. */
export class Neighbours {
  readonly #options: NeighboursOptions;
  readonly #admission: Admission;
  readonly #reachable = new Set<NodeId>();
  /** Members that are reached at another address than the configuration says, and for how many ticks they have been. */
  readonly #moving = new Map<NodeId, number>();

  constructor(options: NeighboursOptions) {
    this.#options = options;
    this.#admission = new Admission(options.fileSystem, options.directory, options.identity);
  }

  /** Whether there is a connection to it; always true of this node itself. */
  isReachable(nodeId: NodeId): boolean {
    return nodeId === this.#options.nodeId || this.#reachable.has(nodeId);
  }

  noteReachable(nodeId: NodeId, reachable: boolean): void {
    if (reachable) this.#reachable.add(nodeId);
    else this.#reachable.delete(nodeId);
  }

  /** Another configuration is in force. */
  configurationChanged(): void {
    const { addresses, transport, failed } = this.#options;
    this.#admission.membersChanged(this.#latest).catch(failed);
    transport.setPeers(peersOf(this.#latest.members, addresses));
  }

  configurationCommitted(configuration: Configuration): void {
    this.#admission.committed(configuration).catch(this.#options.failed);
  }

  /** The first members that a new cluster waits for, as this node sees it. */
  get waitsFor(): NodeId[] {
    const { core, transport } = this.#options;
    return core.hasBegun
      ? []
      : this.others(({ nodeId }) => !this.isReachable(nodeId) || !isUpgraded(transport.versionOf(nodeId)));
  }

  /** Some of the members, without this node. */
  others(which: (member: Member) => boolean): NodeId[] {
    return this.#latest.members
      .filter((member) => member.nodeId !== this.#options.nodeId && which(member))
      .map(({ nodeId }) => nodeId);
  }

  get #latest(): Configuration {
    const { core } = this.#options;
    return core.configurationAt(core.status().lastIndex).configuration;
  }

  /** Once a tick, on the leader: a member that has moved is written down where it is now. */
  followMoves(): void {
    const { core, transport, moveTicks, moved } = this.#options;
    for (const { nodeId, address } of core.status().members) {
      const found = transport.addressOf(nodeId);
      const ticks = found === undefined || found === address ? 0 : (this.#moving.get(nodeId) ?? 0) + 1;
      this.#moving.set(nodeId, ticks % moveTicks);
      if (found !== undefined && ticks === moveTicks) moved(nodeId, found);
    }
  }

  /** Undefined lets the peer in. */
  async admit(peer: PeerIdentity): Promise<string | undefined> {
    try {
      return await this.#admission.admit(peer, this.#latest);
    } catch (error) {
      this.#options.failed(error);
      return "this node has failed";
    }
  }

  /** Lets nobody in any more; on return nothing is written. */
  close(): Promise<void> {
    return this.#admission.close();
  }
}
