// Places a multiple. Its tests run in the order that the description of its route gives.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { accountOf } from "../../kernel/accounts/open-account.ts";
import { spendableOf, tooLittleToStake } from "../../kernel/accounts/spendable.ts";
import { fieldsOf, gameId, listOf, money, number, optional } from "../../kernel/base/bytes/layout.ts";
import { acceptPolicy } from "../../kernel/base/codes.ts";
import type { SlipLeg } from "../../kernel/base/refusal-details.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { type MinorUnits, trusted } from "../../kernel/base/units.ts";
import type { AcceptPolicy, Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { LEG } from "../history/multiple-leaf.ts";
import { tooManyWaiting } from "../in-play/waiting-requests.ts";
import { betLimitReached, tightestBetLimit } from "../limits/limits.ts";
import { acceptMultiple } from "./accept-multiple.ts";
import { Risk } from "./cap.ts";
import { bookedAt, type MultipleBooked } from "./cash-out-multiple.ts";
import { Offer } from "./offer.ts";
import { type BuilderPrice, foldsOf, linesOfSlip, slipFault } from "./slip.ts";
import { holdMultiple } from "./waiting-multiples.ts";

/** Places an accumulator, a system, an each-way bet or a builder. */
export interface PlaceMultiple extends Envelope {
  readonly type: "placeMultiple";
  /** Each line has this stake. */
  readonly stake: MinorUnits;
  /** A fold is the number of legs in a line. The folds ascend, and the default is one line of all legs. */
  readonly folds?: readonly number[];
  /** The policy applies to the odds of every leg. */
  readonly accept: AcceptPolicy;
  readonly legs: readonly SlipLeg[];
  /**
   * `book.multiples.priceBuilders` makes these. The book takes them as current odds, so they must never come from a
   * customer.
   */
  readonly builders?: readonly BuilderPrice[];
  /** The id of the program's key that sent it. A repeat may have another, or none. */
  readonly keyId?: number;
}

export const placeMultiple: Declaration<PlaceMultiple, MultipleBooked, false> = {
  type: "placeMultiple",
  since: 3,
  actor: "customer",
  countsAs: "bet",
  body: fieldsOf({
    stake: money,
    folds: optional(listOf(number)),
    accept: acceptPolicy,
    legs: listOf(LEG),
    builders: optional(
      listOf(
        fieldsOf({ leg: number, odds: number, versions: listOf(fieldsOf({ gameId, priceVersion: number })) }),
      ),
    ),
    keyId: optional(number),
  }),
  request: ({ builders: _prices, keyId: _sender, ...asked }) => asked,
  keyLifetime: (_command, version) => (version < SINCE.lastingKeys ? "day" : "permanent"),
  keyRow: ({ multiples }, id) => multiples.held(id)!.firstRow,
  // A multiple writes a leaf of its own kind, which a receipt can show.
  isLeaf: false,
  audited: false,
  houseCause: null,
  // A multiple that nobody has accepted must not freeze the twenty matches of its legs.
  subjects: "actor",

  decide(state, command) {
    const { actor, stake } = command;
    const fault = slipFault(command);
    if (fault !== undefined) return fault;
    const existing = state.accounts.find(actor);
    const offer = new Offer(state, command, state.at);
    const refusal = offer.refusal(existing) ?? offer.invalidOdds(command) ?? offer.changedOdds(command);
    if (refusal !== undefined) return refusal;
    if (state.seasons.isLevelling) return { code: "season_changing" };
    const { delayMs } = offer;
    const risk = new Risk(state, { folds: foldsOf(command), parts: offer.parts });
    const cost = stake * risk.lines;
    if (risk.potentialPayout(stake) <= cost || cost < (state.rules?.stakeMin ?? 0))
      return tooSmall(state, command);
    const cap = risk.cap(existing, delayMs > 0, state.at, stake);
    if (stake > cap) return { code: "stake_above_cap", cap: trusted(cap) };
    const reached = betLimitReached(state, existing, cost, state.at);
    if (reached !== undefined) return reached;
    if (spendableOf(state, existing) < cost) return tooLittleToStake(state, existing);
    const crowded = delayMs > 0 ? tooManyWaiting(state, existing) : undefined;
    if (crowded !== undefined) return crowded;
    const claim = risk.claim(accountOf(state, actor), stake);
    if (delayMs === 0) return acceptMultiple(state, claim, command);
    holdMultiple(state, command, claim, offer);
    if (existing === 0)
      state.events.push(state.balanceChanged(claim.account, "welcome"), state.bookChanged());
    return "waiting";
  },

  answer: (state, { actor }, { reference }) => bookedAt(state, actor, reference, ({ firstRow }) => firstRow),

  refusal(state, command, code, leg) {
    // A fingerprint has only 32 bits, so another slip can pass as a repeat.
    if (slipFault(command) !== undefined || leg >= command.legs.length)
      return { code: "idempotency_conflict" };
    if (code === "season_changing") return { code };
    const { at } = state;
    const account = state.accounts.find(command.actor);
    const offer = new Offer(state, command, at);
    if (code === "stake_too_small") return tooSmall(state, command);
    if (code === "limit_reached") {
      return (
        betLimitReached(state, account, command.stake * linesOfSlip(command), at) ??
        tightestBetLimit(state, account, at) ?? { code, limit: "stake", window: "day", remaining: trusted(0) }
      );
    }
    if (code !== "stake_above_cap") return offer.again(code, leg);
    const hasOdds = offer.refusal(account) === undefined && offer.legs.every(({ odds }) => odds !== null);
    const risk = hasOdds ? new Risk(state, { folds: foldsOf(command), parts: offer.parts }) : undefined;
    return { code, cap: trusted(risk?.cap(account, offer.delayMs > 0, at) ?? 0) };
  },
};

function tooSmall({ rules }: BookState, command: PlaceMultiple): Rejection {
  const { stakeMin = 0 } = rules ?? {};
  const isBelow = command.stake * linesOfSlip(command) < stakeMin;
  return {
    code: "stake_too_small",
    stake: command.stake,
    ...(isBelow && { stakeMin: trusted<MinorUnits>(stakeMin) }),
  };
}
