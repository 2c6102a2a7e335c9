// The bets that every visit reads. Whole pages from an early archive would cost more than all the rest of the visit.
import type { Book, BetsQuery, UserId } from "@quorumbook/betting-core";
import { recentCounts } from "@quorumbook/betting-core/internal";
import { pageAnswer } from "../../http/paging.ts";
import { betDetailAnswer } from "../bets/bet-answer.ts";
import { multipleAnswer } from "../multiples/answers.ts";

type Query = Pick<BetsQuery, "limit" | "status">;

export function newestBets(book: Book, userId: UserId) {
  const pagesOf = (ofSingles: Query, ofMultiples: Query = ofSingles) => ({
    bets: pageAnswer(book.bets({ userId, ...ofSingles }), (bet) => betDetailAnswer(bet, book)),
    multiples: pageAnswer(book.multiples.list({ userId, ...ofMultiples }), multipleAnswer),
  });
  const recent = recentCounts(book, userId);
  if (recent === undefined) return pagesOf({});
  // One old bet tells a returning customer from a newcomer.
  const newest = pagesOf({ limit: Math.max(1, recent.singles) }, { limit: Math.max(1, recent.multiples) });
  return { ...newest, open: pagesOf({ status: "open" }) };
}
