import { type Configuration, memberOf } from "../../core/configuration.ts";
import type { RaftCore } from "../../core/raft-core.ts";
import type { NodeId } from "../../units.ts";

/** Whether this node was removed. It receives no more entries then, so its callers should ask another node at once. */
export class OwnMembership {
  readonly #nodeId: NodeId;
  readonly #core: RaftCore;
  /** Whether the last applied configuration includes this node. */
  #isMember = true;
  /**
   * Whether any configuration so far included this node. A joiner is not a member while it applies older entries, but
   * it was not removed.
   */
  #wasMember: boolean;

  constructor(nodeId: NodeId, core: RaftCore) {
    this.#nodeId = nodeId;
    this.#core = core;
    this.#wasMember = this.isListed;
  }

  /** Whether the latest configuration has this node. */
  get isListed(): boolean {
    return memberOf(this.#core.status(), this.#nodeId) !== undefined;
  }

  /** A leader that has removed itself still leads until that is committed. */
  get isRemoved(): boolean {
    return !this.#isMember && this.#wasMember && this.#core.leader !== this.#nodeId && !this.isListed;
  }

  applied(configuration: Configuration): void {
    this.#isMember = memberOf(configuration, this.#nodeId) !== undefined;
    this.#wasMember ||= this.#isMember;
  }
}
