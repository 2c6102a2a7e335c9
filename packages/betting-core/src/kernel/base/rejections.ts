// Why the book refuses: facts, not exceptions. The command is in the log, so every replica refuses alike.
// A bet that fails several tests is refused by the first one in the order of `BET_REJECTION_ORDER`.

import type { BetStatus, GameStatus, ResultKeys } from "../views.ts";
import type { Facts, FixtureState, PaymentState, Phase, SlipLeg } from "./refusal-details.ts";
import type { BetId, GameId, MinorUnits, Odds, UnixMillis } from "./units.ts";

/** What a bettor may limit. */
export type LimitKind = "deposit" | "stake" | "loss";
/** Over which time a limit counts. */
export type LimitWindow = "day" | "week" | "month";

/** Why a command was refused, by precedence. This is an open list: a release may add to it. */
export type Rejection = Reason & {
  /** If a multiple is refused, this is its first leg that fails, counted from 0. */
  readonly leg?: number;
};

type Reason =
  /** The key was used before by this actor with another body or for another command. */
  | { readonly code: "idempotency_conflict" }
  /** The actor has given up the request of this key before it arrived. */
  | { readonly code: "given_up" }
  | { readonly code: "game_not_found"; readonly gameId: GameId }
  | { readonly code: "unknown_outcome"; readonly outcome: string }
  /**
   * Not open, or past `closesAt` (then `gameStatus` is `closed`). With `awaitsCorrection`, a waiting correction would change a
   * result that this multiple rests on.
   */
  | { readonly code: "betting_closed"; readonly gameStatus: GameStatus; readonly awaitsCorrection?: true }
  /** With `waitsForReturn`, the break's time is over, and the customer has not confirmed their return. */
  | { readonly code: "excluded"; readonly excludedUntil: UnixMillis; readonly waitsForReturn?: true }
  /** The rule `verifiedOnly` holds, and the terms of the customer lack `verified`. */
  | { readonly code: "not_verified" }
  /** In a site's book, the account is blocked or erased, or belongs to staff. */
  | { readonly code: "user_blocked" }
  /** A site's user cannot be erased while they have coins, a debt or an open bet. */
  | { readonly code: "account_not_empty" }
  /** Its odds would be below 1 + tick. */
  | { readonly code: "outcome_not_offered"; readonly outcome: string }
  /** Not a multiple of the game's tick (in ten-thousandths), or below 1 + tick. */
  | { readonly code: "invalid_odds"; readonly tick: number }
  | {
      readonly code: "odds_changed";
      readonly currentOdds: Odds | null;
      readonly version: number;
      /** For a multiple, this has all legs with their current odds. */
      readonly legs?: readonly SlipLeg<Odds | null>[];
    }
  /** The leg cannot be part of this multiple. `message` says why, as a sentence. */
  | { readonly code: "not_combinable"; readonly message: string }
  /** The payout would not exceed the stake, or the stake is below `stakeMin`. */
  | { readonly code: "stake_too_small"; readonly stake: MinorUnits; readonly stakeMin?: MinorUnits }
  /** `cap` is the largest stake that would be taken at the current odds. */
  | { readonly code: "stake_above_cap"; readonly cap: MinorUnits }
  /** `remaining` is what the limit still allows. */
  | {
      readonly code: "limit_reached";
      readonly limit: LimitKind;
      readonly window: LimitWindow;
      readonly remaining: MinorUnits;
    }
  /** `withdrawable` comes with a refused withdrawal at version 2. */
  | {
      readonly code: "insufficient_balance";
      readonly balance: MinorUnits;
      readonly withdrawable?: MinorUnits;
      /** The part of the balance that waiting bets hold; absent for 0. */
      readonly held?: MinorUnits;
      /** The gains of cash-outs that wait for approval; absent for 0. */
      readonly unapproved?: MinorUnits;
      /** What a waiting decision or a failed deposit would take back; absent for 0. */
      readonly disputed?: MinorUnits;
    }
  /** The account has 20 bets and sales that wait. */
  | { readonly code: "too_many_waiting" }
  /** The game's status does not allow the action. */
  | { readonly code: "wrong_status"; readonly gameStatus: GameStatus }
  /** The fixture's state, or the `phase` of its live score, does not allow the action. */
  | {
      readonly code: "wrong_status";
      readonly state: FixtureState;
      readonly phase?: Phase;
      readonly gameStatus?: never;
    }
  /** With the result of the game, or the facts of the fixture. */
  | ({ readonly code: "already_settled"; readonly facts?: Facts } & ResultKeys)
  /** `previewHash` is the one that holds now. */
  | { readonly code: "preview_stale"; readonly previewHash: string }
  /** The house's money does not cover the margin. */
  | { readonly code: "house_underfunded"; readonly house: MinorUnits; readonly margin: MinorUnits }
  | { readonly code: "bet_not_found"; readonly betId: BetId }
  /** The outcome cannot win any more. */
  | { readonly code: "outcome_withdrawn"; readonly outcome: string }
  /** The bet does not stand any more. */
  | { readonly code: "bet_closed"; readonly betStatus: BetStatus }
  /** The bet has no price: in a pool, with several places, while bets wait, or if its hedge would be refused. */
  | { readonly code: "no_cash_out" }
  /** The part to cash out is more than `stakeLeft`, or the bet has had ten partial cash-outs and sells only as a whole. */
  | { readonly code: "part_not_offered"; readonly stakeLeft: MinorUnits }
  | { readonly code: "price_changed"; readonly currentPrice: MinorUnits | null }
  /** The game could then lose `excess` more than it may: see risk.ts. */
  | { readonly code: "margin_exceeded"; readonly excess: MinorUnits }
  /** The result of the game comes from its draw. */
  | { readonly code: "drawn_game" }
  /** The seed matches no commitment of the game. */
  | { readonly code: "unknown_seed" }
  /** The time to reveal seeds has passed; the next tick voids the game. */
  | { readonly code: "reveal_too_late"; readonly revealBy: UnixMillis }
  /** The rule `payments` does not let customers move money in this way. The key is not remembered. */
  | { readonly code: "payments_off" }
  /** There is no such payment, or it belongs to somebody else. */
  | { readonly code: "payment_not_found"; readonly paymentId: number }
  /** The payment's state does not allow the action, or it is closed for good. */
  | { readonly code: "payment_closed"; readonly paymentState: PaymentState }
  /** The reference has moved other money, in the payment `paymentId`. */
  | { readonly code: "reference_used"; readonly paymentId: number }
  /** Somebody else has claimed the withdrawal, or the provider has it already. */
  | { readonly code: "payment_claimed" }
  /** The book was restored, and has not been compared with the provider yet. */
  | { readonly code: "payouts_held" }
  /** The balance of the withdrawal's owner is below 0, or under the rule `risk` that of all the owner's accounts. */
  | { readonly code: "customer_in_debt" }
  /** The withdrawal takes out more profit than the rule `reviewProfit` allows without a review. */
  | { readonly code: "review_required" }
  /** The review has ended, or is about more profit than the approval names. */
  | { readonly code: "review_changed" }
  /** A request for a second admin cannot be approved: see decide-approval.ts. */
  | { readonly code: "request_gone" }
  | { readonly code: "request_outdated" }
  | { readonly code: "request_replaced" }
  | { readonly code: "request_done" }
  | { readonly code: "request_refused" }
  /** The customer has 10 payments that wait, or has made 50 requests in 24 hours. */
  | { readonly code: "too_many_payments" }
  /** The book has no rule `allowance`, or `payments` is not `none`. */
  | { readonly code: "no_allowance" }
  | { readonly code: "allowance_not_due"; readonly dueAt: UnixMillis }
  /** The rule `payments` is not `none`, the book has taken a deposit, or a payment waits. */
  | { readonly code: "not_play_money" }
  /** The match has its result, is postponed, or cannot have ended yet. */
  | { readonly code: "result_not_overdue" }
  /** A bet is open or waits, or a result is still being paid. */
  | { readonly code: "bets_open" }
  /** A new season's balances are still being set. */
  | { readonly code: "season_changing" }
  /** The season is not for points, the match's round has not opened, or the match is off. */
  | { readonly code: "picks_not_open" }
  | { readonly code: "pick_too_late" }
  /** The round's joker is on a match that has begun. */
  | { readonly code: "joker_locked" }
  /** A bug kept the book from applying this request. Nothing of it happened, and what it was about is frozen. */
  | { readonly code: "set_aside" }
  /** What the request is about is frozen until an admin releases it. The key is not remembered. */
  | { readonly code: "frozen" }
  /** The book must be raised to version `needs` first. */
  | { readonly code: "book_version"; readonly version: number; readonly needs: number }
  | { readonly code: "fixture_not_found"; readonly fixtureId: number }
  /** `priceVersion` is the one that holds now. */
  | { readonly code: "prices_changed"; readonly priceVersion: number }
  /** The market's prices are from before a goal or a like event, or its fixture's live score has run out. */
  | { readonly code: "prices_out_of_date" }
  /** A person has taken the fixture away from the feeds. */
  | { readonly code: "taken_over" }
  /** The command is about something in the archive. Its key is not remembered: see `Archive`. */
  | { readonly code: "archived" }
  /** A well-formed command that no state of the book could accept; `path` names the field. */
  | { readonly code: "invalid_request"; readonly path: string; readonly message: string };

/** The codes of the refusals. This is an open list: a release may add to it. */
export type RejectionCode = Rejection["code"];
/** The refusal of that code, from the open list of refusals. */
export type RejectionOf<Code extends RejectionCode> = Extract<Rejection, { readonly code: Code }>;

/** In which order the tests of a bet are made; `idempotency_conflict` comes before all. */
export const BET_REJECTION_ORDER = [
  "game_not_found",
  "unknown_outcome",
  "betting_closed",
  "excluded",
  "outcome_not_offered",
  "invalid_odds",
  "odds_changed",
  "stake_too_small",
  "stake_above_cap",
  "limit_reached",
  "insufficient_balance",
] as const satisfies readonly RejectionCode[];
