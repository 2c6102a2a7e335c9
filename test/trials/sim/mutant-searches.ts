import type { Focus, Mutant } from "@quorumbook/raft-store/testing";

/** Where to look for a mutant. */
export interface Search {
  readonly focus?: Focus;
  /**
   * The seed to try first. If a change to the engine or simulator invalidates it, enter the seed that the search finds.
   */
  readonly seed?: number;
}

/** Mutants without a row are found by seed 1 of an ordinary busy run. */
export const SEARCHES: Partial<Readonly<Record<Mutant, Search>>> = {
  "old-vote-counted": { focus: "elections", seed: 3 },
  "vote-before-sync": { focus: "crashes", seed: 2 },
  "conflict-drops-whole-run": { focus: "runs", seed: 2 },
  "vote-given-twice": { focus: "elections" },
  "refusal-counted": { focus: "elections" },
  "vote-cleared-in-term": { focus: "elections" },
  "old-append-taken": { focus: "elections", seed: 2 },
  "no-log-matching-check": { focus: "conflicts", seed: 5 },
  "ack-unverified-tail": { focus: "conflicts" },
  "commit-unverified-tail": { focus: "conflicts" },
  "stale-completion": { focus: "conflicts", seed: 2 },
  "read-without-round": { focus: "conflicts" },
  "read-without-own-commit": { focus: "conflicts", seed: 4 },
  "read-in-old-round": { focus: "conflicts" },
  "commit-older-term-by-counting": { focus: "conflicts" },
  "snapshot-over-commit": { focus: "snapshots", seed: 2 },
  "snapshot-keeps-conflict": { focus: "snapshots", seed: 4 },
  "snapshot-drops-suffix": { focus: "lost-answers" },
  "compact-before-snapshot": { focus: "compactions", seed: 4 },
  "configuration-at-commit": { seed: 9 },
  "only-configured-address": { seed: 2 },
  "snapshot-not-isolated": { focus: "snapshots", seed: 2 },
  "cut-configuration-kept": { focus: "members", seed: 39 },
  "change-before-own-commit": { focus: "members", seed: 9 },
  "two-changes-at-once": { focus: "members" },
  "membership-unguarded": { focus: "members" },
  "removed-leader-stays": { focus: "members" },
  "unknown-caller-refused": { focus: "absences" },
  "silent-voter-counted": { focus: "members", seed: 3 },
  "promotion-unbound": { focus: "members" },
  "lease-outlives-transfer": { focus: "leases", seed: 2 },
  "lease-forgotten-on-restart": { focus: "restarts" },
  "promise-shortened-by-restart": { focus: "restarts" },
  "own-vote-not-promised": { focus: "restarts" },
  "lease-by-own-timeout": { focus: "leases", seed: 12 },
  "incarnation-ignored": { focus: "disks" },
  "damaged-file-dropped": { focus: "disks", seed: 5 },
  "low-space-ignored": { focus: "disks" },
  "followers-room-ignored": { focus: "disks", seed: 3 },
  "slow-votes-not-awaited": { focus: "slow-disks" },
  "shared-stall-deposes": { focus: "slow-disks" },
  "slow-leader-stays": { focus: "slow-leader" },
  "vote-not-persisted": { seed: 5 },
  "leader-counts-unsynced": { seed: 3 },
  "truncate-on-shorter-append": { seed: 2 },
  "vote-for-stale-log": { seed: 3 },
  "forward-not-deduplicated": { seed: 3 },
  "resubmit-too-early": { seed: 2 },
  "no-sync": { seed: 2 },
  "no-directory-sync": { seed: 2 },
  "term-not-persisted": { seed: 2 },
  "learner-counted": { seed: 6 },
  "time-goes-back": { seed: 4 },
  "sync-error-ignored": { seed: 5 },
  "begun-by-majority": { seed: 17 },
  "first-list-ignored": { seed: 6 },
  "leaders-digest-written": { seed: 21 },
};
