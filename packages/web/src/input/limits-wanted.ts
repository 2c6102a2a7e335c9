// Builds the request for the form of limits. A request replaces all limits, so untouched fields get their latest
// values, which another tab may have changed.
import type { Limits, LimitsWanted } from "@quorumbook/client";

export const LIMIT_KINDS = ["deposit", "stake", "loss"] as const;
export const LIMIT_WINDOWS = ["day", "week", "month"] as const;

type LimitAmounts = Pick<Limits, (typeof LIMIT_KINDS)[number]>;

/** The limits that were last requested. They apply now, or after 24 hours. */
export function requestedLimits(limits: Limits): LimitAmounts {
  return limits.pending ?? limits;
}

/**
 * @param filled what the fields hold now; a break only if one was picked
 * @param shown  the limits that they were filled with
 * @param latest the limits as they are just before the request
 */
export function limitsWanted(filled: LimitsWanted, shown: Limits, latest: Limits): LimitsWanted {
  const [before, now] = [requestedLimits(shown), requestedLimits(latest)];
  // Include a running break, or the request would ask to end it.
  const excludedUntil = filled.excludedUntil ?? latest.excludedUntil;
  const windowsOf = (kind: keyof LimitAmounts): LimitAmounts[typeof kind] =>
    Object.fromEntries(
      LIMIT_WINDOWS.flatMap((window) => {
        const isTouched = filled[kind][window] !== before[kind][window];
        const limit = (isTouched ? filled : now)[kind][window];
        return limit === undefined ? [] : [[window, limit]];
      }),
    );
  return {
    deposit: windowsOf("deposit"),
    stake: windowsOf("stake"),
    loss: windowsOf("loss"),
    ...(excludedUntil !== undefined && { excludedUntil }),
  };
}
