import type { Configuration, Member } from "../../core/configuration.ts";
import type { RaftCore } from "../../core/raft-core.ts";
import type { FileSystem } from "../../storage/file-system.ts";
import type { Identity } from "../../storage/identity.ts";
import type { PeerIdentity, Transport } from "../../transport/transport.ts";
import type { NodeId } from "../../units.ts";
import { Admission } from "./admission.ts";
import { peersOf } from "./peers.ts";

export interface PeerTrackerOptions {
  readonly nodeId: NodeId;
  readonly core: Pick<RaftCore, "status" | "configurationAt" | "hasBegun">;
  readonly transport: Transport;
  readonly fileSystem: FileSystem;
  readonly directory: string;
  readonly identity: Identity;
  /** The members' addresses from the options. */
  readonly addresses: ReadonlyMap<NodeId, string>;
  /** How many ticks a member must be reachable at a new address before the leader logs the move. */
  readonly moveTicks: number;
  /** A member's address differs from the one in the configuration. */
  readonly moved: (nodeId: NodeId, address: string) => void;
  /** Writing the identity file failed. */
  readonly failed: (error: unknown) => void;
}

/** The other nodes on the network: which to dial, which to admit, and which are reachable. */
export class PeerTracker {
  readonly #options: PeerTrackerOptions;
  readonly #admission: Admission;
  readonly #reachable = new Set<NodeId>();
  /** For each member at a new address, how many ticks it has been there. */
  readonly #moving = new Map<NodeId, number>();

  constructor(options: PeerTrackerOptions) {
    this.#options = options;
    this.#admission = new Admission(options.fileSystem, options.directory, options.identity);
  }

  /** Whether the node is connected. Always true for this node. */
  isReachable(nodeId: NodeId): boolean {
    return nodeId === this.#options.nodeId || this.#reachable.has(nodeId);
  }

  setReachable(nodeId: NodeId, reachable: boolean): void {
    if (reachable) this.#reachable.add(nodeId);
    else this.#reachable.delete(nodeId);
  }

  /** Called when a new configuration takes effect. */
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
    return this.#options.core.hasBegun ? [] : this.others(({ nodeId }) => !this.isReachable(nodeId));
  }

  /** The ids of the other members that match the filter. */
  others(which: (member: Member) => boolean): NodeId[] {
    return this.#latest.members
      .filter((member) => member.nodeId !== this.#options.nodeId && which(member))
      .map(({ nodeId }) => nodeId);
  }

  get #latest(): Configuration {
    const { core } = this.#options;
    return core.configurationAt(core.status().lastIndex).configuration;
  }

  /** Runs on the leader at each tick, and reports members whose address has changed. */
  detectMoves(): void {
    const { core, transport, moveTicks, moved } = this.#options;
    for (const { nodeId, address } of core.status().members) {
      const found = transport.addressOf(nodeId);
      const ticks = found === undefined || found === address ? 0 : (this.#moving.get(nodeId) ?? 0) + 1;
      this.#moving.set(nodeId, ticks % moveTicks);
      if (found !== undefined && ticks === moveTicks) moved(nodeId, found);
    }
  }

  /** Returns the reason to refuse the peer, or undefined to admit it. */
  async admit(peer: PeerIdentity): Promise<string | undefined> {
    try {
      return await this.#admission.admit(peer, this.#latest);
    } catch (error) {
      this.#options.failed(error);
      return "this node has failed";
    }
  }

  /** Replaces a damaged identity file. */
  rewriteIdentity(): Promise<void> {
    return this.#admission.rewrite();
  }

  /** Refuses all further peers. No write is pending on return. */
  close(): Promise<void> {
    return this.#admission.close();
  }
}
