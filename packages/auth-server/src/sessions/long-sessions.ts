// A club's members stay signed in for the season. That is safe only while their accounts hold no money.
import { setTimeout as pause } from "node:timers/promises";
import type { Role } from "../contract/user.ts";
import type { BookReader } from "../news/book-reader.ts";
import type { Clock } from "../units.ts";

/** A stored session of exactly this length is a long one. */
export const LONG_SESSION_MS = 365 * 86_400_000;
export const LONG_RESET_MS = 86_400_000;
/** The book's answer is reused for so long. */
const RULES_KEPT_MS = 60_000;
/** A sign-in waits at most so long for it. */
const RULES_WAIT_MS = 2_000;

/**
 * Whether an account with this role gets the long limits now.
 *
 * @param isFinal nothing will ask again, as a session's renewal does. So only a fresh answer of the book grants them
 */
export type HasLongLimits = (role: Role, isFinal?: boolean) => Promise<boolean>;

export const NO_LONG_LIMITS: HasLongLimits = async () => false;

/**
 * The book can get a cashier at any time, so the setting alone does not decide. While the book does not answer, no money
 * moves, so its last answer stands, and nobody is signed out by an outage.
 *
 * @param readBook without it, only the nodes' reports count
 * @param hasRealMoney what the nodes have reported
 */
export function longLimitsWithoutMoney(
  readBook: BookReader | undefined,
  clock: Clock,
  hasRealMoney: () => boolean,
): HasLongLimits {
  let hadMoney = false;
  let askedAt = Number.NEGATIVE_INFINITY;
  let asking: Promise<boolean> | undefined;
  /** @returns whether the book has answered */
  const ask = async (): Promise<boolean> => {
    const rules = await readBook?.<{ payments?: string; hadCashier?: boolean }>(
      "/api/rules",
      "support",
    ).catch(() => undefined);
    hadMoney ||= rules?.payments === "cashier" || rules?.hadCashier === true;
    return rules !== undefined || readBook === undefined;
  };
  return async (role, isFinal = false) => {
    if (role !== "bettor" || hadMoney || hasRealMoney()) return false;
    if (isFinal || Math.abs(clock() - askedAt) >= RULES_KEPT_MS) {
      askedAt = clock();
      asking = Promise.race([ask(), pause(RULES_WAIT_MS, false, { ref: false })]);
    }
    const hasAnswered = (await asking) === true;
    return !hadMoney && (hasAnswered || !isFinal);
  };
}
