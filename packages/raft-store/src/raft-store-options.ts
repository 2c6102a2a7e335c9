import type { Answerer } from "./driver/messages/questions.ts";
import type { TlsCredentials } from "./transport/tcp-link.ts";
import type { RaftTuning } from "./config.ts";
import type { SetAsideOptions } from "./set-aside.ts";
import type { CommandCodec, StateMachine } from "./state-machine.ts";
import type { LevelDatabase } from "./storage/level-log.ts";

export interface RaftStoreOptions<Command, Result> extends RaftTuning {
  /** Keeps clusters apart: a node talks only to nodes of the same cluster. */
  readonly clusterId: string;
  /**
   * This node's key in `members`. The others refuse a second process with the same id, so clone a machine without its
   * `dataDir`, and let it join under a new id.
   */
  readonly nodeId: string;
  /**
   * This node's data directory. Created if it does not exist. New files and folders are readable by their owner only.
   * One process at a time can use it, also across containers; its empty file `lock` must stay. On Linux, install the
   * program `flock`: without it, a process that copies its own directory loses the lock.
   */
  readonly dataDir: string;
  /**
   * An open database of the package `level`, or a sublevel, that holds the log instead of `dataDir`. The store uses the keys
   * that begin with `raft/`, and does not close it. Identity and snapshots stay in `dataDir`.
   */
  readonly level?: LevelDatabase;
  /** The pause between checks of the files on the disk, in ms. Large ones are checked less often. Default: 60 000. */
  readonly checkEveryMs?: number;
  /**
   * The first members of the cluster, including this node, with their `host:port`. All of them must list the same
   * ids. Only calls such as `addMember` and `removeMember` change the members. Addresses may change between starts:
   * this node listens on its own and announces it. It tries the others when the addresses in the log fail. The leader
   * logs a new address once a connection has proved it. To move all nodes, give each all new addresses. Nodes with
   * different ids here refuse each other and name both lists: correct the wrong node, and empty its directory.
   */
  readonly members: Readonly<Record<string, string>>;
  /**
   * The `host:port` at which the others reach this node, if that is not where it listens: behind NAT, or in a container
   * with mapped ports. Default: its entry in `members`.
   */
  readonly advertise?: string | undefined;
  /**
   * Joins a running cluster. Set it at every start until the node is a member. `members` then lists the current
   * members and this node. The node waits until `addMember`, `replaceMember` or `addLearner` is called on any member.
   * It may stay set afterwards.
   */
  readonly join?: boolean;
  /**
   * When a new cluster accepts its first command: once all first members have connected (the default), or once a
   * majority has. With `majority`, a wrong list of members or a lost disk can cost commands. Later starts
   * need a majority either way. `status().waitsFor` names the missing members. If one never comes, empty all
   * directories and start again.
   */
  readonly begin?: "majority" | "all";
  readonly machine: StateMachine<Command, Result>;
  /**
   * The machine versions that this program supports, inclusive. `initial` is the version of a new cluster, which its
   * log then records. All default to 1. See `RaftStore.raiseMachineVersion`.
   */
  readonly machineVersions?: { readonly min: number; readonly max: number; readonly initial?: number };
  /** Sets a command aside if `apply` throws on it on every member. Without this option, such a command stops them all. */
  readonly setAside?: SetAsideOptions<Command, Result> | undefined;
  /** The clock for the entries' time stamps, in whole milliseconds since 1970. Default: `Date.now`. */
  readonly wallClock?: (() => number) | undefined;
  /**
   * Choose `plainCodec()` for a new cluster. The default is MessagePack, which carries JSON values, dates and bytes. With it,
   * `submit` refuses anything else, such as a map or a set.
   */
  readonly codec?: CommandCodec<Command>;
  /** Answers the other members' calls of `RaftStore.ask`. */
  readonly answer?: Answerer;
  /** A shared secret that authenticates the nodes to each other. It is needed unless all members are on loopback. */
  readonly secret?: string;
  /**
   * A second secret that this node accepts but never presents. To change the secret, restart the nodes one by one three
   * times: with the new secret here, with the two swapped, and without the old one.
   */
  readonly otherSecret?: string | undefined;
  /**
   * Mutual TLS 1.3 for all traffic between members. Enable it on all members or on none. See `RaftStore.reloadTls`.
   * Unless all members are on loopback, give this or `false`, which sends all traffic unencrypted.
   */
  readonly tls?: TlsCredentials | false;
}
