// What every feature of a node gets. One that needs more names a group beside this file.
import type { UserId } from "@quorumbook/betting-core";
import type { Permissions } from "../permissions/permissions.ts";
import type { ArchiveAccess } from "../replication/book/archive-access.ts";
import type { BettingStateMachine } from "../replication/book/betting-state-machine.ts";
import type { CommandGateway } from "../replication/book/command-gateway.ts";
import type { Deadline } from "../replication/log/deadline.ts";
import type { ReplicatedLog } from "../replication/log/replicated-log.ts";
import type { Identity } from "../security/identity.ts";
import type { SecondPerson } from "../security/second-person.ts";

export interface BookServices {
  /** This id names the book's history; a restored or new book has another. It is undefined until the node knows it. */
  readonly bookId: string | undefined;
  readonly clusterId: string;
  readonly machine: BettingStateMachine;
  readonly gateway: CommandGateway;
  readonly log: ReplicatedLog;
  readonly archiveAccess: ArchiveAccess;
  readonly permissions: Permissions;
  readonly secondPerson: SecondPerson;
  /** Writes a warning to the node's log. */
  readonly warn: (message: string) => void;
  readonly isRevoked: (identity: Identity) => boolean;
  /** Asks auth-server which of these ids belong to bettors. */
  readonly bettorsAmong: (ids: readonly string[], deadline: Deadline) => Promise<ReadonlySet<UserId>>;
}

/** An actor with the key of this request, as commands carry them. */
export interface Asker {
  readonly actor: UserId;
  readonly key?: string;
}
