// Entries that the leader creates itself. They get time stamps like commands.
import type { LogIndex, UnixMillis } from "../units.ts";
import { type Configuration, encodeConfiguration } from "./configuration.ts";
import type { Entry, EntryType } from "./entry.ts";
import { appendConfigurations } from "./membership-log.ts";
import type { RaftState } from "./raft-state.ts";
import { appendAsLeader, trackMembers } from "./roles.ts";

/** Appends one entry that no client proposed. */
export function appendOwnEntry(state: RaftState, type: EntryType, data: Uint8Array, now: UnixMillis): Entry {
  const entry: Entry = {
    index: (state.log.lastIndex + 1) as LogIndex,
    term: state.currentTerm,
    at: Math.max(now, state.log.lastAt ?? state.snapshot?.at ?? 0) as UnixMillis,
    type,
    session: 0,
    seq: 0,
    data,
  };
  appendAsLeader(state, [entry]);
  return entry;
}

/** Appends a configuration. It is in force at once (§6), and keeps the history's name unless it has its own. */
export function appendConfiguration(state: RaftState, next: Configuration, now: UnixMillis): Entry {
  const type = next.cluster === undefined ? "config" : "cluster";
  const { history } = state.configuration;
  const named = { ...(history !== undefined && { history }), ...next };
  const entry = appendOwnEntry(state, type, encodeConfiguration(named), now);
  appendConfigurations(state, [entry]);
  trackMembers(state);
  return entry;
}
