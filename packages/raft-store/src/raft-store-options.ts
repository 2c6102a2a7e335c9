import type { Answerer } from "./driver/messages/questions.ts";
import type { TlsCredentials } from "./transport/tcp-link.ts";
import type { RaftTuning } from "./config.ts";
import type { CommandCodec, StateMachine } from "./state-machine.ts";

export interface RaftStoreOptions<Command, Result> extends RaftTuning {
  /** Keeps clusters apart: a node talks only to nodes of the same cluster. */
  readonly clusterId: string;
  readonly nodeId: string;
  /** A directory of this node's own. Made if it is not there. */
  readonly dataDir: string;
  /**
   * The first members of the cluster and where they listen, `host:port`; the same ids on each of them, this one
   * included. Only `addLearner`, `promote` and `removeMember` change the members. Addresses may change from start to
   * start: this node listens at its own, says so to the others, and tries the rest where the log names no better.
   */
  readonly members: Readonly<Record<string, string>>;
  /**
   * For a node that is to join a running cluster, at every start until it is a member: `members` are then those that
   * are there now, and where this node will listen. It waits to be added by `addLearner`, on any of them.
   */
  readonly join?: boolean;
  /**
   * When a new cluster takes its first command: once a majority of the first members has met (the default), or once all have.
   * With `all`, neither a wrong list of members nor a lost disk can cost a command. Later starts need a majority either way.
   */
  readonly begin?: "majority" | "all";
  readonly machine: StateMachine<Command, Result>;
  /**
   * The versions of the machine that this program can be, both included; 1 alone unless given. `initial` is what a new
   * cluster begins with, 1 unless given: its log says so from then on. See `RaftStore.raiseMachineVersion`.
   */
  readonly machineVersions?: { readonly min: number; readonly max: number; readonly initial?: number };
  /** MessagePack if none is given. */
  readonly codec?: CommandCodec<Command>;
  /** Answers the other members' calls of `RaftStore.ask`. */
  readonly answer?: Answerer;
  /** Shown by every node to every other when they connect. */
  readonly secret?: string;
  /**
   * A second secret that this node accepts and never shows. To change the secret, restart the nodes one by one three
   * times: with the new secret here, with the two swapped, and without the old one.
   */
  readonly otherSecret?: string | undefined;
  /** Encrypts all traffic between the members, who know each other by certificates; on all of them or on none. */
  readonly tls?: TlsCredentials;
}
