// A book keeps the version that the previous release runs for a week, so that an operator can go back. The week is a
// record in the log, which no rule of the book reads. Every node corrects that record by what it sees.
import { BOOK_VERSION } from "@quorumbook/betting-core";
import { type History, UPGRADE_DELAY_MS } from "@quorumbook/betting-core/internal";
import type { UpgradeRecord } from "@quorumbook/server-kit";
import { isOwnLeadership } from "../../replication/book-versions.ts";

/** A smaller step of the clock is not worth an entry. */
const STEP_MS_MAX = 60_000;

/** What one node sees at one moment. */
export interface Sight {
  readonly nodeId: string;
  /** The last entry of this node's book. */
  readonly index: number;
  /** The members that count. */
  readonly members: readonly string[];
  /** These run an older release, or use an auth server that does. */
  readonly older: readonly string[];
  /** Whether all auth servers of this node have said that they run this release. */
  readonly isReady: boolean;
  /** Only the leader keeps the time, and forgets former members. */
  readonly time?: { readonly now: number; readonly leftMs: number | undefined } | undefined;
}

/** A record is void once an older release has led the book, or a restore has begun a leadership of its own. */
export function isCurrent({ version, since }: UpgradeRecord, leaderships: History["leaderships"]): boolean {
  const foreign = leaderships.findLast(({ id }) => !isOwnLeadership(id));
  return version === BOOK_VERSION && since > (foreign?.after ?? 0);
}

/** Returns the record as it should be. */
export function nextWeek(stored: UpgradeRecord | undefined, sight: Sight): UpgradeRecord {
  const { nodeId, index, members, older, time } = sight;
  const { since = index, ready: known = [], week } = stored ?? {};
  const ready = [...new Set(sight.isReady ? [...known, nodeId] : known)].filter(
    (id) => !older.includes(id) && (time === undefined || members.includes(id)),
  );
  const base = { version: BOOK_VERSION, since, ready };
  if (older.length > 0) return base;
  if (time === undefined) return { ...base, ...(week && { week }) };
  if (week === undefined)
    return members.every((id) => ready.includes(id))
      ? { ...base, week: { index, dueAt: time.now + UPGRADE_DELAY_MS } }
      : base;
  const { now, leftMs = 0 } = time;
  const hasJumped = leftMs > 0 && now + leftMs > week.dueAt + STEP_MS_MAX;
  // A clock that had jumped ahead has been set right again.
  const isTooLate = week.dueAt > now + UPGRADE_DELAY_MS + STEP_MS_MAX;
  return { ...base, week: hasJumped || isTooLate ? { ...week, dueAt: Math.round(now + leftMs) } : week };
}

/** Counts down the rest of a week by a clock that cannot be set. It begins when this process first sees that week. */
export class Countdown {
  readonly #uptimeMs: () => number;
  #known: { readonly index: number; readonly endsAt: number } | undefined;

  constructor(uptimeMs: () => number) {
    this.#uptimeMs = uptimeMs;
  }

  leftMs({ index, dueAt }: NonNullable<UpgradeRecord["week"]>, now: number): number {
    const uptimeMs = this.#uptimeMs();
    if (this.#known?.index !== index)
      this.#known = { index, endsAt: uptimeMs + Math.min(dueAt - now, UPGRADE_DELAY_MS) };
    return Math.max(0, this.#known.endsAt - uptimeMs);
  }
}
