// What a game node is made from.
import type { KeyObject } from "node:crypto";
import type { RetiredKey, RulesChange } from "@quorumbook/betting-core";
import type { ArchiveSettings } from "../archive/node-archive.ts";
import type { BackupSettings } from "../backup/backup-settings.ts";
import type { FetchAccounts } from "../backup/secrets.ts";
import type { Opening } from "../features/house/opening.ts";
import type { GuardSettings } from "../features/guards/node-guards.ts";
import type { OwnMachine } from "../machine/machines.ts";
import type { BettingStateMachine } from "../replication/book/betting-state-machine.ts";
import type { RestoreNote } from "../replication/book/restore-note.ts";
import type { AnswerPeer, ReplicatedLog } from "../replication/log/replicated-log.ts";
import type { CredentialsOptions } from "../security/credentials.ts";
import type { UwsModule } from "../uws/uws-module.ts";

export interface GameNodeOptions<Log extends ReplicatedLog = ReplicatedLog>
  extends CredentialsOptions,
    GuardSettings,
    Omit<Opening, "rules"> {
  readonly openLog: (machine: BettingStateMachine, answer?: AnswerPeer) => Promise<Log>;
  /** Without an archive, the whole book stays in memory. */
  readonly archive?: ArchiveSettings | undefined;
  readonly peerUrls: ReadonlyMap<string, URL>;
  /** By default, the backup of the accounts is fetched over HTTP. */
  readonly fetchAccounts?: FetchAccounts;
  readonly bankroll: number;
  /** This part of the bankroll starts in the fund of multiples. */
  readonly fund?: number;
  /** The page sends a customer here after a deposit request. */
  readonly payUrl?: string | undefined;
  /** Whether the book was started with `--room`. */
  readonly isRoom?: boolean | undefined;
  /** A new book has these rules instead of the default ones. */
  readonly rules?: RulesChange | undefined;
  readonly clusterId: string;
  /** Without this key, only operators can change the members. */
  readonly memberKey?: string | undefined;
  readonly restoreNote?: RestoreNote | undefined;
  /** This private Ed25519 key signs checkpoints of the history. */
  readonly receiptKey: KeyObject;
  readonly retiredReceiptKeys?: readonly RetiredKey[] | undefined;
  /** Checkpoints carry this name. By default, it is made from the cluster's id. */
  readonly receiptOrigin?: string | undefined;
  readonly backup?: BackupSettings;
  /** The node serves this built web page while no auth-server does. */
  readonly webRoot?: string | undefined;
  readonly rateLimit: number;
  /** The pages of these other origins may use the API. */
  readonly apiOrigins?: readonly string[] | undefined;
  /** The addresses of the book's own page. A proxy may send another `Host` than theirs. */
  readonly ownOrigins?: readonly string[] | undefined;
  /** One address may have this many WebSockets open. */
  readonly connectionsPerAddress?: number | undefined;
  /** X-Forwarded-For is trusted from these proxies, and from loopback. */
  readonly trustedProxies?: readonly string[];
  /** This module serves REST and WebSocket. Without it, Node's own HTTP server and `ws` do. */
  readonly uws?: UwsModule | undefined;
  /** Without it, the node reports neither a disk nor a jump of its clock. */
  readonly ownMachine?: OwnMachine | undefined;
  /** It is called if the node must stop, because its state cannot be trusted. */
  readonly onFatal: (error: unknown) => void;
}

/** These keys can be replaced while the node runs. */
export type NodeKeys = Pick<GameNodeOptions, "memberKey" | "receiptKey" | "retiredReceiptKeys">;
