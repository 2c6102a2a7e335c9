// Requests that wait for a second admin. They are in the book, so that every node lists them and knows which have ended.

import type { UnixMillis, UserId } from "../../kernel/base/units.ts";
import type { TableDeclaration } from "../../kernel/snapshot/record-table.ts";
import type { Protection } from "./protection.ts";

export const MINUTES_15 = 15 * 60_000;
export const DAY_MS = 86_400_000;

/** The matches and games whose change ends a request. */
export interface Watched {
  readonly fixtureIds: readonly number[];
  readonly gameIds: readonly number[];
}

export interface ApprovalRecord {
  /** The log index of the first asking. */
  readonly id: number;
  /** Equal requests have the same one. */
  readonly fingerprint: string;
  /** The book does not read this text. It is empty once the request is done. */
  readonly request: string;
  readonly by: UserId;
  readonly byKey?: true;
  /** The log index and time of the latest asking. */
  readonly askedIndex: number;
  readonly askedAt: UnixMillis;
  readonly expiresAt: UnixMillis;
  readonly watched?: Watched;
  /** A hash of what it watches, at the latest asking. */
  readonly stamp?: string;
  /** An `approved` request is being carried out. It is then `done`, or the book has `refused` it. */
  readonly state: "open" | "approved" | "refused" | "done";
  readonly refusal?: string;
  /** It is `refused`, but a part of it was carried out, such as some results of a list. */
  readonly isBegun?: true;
  /** With this, the row stays until the request is carried out or a person ends it, whatever its state and time are. */
  readonly protects?: Protection;
}

export function lastsAt({ expiresAt, protects }: ApprovalRecord, at: number): boolean {
  return expiresAt > at || protects !== undefined;
}

/** A row is a place, which a later request takes again. */
export const APPROVALS: TableDeclaration = { tag: 120, section: 100, digestPart: "requests" };

/** Rows are fixtures: the late bets before this time stand. */
export const PASSED_LATE_BETS: TableDeclaration = { tag: 121, section: 101, digestPart: "games" };
