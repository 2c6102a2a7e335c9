// A user's limits between the wire and the book.
import {
  amount,
  type Book,
  type LimitWindows,
  type Limits,
  type LimitsView,
  type NetDeposits,
  type UserId,
} from "@quorumbook/betting-core";
import { timeToWire } from "../../contract/times.ts";
import { wireTime } from "../../contract/wire-time.ts";
import type { LimitsAnswer, LimitsRequest } from "./schemas.ts";

export function limitsAnswer(limits: LimitsView): LimitsAnswer {
  const { pending, waitsForReturn, prompt, netDeposits } = limits;
  return {
    ...limitsToWire(limits),
    ...(waitsForReturn && { waitsForReturn }),
    ...(pending && {
      pending: {
        ...limitsToWire(pending),
        at: timeToWire(pending.at),
        ...(pending.needsConfirmation && { needsConfirmation: true }),
      },
    }),
    ...(prompt && { prompt }),
    ...netDepositsAnswer(netDeposits),
  };
}

/** A customer without terms gets no field `terms`. */
export function ownLimitsAnswer(book: Book, userId: UserId, limits: LimitsView): LimitsAnswer {
  const terms = book.terms(userId);
  return { ...limitsAnswer(limits), ...(Object.keys(terms).length > 0 && { terms }) };
}

export function netDepositsAnswer(net: NetDeposits | undefined): Pick<LimitsAnswer, "netDeposits"> {
  return net === undefined ? {} : { netDeposits: { amount: net.amount, since: timeToWire(net.since) } };
}

/** The audit log shows limits in this form too. */
export function limitsToWire({ deposit, stake, loss, excludedUntil }: Limits): LimitsRequest {
  return {
    deposit: { ...deposit },
    stake: { ...stake },
    loss: { ...loss },
    ...(excludedUntil === undefined ? {} : { excludedUntil: timeToWire(excludedUntil) }),
  };
}

/** @throws ProblemError `invalid_request` if `excludedUntil` is not a time */
export function limitsFromWire(request: LimitsRequest): Limits {
  const limits = {
    deposit: windows(request.deposit),
    stake: windows(request.stake),
    loss: windows(request.loss),
  };
  if (request.excludedUntil === undefined) return limits;
  return { ...limits, excludedUntil: wireTime(request.excludedUntil, "/excludedUntil") };
}

function windows({ day, week, month }: LimitsRequest["deposit"]): LimitWindows {
  return {
    ...(day === undefined ? {} : { day: amount(day) }),
    ...(week === undefined ? {} : { week: amount(week) }),
    ...(month === undefined ? {} : { month: amount(month) }),
  };
}

export function remainingOf(book: Book, user: UserId, now: number): Pick<LimitsAnswer, "remaining"> {
  const tightest = book.tightestBetLimit(user, now);
  if (tightest === undefined || tightest.limit === "deposit") return {};
  const { remaining: amount, limit, window } = tightest;
  const at = book.moreRoomAt(user, now);
  return { remaining: { amount, limit, window, ...(at !== undefined && { growsAt: timeToWire(at) }) } };
}
