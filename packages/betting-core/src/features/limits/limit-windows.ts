// The spans of time that limits are counted over. Each ends now and slides along with log time.

import type { LimitWindow } from "../../kernel/base/rejections.ts";

export const DAY_MS = 86_400_000;
/** Shortest first. A refusal names the first window whose limit is reached. */
export const LIMIT_WINDOWS: readonly LimitWindow[] = ["day", "week", "month"];
export const WINDOW_MS: Readonly<Record<LimitWindow, number>> = {
  day: DAY_MS,
  week: 7 * DAY_MS,
  month: 30 * DAY_MS,
};
