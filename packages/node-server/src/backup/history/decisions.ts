// What a cluster does about the positions that it finds in backup storage. The functions are pure, and a model check runs
// them through every order of events (test/backup/history-model.test.ts).
//
// Of two copies of a cluster, at least one notices the other before both pay, because each writes before it reads:
// a new leadership is announced before the storage is searched, and a claim is stored before the storage is read again.
import {
  comparePosition,
  type History,
  type Leadership,
  type LogPosition,
} from "@quorumbook/betting-core/internal";
import { LEASE_MS } from "../lease.ts";

/** A position that some cluster has committed, according to backup storage. */
export interface Evidence {
  readonly position: LogPosition;
  readonly ancestry: readonly Leadership[];
  /** Whether it was made with the book's current signing key. Write access to the storage must not suffice to stop bets. */
  readonly isAuthentic: boolean;
  /** The own log has another entry at this very position: the book has no leaderships yet, or a running process was cloned. */
  readonly isContradicted?: boolean;
}

export type Verdict = "consistent" | "behind" | "forked";

/** The last index that the history shares with the evidence, or undefined if it lacks nothing. */
export function missingAfter(
  own: History,
  evidence: Evidence,
  compare = comparePosition,
): number | undefined {
  const compared = compare(own, evidence.position, evidence.ancestry);
  if (compared.is === "ahead") return own.index;
  if (compared.is === "diverged") return compared.at;
  return evidence.isContradicted === true ? evidence.position.index - 1 : undefined;
}

/**
 * A cluster stops only if it has nothing of its own to lose. Once it has served, the other history may be a test copy's.
 *
 * @param own any verdict but "consistent" is valid only if a read barrier has passed since the evidence was read
 */
export function judgeHistory(
  own: History,
  evidence: readonly Evidence[],
  isStarting: boolean,
  compare = comparePosition,
): Verdict {
  const missing = evidence.filter((one) => missingAfter(own, one, compare) !== undefined);
  if (missing.length === 0) return "consistent";
  const isBehind = missing.some(
    (one) => one.isAuthentic && compare(own, one.position, one.ancestry).is === "ahead",
  );
  return isStarting && isBehind ? "behind" : "forked";
}

/** A finished search for other histories, followed by a read barrier. Claims and their retries share it. */
export interface Check {
  /** A restore would have reached this entry before the search began. */
  readonly storedIndex: number;
  /** How long ago the search began. */
  readonly ageMs: number;
}

/** Whether the check confirms the claim at this index. Any alarm that it has raised still holds the payout. */
export function confirms({ storedIndex, ageMs }: Check, claimIndex: number): boolean {
  return claimIndex <= storedIndex && ageMs < LEASE_MS;
}
