// What answers, events and queries say about requests that wait in play.

import type { Rejection } from "../../kernel/base/rejections.ts";
import type {
  BetId,
  GameId,
  MinorUnits,
  Odds,
  OutcomeKey,
  UnixMillis,
  UserId,
} from "../../kernel/base/units.ts";

/** A bet in play that is not decided yet. */
export interface WaitingBetView {
  readonly decideAt: UnixMillis;
  readonly gameId: GameId;
  readonly outcome: OutcomeKey;
  readonly stake: MinorUnits;
  /** The odds that the bettor sent. */
  readonly odds: Odds;
}

/** A sale in play that is not decided yet, with the stake and odds of its bet. */
export interface WaitingSaleView extends WaitingBetView {
  readonly betId: BetId;
  /** The price that the seller sent. */
  readonly price: MinorUnits;
}

/** A bet in play waits for its decision: `betPlaced` or `betRefused`. */
export interface BetWaiting {
  readonly type: "betWaiting";
  readonly userId: UserId;
  readonly key?: string;
  readonly waiting: WaitingBetView;
  /** This is set if the sale of this bet waits. `betSettled` or `betRefused` then follows. */
  readonly betId?: BetId;
}

/** A bet that waited was refused. */
export interface BetRefused {
  readonly type: "betRefused";
  readonly userId: UserId;
  readonly key?: string;
  readonly gameId: GameId;
  readonly rejection: Rejection;
  /** This is set if the sale of this bet has waited. */
  readonly betId?: BetId;
}

/** A bet in play that a later tick decides. From then on a repeat gets that decision. */
export interface WaitingOutcome {
  readonly status: "waiting";
  readonly type: "placeBet";
  readonly waiting: WaitingBetView;
}

/** A sale in play that a later tick decides, in the same way. */
export interface WaitingSaleOutcome {
  readonly status: "waiting";
  readonly type: "requestCashOut";
  readonly waiting: WaitingSaleView;
}
