// Tracks the configurations in the log. Each takes effect when appended, and is undone if truncated (§6, thesis §4.1).
import type { LogIndex } from "../units.ts";
import { type Configuration, decodeConfiguration, isConfiguration } from "./configuration.ts";
import type { EntryList } from "./entry.ts";
import type { IndexedConfiguration, RaftState } from "./raft-state.ts";
import { runsOf } from "./run-list.ts";

export function appendConfigurations(state: RaftState, entries: EntryList): void {
  for (const run of runsOf(entries)) {
    if (isConfiguration(run.type)) push(state, run.index, decodeConfiguration(run.dataAt(0)));
  }
}

export function truncateConfigurations(state: RaftState, from: LogIndex): void {
  const kept = state.configurations.filter((indexed) => indexed.index < from);
  if (kept.length === state.configurations.length) return;
  state.configurations = kept;
  const latest = kept.at(-1) as IndexedConfiguration;
  state.out.event({ type: "ConfigurationChanged", ...latest });
}

/** Drops the configurations before the snapshot's. */
export function dropConfigurationsBefore(state: RaftState, index: LogIndex): void {
  state.configurations = state.configurations.filter((indexed) => indexed.index >= index);
}

export function resetConfiguration(state: RaftState, indexed: IndexedConfiguration): void {
  state.configurations = [indexed];
  state.out.event({ type: "ConfigurationChanged", ...indexed });
}

function push(state: RaftState, index: LogIndex, configuration: Configuration): void {
  state.configurations.push({ index, configuration });
  state.out.event({ type: "ConfigurationChanged", index, configuration });
}
