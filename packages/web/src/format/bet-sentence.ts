import type { BetListing, Game } from "@quorumbook/client";
import { caller } from "../strings/caller.ts";
import { formatMoney } from "./money.ts";

type SentenceGame = Pick<Game, "outcomes" | "winner" | "push" | "strategy">;

/** What became of a bet, as support reads it out to the customer. */
export function betSentence(bet: BetListing, game: SentenceGame): string {
  const { deduction = 0, replaces, status } = bet;
  const isDeducted = deduction > 0 && (status === "open" || status === "won");
  return [
    replaces !== undefined && caller.replaces(replaces),
    fate(bet, game),
    isDeducted && caller.deduction(deduction),
  ]
    .filter(Boolean)
    .join(" ");
}

function fate(bet: BetListing, game: SentenceGame): string {
  const paid = formatMoney(bet.payout ?? 0);
  switch (bet.status) {
    case "open": {
      const state = bet.gameStatus === "closed" ? caller.awaitsResult : caller.open;
      return `${state} ${game.strategy === "tote" ? caller.poolPays(bet.label) : caller.pays(bet.label, formatMoney(payoutIfWon(bet)))}`;
    }
    case "won":
      if (bet.grade === "halfWon") return caller.halfWon(bet.label, paid);
      return bet.grade?.includes("/")
        ? caller.deadHeat(bet.label, bet.grade, paid)
        : caller.won(bet.label, paid);
    case "lost":
      if (bet.grade === "halfLost") return caller.halfLost(bet.label, paid);
      return caller.lost(bet.label, game.outcomes.find(({ key }) => key === game.winner)?.label);
    case "cashedOut":
      return caller.cashedOut(paid);
    case "void":
      if (bet.replacedBy !== undefined) return caller.replaced(bet.replacedBy);
      return `${whyVoid(bet, game)} ${caller.refunded(formatMoney(bet.stake))}`;
    default:
      return bet.status satisfies never;
  }
}

function payoutIfWon({ stake, potentialPayout, deduction = 0 }: BetListing): number {
  return stake + Number((BigInt(potentialPayout - stake) * BigInt(100 - deduction)) / 100n);
}

function whyVoid(bet: BetListing, game: SentenceGame): string {
  if (game.outcomes.some(({ key, withdrawn }) => key === bet.outcome && withdrawn))
    return caller.withdrawn(bet.label);
  if (bet.gameStatus === "voided") return caller.marketVoid;
  return game.push ? caller.push : caller.betVoid;
}
