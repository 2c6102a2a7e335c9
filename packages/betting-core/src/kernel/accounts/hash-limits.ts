// The hash of an account's limits.

import type { Hasher } from "../base/hash/hasher.ts";
import { TAG } from "../base/tags.ts";
import type { Limits, LimitWindows } from "../base/values.ts";
import type { LimitsRecord } from "./accounts-table.ts";

export function hashLimits(hasher: Hasher, row: number, record: LimitsRecord): Hasher {
  hasher.start(TAG.accountLimits).word(row);
  addLimits(hasher, record.current);
  if (record.pending !== undefined) {
    hasher.integer(record.pending.at);
    addLimits(hasher, record.pending.limits);
    if (record.pending.needsConfirmation) hasher.word(1);
  }
  return hasher.finish();
}

function addLimits(hasher: Hasher, limits: Limits): void {
  addWindows(hasher, limits.deposit);
  addWindows(hasher, limits.stake);
  addWindows(hasher, limits.loss);
  hasher.integer(limits.excludedUntil ?? -1);
}

function addWindows(hasher: Hasher, windows: LimitWindows): void {
  hasher
    .integer(windows.day ?? -1)
    .integer(windows.week ?? -1)
    .integer(windows.month ?? -1);
}
