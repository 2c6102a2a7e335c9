// Log entries and the other durable state (Figure 2, "Persistent state on all servers").
import type { LogIndex, NodeId, Term, UnixMillis } from "../units.ts";
import type { Configuration } from "./configuration.ts";
import type { Run } from "./run.ts";

/**
 * - `noop`: appended by a new leader, so that it can commit earlier entries (§5.4.2, §8);
 * - `command`: opaque bytes for the state machine;
 * - `config`: a membership, encoded by `encodeConfiguration`, in force from the moment it is appended (§6);
 * - `version`: switches the machine version (machine-version.ts);
 * - `digest`: the majority's state digest at an earlier index (state-digest.ts);
 * - `cluster`: like `config`, with the voters' incarnations (cluster.ts);
 * - `verdict`: sets an earlier entry aside, or lets it stand (verdict.ts).
 *
 * A type's place in this list is its number in every format.
 */
export const ENTRY_TYPES = ["noop", "command", "config", "version", "digest", "cluster", "verdict"] as const;

export type EntryType = (typeof ENTRY_TYPES)[number];

export interface Entry {
  readonly index: LogIndex;
  readonly term: Term;
  /** Stamped by the leader from its clock; never less than the entry before it. */
  readonly at: UnixMillis;
  readonly type: EntryType;
  /** Which process proposed it: a random safe integer per process start; 0 for a leader's own entries, except its `noop`. */
  readonly session: number;
  /** The proposer's sequence number, unique within a session; 0 for `noop`. */
  readonly seq: number;
  readonly data: Uint8Array;
}

/** Consecutive entries: an array, or a list that creates them on demand. Offsets start at 0. */
export interface EntryList extends Iterable<Entry> {
  readonly length: number;
  at(offset: number): Entry | undefined;
  slice(from?: number, to?: number): EntryList;
  /** The same entries as runs, if the list stores runs. See `runsOf`. */
  runs?(): readonly Run[];
}

/** The index and term of a log entry. */
export interface LogPosition {
  readonly index: LogIndex;
  readonly term: Term;
}

/** A range of the log, read from disk. */
export interface LogPart {
  /** The position before the first entry. */
  readonly after: LogPosition;
  /** At least one. */
  readonly entries: EntryList;
}

/** Term and vote. They must be durable, as one record, before the node sends any message in that term (§5.1). */
export interface HardState {
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
}

/** Describes a snapshot, which replaces the log up to and including `index` (§7, Figure 13). */
export interface SnapshotMeta extends LogPosition {
  /** `at` of the last entry it includes, so that time does not go back after it is restored. */
  readonly at: UnixMillis;
  /** The configuration committed as of `index`, and the index of its entry (0: the bootstrap configuration). */
  readonly configuration: Configuration;
  readonly configurationIndex: LogIndex;
  /** The machine version at `index`. Absent for version 1. */
  readonly machineVersion?: number;
}

/** Added to the size of each entry's data in all byte limits. */
export const ENTRY_OVERHEAD_BYTES = 48;

/** The size of `entry` for byte limits. */
export function entryBytes(entry: Entry): number {
  return entry.data.byteLength + ENTRY_OVERHEAD_BYTES;
}
