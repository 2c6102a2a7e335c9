// Counts an account's failed attempts by key. Successful ones do not count. A key may fail `limit` times in a sliding
// minute. After that many failures without an hour's pause, it also waits after each further one. The wait doubles up
// to a minute, which allows about 75 guesses an hour instead of 600.
import { backoffMs } from "@quorumbook/server-kit";
import type { Clock } from "../units.ts";

/** The least recently used key is dropped first. About 10 MB when full. */
const KEYS_MAX = 50_000;
const WINDOW_MS = 60_000;
/** An account's count resets after this time without a failure. */
const RESET_AFTER_MS = 3_600_000;
const DELAY_FIRST_MS = 1_000;
const DELAY_MAX_MS = 60_000;

/** An account's name or id. The client's text comes last, so it cannot imitate another kind of key. */
export type AttemptKey = `account ${string}`;

export interface AttemptLimiter {
  /** Seconds to wait before any of these keys may try again; 0 if all may. */
  retryAfter(keys: readonly AttemptKey[]): number;
  /**
   * Starts an attempt, or returns the seconds to wait. It counts as failed until `end`, so parallel attempts cannot
   * pass the limit together.
   */
  begin(keys: readonly AttemptKey[]): { end(outcome: "right" | "wrong"): void } | number;
}

interface Attempts {
  /** Times of wrong attempts, oldest first. */
  wrong: number[];
  pending: number;
  /** An account's failures since the last reset, and the time of the latest. */
  streak: number;
  lastWrong: number;
}

/** @param limit wrong attempts per key and minute; 0 switches the limiter off */
export function attemptLimiter(limit: number, clock: Clock): AttemptLimiter {
  const records = new Map<AttemptKey, Attempts>();

  function recordOf(key: AttemptKey): Attempts {
    const now = clock();
    const record = records.get(key) ?? { wrong: [], pending: 0, streak: 0, lastWrong: 0 };
    record.wrong = record.wrong.filter((at) => at > now - WINDOW_MS);
    if (record.lastWrong <= now - RESET_AFTER_MS) record.streak = 0;
    return record;
  }

  function touch(key: AttemptKey, record: Attempts): void {
    records.delete(key);
    if (record.wrong.length === 0 && record.pending === 0 && record.streak === 0) return;
    records.set(key, record);
    for (const oldest of records.keys()) {
      if (records.size <= KEYS_MAX) break;
      records.delete(oldest);
    }
  }

  function waitOf(key: AttemptKey): number {
    const record = recordOf(key);
    const freeAt = Math.max(minuteFreeAt(record), delayEndsAt(record));
    return freeAt <= clock() ? 0 : Math.ceil((freeAt - clock()) / 1000);
  }

  /** The time at which the sliding minute allows another attempt. */
  function minuteFreeAt({ wrong, pending }: Attempts): number {
    if (wrong.length + pending < limit) return 0;
    const oldest = wrong[Math.max(0, wrong.length + pending - limit)];
    return oldest === undefined ? clock() + 1000 : oldest + WINDOW_MS;
  }

  /** When the account has waited long enough. Past the limit its attempts come one at a time. */
  function delayEndsAt({ streak, pending, lastWrong }: Attempts): number {
    if (streak + pending < limit) return 0;
    if (pending > 0) return clock() + 1000;
    return lastWrong + backoffMs(streak - limit + 1, DELAY_FIRST_MS, DELAY_MAX_MS);
  }

  function retryAfter(keys: readonly AttemptKey[]): number {
    return limit === 0 ? 0 : Math.max(0, ...keys.map(waitOf));
  }

  function countFailure(record: Attempts): void {
    record.wrong.push(clock());
    record.streak += 1;
    record.lastWrong = clock();
  }

  return {
    retryAfter,
    begin(keys) {
      if (limit === 0) return { end: () => undefined };
      const wait = retryAfter(keys);
      if (wait > 0) return wait;
      for (const key of keys) {
        const record = recordOf(key);
        record.pending += 1;
        touch(key, record);
      }
      return {
        end(outcome) {
          for (const key of keys) {
            const record = recordOf(key);
            record.pending = Math.max(0, record.pending - 1);
            if (outcome === "wrong") countFailure(record);
            touch(key, record);
          }
        },
      };
    },
  };
}
