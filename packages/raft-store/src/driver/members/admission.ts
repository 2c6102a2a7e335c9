import { type Configuration, voters } from "../../core/configuration.ts";
import type { FileSystem } from "../../storage/file-system.ts";
import { type Identity, writeIdentity } from "../../storage/identity.ts";
import { CLOSING, type PeerIdentity } from "../../transport/transport.ts";
import type { NodeId } from "../../units.ts";

/**
 * Decides which peers may connect. It refuses a different epoch, a different list of first members, and a voter with a
 * different data directory. Such a voter has lost its disk, and could vote against entries that it had acknowledged. A
 * committed cluster entry fixes each voter's incarnation; until then, the first one seen counts.
 *
 * Non-members are admitted: this node's configuration may be old, and the peer may lead a newer one (thesis §4.1). This
 * is safe, because each node counts votes and replicas by its own configuration.
 */
export class Admission {
  readonly #fileSystem: FileSystem;
  readonly #directory: string;
  #identity: Identity;
  #writing: Promise<void> = Promise.resolve();
  #closed = false;
  /** The incarnation of each peer that has connected to this process, member or not. */
  readonly #seen = new Map<NodeId, string>();

  constructor(fileSystem: FileSystem, directory: string, identity: Identity) {
    this.#fileSystem = fileSystem;
    this.#directory = directory;
    this.#identity = identity;
  }

  get identity(): Identity {
    return this.#identity;
  }

  /**
   * Returns the reason to refuse the peer, or undefined to admit it. Records a member durably; rejects if that write
   * fails.
   */
  async admit(peer: PeerIdentity, latest: Configuration): Promise<string | undefined> {
    if (this.#closed) return CLOSING;
    const mismatch = this.#epochMismatch(peer) ?? this.#firstListMismatch(peer);
    if (mismatch !== undefined) return mismatch;
    const known = this.#knownIncarnation(peer.nodeId);
    if (known !== undefined && known !== peer.incarnation) {
      return (
        `${peer.nodeId} has another data directory than before (incarnation ${peer.incarnation}, known as ${known}): ` +
        "a member whose data is lost must join again with a new id"
      );
    }
    this.#seen.set(peer.nodeId, peer.incarnation);
    // A joining node adopts the epoch of its first peer.
    if (this.#identity.epoch === null)
      this.#updateIdentity({ epoch: epochOf(peer), firstList: peer.firstList });
    await this.membersChanged(latest);
    return undefined;
  }

  /** Records the incarnations of the voters seen so far, unless the log binds them. Durable on return. */
  membersChanged(latest: Configuration): Promise<void> {
    const unknown =
      latest.cluster === undefined
        ? voters(latest).filter((id) => this.#knownIncarnation(id) === undefined)
        : [];
    return this.#storePeers([...this.#seen].filter(([id]) => unknown.includes(id)));
  }

  /** Records the bindings of a committed entry. An uncommitted one may be truncated, so it must not cause refusals. */
  async committed({ cluster }: Configuration): Promise<void> {
    const { nodeId, incarnation } = this.#identity;
    // An entry that does not bind this node may be from before `recoverLostMajority`, which ends all bindings.
    if (cluster?.bound.get(nodeId) !== incarnation) return;
    await this.#storePeers(
      [...cluster.bound].filter(([id, bound]) => id !== nodeId && this.#knownIncarnation(id) !== bound),
    );
  }

  #knownIncarnation(id: NodeId): string | undefined {
    const { peers } = this.#identity;
    return Object.hasOwn(peers, id) ? peers[id] : undefined;
  }

  #storePeers(fresh: readonly (readonly [NodeId, string])[]): Promise<void> {
    if (fresh.length > 0 && !this.#closed) {
      this.#updateIdentity({ peers: { ...this.#identity.peers, ...Object.fromEntries(fresh) } });
    }
    return this.#writing;
  }

  #updateIdentity(changes: Partial<Identity>): void {
    this.#identity = { ...this.#identity, ...changes };
    this.#writing = this.#writing.then(() =>
      writeIdentity(this.#fileSystem, this.#directory, this.#identity),
    );
  }

  /** Replaces a damaged identity file. A failure changes nothing, so it does not keep later writes from running. */
  rewrite(): Promise<void> {
    const before = this.#writing;
    const written = before.then(() => writeIdentity(this.#fileSystem, this.#directory, this.#identity));
    this.#writing = written.catch(() => before);
    return written;
  }

  /** Refuses all further peers. No write is pending on return, so another process may take the directory. */
  async close(): Promise<void> {
    this.#closed = true;
    // The caller of `admit` receives the error.
    await this.#writing.catch(() => undefined);
  }

  #firstListMismatch(peer: PeerIdentity): string | undefined {
    const { nodeId, firstList } = this.#identity;
    if (firstList === undefined || peer.firstList === undefined || firstList === peer.firstList)
      return undefined;
    return (
      `the lists of first members differ: ${peer.nodeId} has [${peer.firstList}], ${nodeId} has [${firstList}]. ` +
      "Correct the wrong list, and start that node with an empty data directory. A later member must be started to join"
    );
  }

  #epochMismatch(peer: PeerIdentity): string | undefined {
    const { epoch } = this.#identity;
    const theirs = epochOf(peer);
    if (epoch === null || theirs === null || epoch === theirs) return undefined;
    return (
      `${peer.nodeId} belongs to another history of the cluster (epoch ${describeEpoch(theirs)}, here ${describeEpoch(epoch)}): ` +
      "one of the two was restored from a backup or recovered without a majority. Stop the node of the older history"
    );
  }
}

function epochOf(peer: PeerIdentity): string | null {
  return peer.epoch === undefined ? "" : peer.epoch;
}

function describeEpoch(epoch: string): string {
  return epoch === "" ? "of the first start" : epoch;
}
