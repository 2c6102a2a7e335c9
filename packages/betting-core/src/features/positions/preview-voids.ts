// What voiding a span of time would do, and the positions that it would reach, as people read them.

import type { Rejection } from "../../kernel/base/rejections.ts";
import {
  type BetId,
  type GameId,
  type MinorUnits,
  type Odds,
  outcomeKey,
  type OutcomeKey,
  trusted,
  type UnixMillis,
  type UserId,
} from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { betViewAsPlaced } from "../../kernel/bets/bet-view.ts";
import type { FundClaim } from "../multiples/multiple-record.ts";
import { recordOf } from "../multiples/multiple-row.ts";
import type { Position } from "./positions.ts";
import { planFor, type VoidBetsQuery, type VoidedCounts, voidedCounts } from "./void-bets.ts";
import { countsOf } from "./void-positions.ts";
import { excessOfPlan, hashOfPlan } from "./weigh-voids.ts";

/** Something that a customer has at stake on a game, or has sold. */
export interface PositionView {
  readonly kind: "single" | "leg" | "waiting" | "sale";
  /** The time of the acceptance, of the sale, or of a waiting request's arrival. */
  readonly at: UnixMillis;
  readonly userId: UserId;
  readonly gameId: GameId;
  readonly outcome: OutcomeKey;
  /** A multiple shows its whole cost here, and the odds of its leg. */
  readonly stake: MinorUnits;
  readonly odds: Odds;
  readonly betId?: BetId;
  readonly multipleId?: number;
  /** A sale was made at this price, or asks for it. */
  readonly price?: MinorUnits;
}

/** What `voidBets` or `voidFixtureBets` would do now. */
export interface VoidBetsPreview extends Omit<VoidedCounts, "voided"> {
  /** The singles that would be voided, by game, oldest first. */
  readonly betIds: readonly BetId[];
  /** By how much the games and the fund could then lose more than they may. Above 0 the command needs `force`. */
  readonly excess: MinorUnits;
  /** From version 4 on: up to 1000 of the positions, oldest first. */
  readonly positions?: readonly PositionView[];
  /** From version 4 on: this hash stays the same while the command would do the same to singles, legs and sales. */
  readonly previewHash?: string;
}

export function previewVoidBets(state: BookState, query: VoidBetsQuery): VoidBetsPreview | Rejection {
  const plan = planFor(state, query);
  if ("code" in plan) return plan;
  const bets = plan.games.flatMap((voids) => voids.bets);
  return {
    betIds: bets as BetId[],
    ...voidedCounts(state, bets, countsOf(plan)),
    ...(plan.nextFrom !== undefined && { nextFrom: trusted<UnixMillis>(plan.nextFrom) }),
    excess: trusted(excessOfPlan(state, plan)),
    ...(state.version >= SINCE.positions && {
      positions: plan.listed.map((each) => positionView(state, each)).sort((one, other) => one.at - other.at),
      previewHash: hashOfPlan(state, plan),
    }),
  };
}

type Staked = Pick<PositionView, "userId" | "outcome" | "stake" | "odds" | "betId" | "multipleId" | "price">;

function positionView(state: BookState, position: Position): PositionView {
  const kind = position.kind === "multipleSale" ? "sale" : position.kind;
  return { kind, at: trusted(position.at), gameId: trusted(position.game), ...stakedOf(state, position) };
}

function stakedOf(state: BookState, position: Position): Staked {
  switch (position.kind) {
    case "single":
      return ofBet(state, position.bet);
    case "sale":
      return { ...ofBet(state, position.bet), price: trusted(position.price) };
    case "leg":
    case "multipleSale": {
      const multiple = recordOf(position.row);
      return {
        ...ofLeg(state, multiple, position.game),
        multipleId: position.multiple,
        ...(position.kind === "multipleSale" && { price: trusted<MinorUnits>(position.price) }),
      };
    }
    case "waiting": {
      const { record } = position;
      if (record.type === "placeMultiple") return ofLeg(state, record.claim, position.game);
      if (record.type === "requestCashOut") return { ...ofBet(state, record.betId), price: record.price };
      const { account, stake, odds } = record;
      return { userId: state.accounts.nameOf(account), outcome: outcomeKey(record.position), stake, odds };
    }
    default:
      return position satisfies never;
  }
}

function ofBet(state: BookState, bet: number): Staked {
  const { id, userId, outcome, stake, odds } = betViewAsPlaced(state, bet);
  return { userId, outcome, stake, odds, betId: id };
}

function ofLeg({ accounts }: BookState, { account, cost, parts }: FundClaim, id: number): Staked {
  const { odds, picks } = parts.flat().find((leg) => leg.picks.some(({ game }) => game === id))!;
  const outcome = outcomeKey(picks.find(({ game }) => game === id)!.position);
  return { userId: accounts.nameOf(account), outcome, stake: trusted(cost), odds: trusted(odds) };
}
