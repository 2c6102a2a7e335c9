import { type Configuration, voters } from "../../core/configuration.ts";
import type { FileSystem } from "../../storage/file-system.ts";
import { type Identity, writeIdentity } from "../../storage/identity.ts";
import type { PeerIdentity } from "../../transport/transport.ts";
import type { NodeId } from "../../units.ts";

/**
 * Refuses contradictions: another history, another list of first members, or a voter with another data directory. Such a
 * voter has lost its disk, and could vote against what it had acknowledged. A voter's incarnation is the one that a committed
 * cluster entry binds; before the first cluster entry, it is the first one met.
 *
 * Non-members are admitted: this node's configuration may be old, and the caller may lead a newer one (thesis §4.1).
 * Nothing rests on it, as votes and copies are counted by the counter's own configuration.
 */
export class Admission {
  readonly #fileSystem: FileSystem;
  readonly #directory: string;
  #identity: Identity;
  #writing: Promise<void> = Promise.resolve();
  #closed = false;
  /** The incarnations met by this process, members or not. */
  readonly #met = new Map<NodeId, string>();

  constructor(fileSystem: FileSystem, directory: string, identity: Identity) {
    this.#fileSystem = fileSystem;
    this.#directory = directory;
    this.#identity = identity;
  }

  get identity(): Identity {
    return this.#identity;
  }

  /** Undefined admits the peer; a member is then remembered durably. Rejects if that cannot be written. */
  async admit(peer: PeerIdentity, latest: Configuration): Promise<string | undefined> {
    if (this.#closed) return "this node is closing";
    const stranger = this.#ofAnotherHistory(peer) ?? this.#ofAnotherList(peer);
    if (stranger !== undefined) return stranger;
    const known = this.#known(peer.nodeId);
    if (known !== undefined && known !== peer.incarnation) {
      return (
        `${peer.nodeId} has another data directory than before (incarnation ${peer.incarnation}, known as ${known}): ` +
        "a member whose data is lost must join again with a new id"
      );
    }
    this.#met.set(peer.nodeId, peer.incarnation);
    // A node that joins belongs to the history of whom it meets first.
    if (this.#identity.epoch === null) this.#remember({ epoch: epochOf(peer), firstList: peer.firstList });
    await this.membersChanged(latest);
    return undefined;
  }

  /** Remembers the voters that were met, unless the log binds them. On return that is on the disk. */
  membersChanged(latest: Configuration): Promise<void> {
    const unknown =
      latest.cluster === undefined ? voters(latest).filter((id) => this.#known(id) === undefined) : [];
    return this.#rememberPeers([...this.#met].filter(([id]) => unknown.includes(id)));
  }

  /** Remembers the bindings of a committed entry. An uncommitted one may be cut off, so it must refuse nobody. */
  async committed({ cluster }: Configuration): Promise<void> {
    const { nodeId, incarnation } = this.#identity;
    // An entry that does not bind this node may be from before `recoverLostMajority`, which ends all bindings.
    if (cluster?.bound.get(nodeId) !== incarnation) return;
    await this.#rememberPeers(
      [...cluster.bound].filter(([id, bound]) => id !== nodeId && this.#known(id) !== bound),
    );
  }

  #known(id: NodeId): string | undefined {
    const { peers } = this.#identity;
    return Object.hasOwn(peers, id) ? peers[id] : undefined;
  }

  #rememberPeers(fresh: readonly (readonly [NodeId, string])[]): Promise<void> {
    if (fresh.length > 0 && !this.#closed) {
      this.#remember({ peers: { ...this.#identity.peers, ...Object.fromEntries(fresh) } });
    }
    return this.#writing;
  }

  #remember(news: Partial<Identity>): void {
    this.#identity = { ...this.#identity, ...news };
    this.#writing = this.#writing.then(() =>
      writeIdentity(this.#fileSystem, this.#directory, this.#identity),
    );
  }

  /** Lets nobody in any more. On return nothing is written: the directory may be another process's. */
  async close(): Promise<void> {
    this.#closed = true;
    // The caller of `admit` receives the error.
    await this.#writing.catch(() => undefined);
  }

  #ofAnotherList(peer: PeerIdentity): string | undefined {
    const { nodeId, firstList } = this.#identity;
    if (firstList === undefined || peer.firstList === undefined || firstList === peer.firstList)
      return undefined;
    return (
      `the lists of first members differ: ${peer.nodeId} has [${peer.firstList}], ${nodeId} has [${firstList}]. ` +
      "Correct the wrong list, and start that node with an empty data directory. A later member must be started to join"
    );
  }

  #ofAnotherHistory(peer: PeerIdentity): string | undefined {
    const { epoch } = this.#identity;
    const theirs = epochOf(peer);
    if (epoch === null || theirs === null || epoch === theirs) return undefined;
    return (
      `${peer.nodeId} belongs to another history of the cluster (epoch ${named(theirs)}, here ${named(epoch)}): ` +
      "one of the two was restored from a backup or recovered without a majority. Stop the node of the older history"
    );
  }
}

function epochOf(peer: PeerIdentity): string | null {
  return peer.epoch === undefined ? "" : peer.epoch;
}

function named(epoch: string): string {
  return epoch === "" ? "of the first start" : epoch;
}
