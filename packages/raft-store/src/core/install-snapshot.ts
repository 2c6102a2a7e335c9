// Installs a leader's snapshot (§7, Figure 13), and compacts the log after a local snapshot.
import { assertInvariant } from "../errors.ts";
import type { LogIndex } from "../units.ts";
import { acknowledge } from "./append-entries.ts";
import { commitTo } from "./commitment.ts";
import type { Input } from "./effects.ts";
import { checkSnapshot } from "./fork.ts";
import { dropConfigurationsBefore, resetConfiguration } from "./membership-log.ts";
import type { RaftState } from "./raft-state.ts";
import { savePrevPositions } from "./replication.ts";
import { becomeFollower } from "./roles.ts";

/**
 * Handles a complete snapshot from a leader.
 *
 * @returns whether the machine must be restored from it
 */
export function installSnapshot(
  state: RaftState,
  input: Extract<Input, { type: "snapshotReceived" }>,
): boolean {
  const { from, term, snapshot } = input;
  if (term < state.currentTerm) {
    state.out.event({ type: "SnapshotRefused", index: snapshot.index, reason: "stale-term" });
    return false;
  }
  checkSnapshot(state, from, snapshot);
  if (state.fork !== undefined) return false;
  if (term > state.currentTerm || state.role !== "follower") becomeFollower(state, term, from);
  state.leader = from;
  state.electionElapsed = 0;
  state.verifiedIndex = Math.max(state.verifiedIndex, snapshot.index) as LogIndex;

  if (snapshot.index <= state.commitIndex) {
    state.out.event({ type: "SnapshotRefused", index: snapshot.index, reason: "behind-commit" });
    acknowledge(state, from, snapshot.index);
    return false;
  }
  if (state.log.termAt(snapshot.index) === snapshot.term) {
    // Figure 13, rule 6: our log contains the snapshot's last entry, so keep the entries after it.
    commitTo(state, snapshot.index);
    acknowledge(state, from, snapshot.index);
    return false;
  }
  state.out.snapshot(snapshot, state.commitIndex);
  state.log.reset(snapshot);
  state.leaderships = state.leadershipsOfLeader.filter(({ index }) => index <= snapshot.index);
  state.readableAfter = snapshot.index;
  state.snapshot = snapshot;
  state.commitIndex = snapshot.index;
  state.deliveredIndex = snapshot.index;
  resetConfiguration(state, {
    index: snapshot.configurationIndex,
    configuration: snapshot.configuration,
  });
  return true;
}

/** Compacts the log after the driver has made a local snapshot durable. */
export function handleSnapshotTaken(
  state: RaftState,
  input: Extract<Input, { type: "snapshotTaken" }>,
): void {
  const { snapshot, compactThrough, readableAfter = compactThrough } = input;
  // A newer snapshot from the leader may have been installed meanwhile.
  if (snapshot.index <= (state.snapshot?.index ?? 0)) return;
  assertInvariant(snapshot.index <= state.deliveredIndex, "a snapshot holds what was applied", {
    snapshot: snapshot.index,
    delivered: state.deliveredIndex,
  });
  assertInvariant(compactThrough <= snapshot.index, "only what a snapshot covers is compacted", {
    compactThrough,
    snapshot: snapshot.index,
  });
  state.snapshot = snapshot;
  savePrevPositions(state, compactThrough);
  state.log.compact(compactThrough);
  state.readableAfter = Math.max(state.readableAfter, readableAfter) as LogIndex;
  dropConfigurationsBefore(state, snapshot.configurationIndex);
}
