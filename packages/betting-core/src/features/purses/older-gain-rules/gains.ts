// The gains that nobody has approved, as staff and the node's guard see them.

import { present } from "../../../kernel/base/present.ts";
import {
  type BetId,
  type GameId,
  type MinorUnits,
  type Odds,
  trusted,
  type UnixMillis,
  type UserId,
} from "../../../kernel/base/units.ts";
import type { BookState } from "../../../all-features/book-state.ts";
import type { GainsWatch } from "../../pricers/pricers-table.ts";
import { type Cause, type Gain, sumOfGains } from "../pending-table.ts";
import { defaultLimitOf, rulesOf } from "../../../kernel/house/rules.ts";
import { APPROVED_CUSTOMERS_MAX } from "./approve-gains.ts";

/** What a cash-out or a win has paid above its stake. It names either a single or a multiple. */
export interface GainView {
  readonly betId?: BetId;
  readonly multipleId?: number;
  /** One of the two is 0. Above 1, the item also stands for earlier gains of the customer, and has the sums of all. */
  readonly cashOuts: number;
  readonly wins: number;
  readonly at: UnixMillis;
  readonly stake: MinorUnits;
  readonly gain: MinorUnits;
  /** The customer can neither stake nor withdraw it. */
  readonly waits: boolean;
  /** Who has touched the prices. It is absent if anybody may have. */
  readonly pricedBy?: readonly UserId[];
  /** It is unusual because the bet took `odds` on an outcome that also stood at `usual`. */
  readonly movedOdds?: { readonly gameId: GameId; readonly odds: Odds; readonly usual: Odds };
  /** It is unusual because the person had already made this profit within seven days. */
  readonly streak?: MinorUnits;
}

/** The gains of one customer that nobody has approved yet. */
export interface CustomerGains {
  readonly userId: UserId;
  /** The log index of the newest gain. */
  readonly upTo: number;
  readonly waiting: MinorUnits;
  readonly gains: readonly GainView[];
}

/** The gains that one person could have caused, and that nobody has approved. */
export interface UnapprovedGains {
  /** The gains that do not wait add up to `allowed`. One that would take this sum above `limit` waits. */
  readonly limit: MinorUnits;
  readonly allowed: MinorUnits;
  /** Up to 200 customers, and first those whose gains wait. */
  readonly customers: readonly CustomerGains[];
}

/** The gains that the rules `pendingMoney` and `reviewGains` count. */
export interface Gains {
  /** What `watchGains` has last said. */
  watch(): GainsWatch;
  /** The gains that still need an approval, by customer. */
  unapproved(): UnapprovedGains;
  /** Whether this person may have made the prices behind a gain that `approveGains` would cover. */
  mayHaveCaused(person: UserId, userIds: readonly UserId[], upTo: number): boolean;
  /** Whether `approveGains` would cover an unusual gain. */
  hasUnusual(userIds: readonly UserId[], upTo: number): boolean;
  /** How many customers have a gain that waits. */
  customersWaiting(): number;
}

export function gainsOf(state: BookState): Gains {
  const ofUser = (user: UserId): readonly Gain[] => {
    const account = state.accounts.find(user);
    return account === 0 ? [] : (state.pending.get(account)?.gains ?? []);
  };
  return {
    watch: () => state.watch.now,
    unapproved: () => unapprovedOf(state),
    mayHaveCaused: (person, userIds, upTo) =>
      userIds.flatMap(ofUser).some(({ index, by }) => index <= upTo && (by?.includes(person) ?? true)),
    hasUnusual: (userIds, upTo) =>
      userIds.flatMap(ofUser).some(({ index, cause }) => index <= upTo && cause !== null),
    customersWaiting: () => state.pending.waiting.size,
  };
}

function unapprovedOf(state: BookState): UnapprovedGains {
  const { pending, accounts } = state;
  const listed = new Set<number>();
  for (const kind of [pending.waiting.keys(), pending.withAllowedGains]) {
    for (const account of kind) {
      if (listed.size === APPROVED_CUSTOMERS_MAX) break;
      listed.add(account);
    }
  }
  const customers = [...listed].map((account): CustomerGains => {
    const { gains } = pending.get(account)!;
    return {
      userId: accounts.nameOf(account),
      upTo: gains.at(-1)!.index,
      waiting: trusted(sumOfGains(gains, true)),
      gains: gains.map(gainView),
    };
  });
  return {
    limit: defaultLimitOf(rulesOf(state)),
    allowed: trusted(pending.allowed),
    customers: customers.sort((one, other) => other.waiting - one.waiting || one.upTo - other.upTo),
  };
}

function gainView({ of, cashOuts, wins, at, stake, amount, waits, by, cause }: Gain): GainView {
  return {
    ...("bet" in of ? { betId: trusted<BetId>(of.bet) } : { multipleId: of.multiple }),
    cashOuts,
    wins,
    at: trusted(at),
    stake: trusted(stake),
    gain: trusted(amount),
    waits,
    ...present("pricedBy", by ?? undefined),
    ...(cause && causeView(cause)),
  };
}

function causeView(cause: Cause): Pick<GainView, "movedOdds" | "streak"> {
  if ("profit" in cause) return { streak: trusted<MinorUnits>(cause.profit) };
  return {
    movedOdds: { gameId: trusted(cause.game), odds: trusted(cause.odds), usual: trusted(cause.usual) },
  };
}
