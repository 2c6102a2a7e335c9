import type { Answerer } from "./driver/messages/questions.ts";
import type { ResolvedTuning } from "./config.ts";
import type { Fork } from "./core/fork.ts";
import type { CoreStatus, MemberStatus } from "./core/raft-core.ts";
import type { DataDirectory } from "./driver/disk/recover.ts";
import type { MachineVersions } from "./driver/members/machine-versions.ts";
import type { NodeMachine } from "./driver/commands/replica.ts";
import type { NodeSetAside } from "./driver/aside/obeying-machine.ts";
import type { Halt } from "./set-aside.ts";
import type { Runtime } from "./runtime.ts";
import type { FileSystem } from "./storage/file-system.ts";
import type { Transport } from "./transport/transport.ts";
import type { LogIndex, NodeId } from "./units.ts";

export interface RaftNodeOptions {
  readonly nodeId: NodeId;
  /** The members' addresses from the options. */
  readonly addresses: ReadonlyMap<NodeId, string>;
  readonly runtime: Runtime;
  readonly fileSystem: FileSystem;
  readonly directory: string;
  readonly data: DataDirectory;
  readonly transport: Transport;
  readonly machine: NodeMachine;
  readonly machineVersions: MachineVersions;
  readonly tuning: ResolvedTuning;
  /** See `RaftStoreOptions`. */
  readonly begin?: "majority" | "all" | undefined;
  readonly answer?: Answerer | undefined;
  readonly setAside?: NodeSetAside | undefined;
}

export interface NodeStatus extends CoreStatus {
  readonly appliedIndex: LogIndex;
  readonly ready: boolean;
  readonly waitsFor: readonly NodeId[];
  readonly machineVersion: number;
  readonly history: string | undefined;
  /** Messages that were skipped because a newer program sent them. */
  readonly unknownMessages: number;
  readonly clockOffsetMs: number;
  readonly fork: Fork | undefined;
  readonly halt: Halt | undefined;
  readonly members: readonly (MemberStatus & {
    readonly reachable: boolean;
    readonly hasPulse: boolean | undefined;
    readonly lagMs?: number;
  })[];
}
