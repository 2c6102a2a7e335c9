// Calculates what a change would mean for the house. Odds and caps come from the book's own formulas,
// applied to a copy of the market.
import {
  type Pricing,
  PaperMarket,
  minorUnits,
  odds as toOdds,
  ODDS_SCALE,
  payoutOf,
} from "@quorumbook/betting-core";
import { oddsToUnits } from "../text/odds.ts";

export interface Position {
  readonly key: string;
  readonly staked: number;
  /** Sum of the payouts if it wins. */
  readonly liability: number;
  /** The house's result if it wins. */
  readonly result: number;
}

/** A change to try out. */
export type Change =
  /** A new bet, at the odds that this stake would get. */
  | { readonly type: "bet"; readonly key: string; readonly stake: number }
  /** A bet with this stake and these odds is voided. */
  | { readonly type: "voidBet"; readonly key: string; readonly stake: number; readonly odds: number }
  | { readonly type: "margin"; readonly margin: number }
  /** Basis points. */
  | { readonly type: "commission"; readonly commissionBp: number }
  | { readonly type: "voidGame" };

export interface Outlook {
  readonly outcomes: readonly (Position & {
    /** Decimal; null if it would not be offered. */
    readonly odds: number | null;
    readonly cap: number;
  })[];
  readonly margin: number;
  /** The most that the house would lose then; 0 if it cannot. */
  readonly worstCase: number;
  /** Of the bet that is placed or voided. */
  readonly payout?: number;
}

/** @returns null if the book would refuse the bet, or cannot hold the bet that is to be voided */
export function outlookOf(pricing: Pricing, positions: readonly Position[], change: Change): Outlook | null {
  switch (change.type) {
    case "bet": {
      const at = positions.findIndex(({ key }) => key === change.key);
      const payout = PaperMarket.holding(pricing, positions).bet(at, change.stake);
      if (payout === 0) return null;
      return { ...computeOutlook(pricing, moved(positions, change.key, change.stake, payout)), payout };
    }
    case "voidBet": {
      const payout: number = payoutOf(minorUnits(change.stake), toOdds(oddsToUnits(change.odds)));
      const backed = positions.find(({ key }) => key === change.key);
      if (!backed || backed.staked < change.stake || backed.liability < payout) return null;
      return { ...computeOutlook(pricing, moved(positions, change.key, -change.stake, -payout)), payout };
    }
    case "margin":
      return computeOutlook({ ...pricing, margin: minorUnits(change.margin) }, positions);
    case "commission":
      return computeOutlook({ ...pricing, commissionBp: change.commissionBp }, positions);
    case "voidGame":
      // All stakes go back: nothing is won, nothing lost, and nothing is offered any more.
      return {
        outcomes: positions.map(({ key }) => ({
          key,
          staked: 0,
          liability: 0,
          result: 0,
          odds: null,
          cap: 0,
        })),
        margin: pricing.margin,
        worstCase: 0,
      };
    default:
      return change satisfies never;
  }
}

function computeOutlook(pricing: Pricing, positions: readonly Position[]): Outlook {
  const market = PaperMarket.holding(pricing, positions);
  const outcomes = positions.map((position, at) => {
    const units = market.odds[at] ?? 0;
    return {
      ...position,
      odds: units === 0 ? null : units / ODDS_SCALE,
      cap: Math.max(0, market.caps[at] ?? 0),
    };
  });
  const worst = Math.min(0, ...outcomes.map(({ result }) => result));
  return { outcomes, margin: pricing.margin, worstCase: worst === 0 ? 0 : -worst };
}

/** The stake is the house's whatever happens; the payout goes out only if its outcome wins. */
function moved(positions: readonly Position[], key: string, stake: number, payout: number): Position[] {
  return positions.map((position) => {
    const isBacked = position.key === key;
    return {
      key: position.key,
      staked: position.staked + (isBacked ? stake : 0),
      liability: position.liability + (isBacked ? payout : 0),
      result: position.result + stake - (isBacked ? payout : 0),
    };
  });
}
