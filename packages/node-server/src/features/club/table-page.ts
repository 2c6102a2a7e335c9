// One page of the leaderboard, with the caller's own row.
import type { Book, UserId } from "@quorumbook/betting-core";
import { invalidField } from "../../contract/invalid-field.ts";
import { ProblemError } from "../../contract/problem-codes.ts";
import { spanOf } from "../profit-by-day/days.ts";

interface TableQuery {
  readonly from?: string;
  readonly to?: string;
  readonly competition?: string;
  readonly cursor?: string;
  readonly limit?: number;
}

export function tablePage(book: Book, caller: UserId, query: TableQuery) {
  if (book.rules().table !== true)
    throw new ProblemError({ code: "not_found", detail: "This book has no table." });
  const { rows, own } = rankingOf(book, caller, query);
  const first = Number(query.cursor ?? 0);
  const end = first + (query.limit ?? 50);
  return {
    items: rows.slice(first, end),
    nextCursor: end < rows.length ? String(end) : null,
    own: own ?? { rank: null, userId: caller, result: 0, staked: 0, bets: 0 },
  };
}

function rankingOf({ results }: Book, caller: UserId, query: TableQuery) {
  if (query.competition === undefined) {
    const { from, to } = spanOf(query);
    return { rows: results.table(from, to), own: results.standing(caller, from, to) };
  }
  if ((query.from ?? query.to) !== undefined)
    throw invalidField("/competition", "cannot go with from or to, because its results are not kept by day");
  const ranking = results.ofCompetition(query.competition);
  return { rows: ranking.rows, own: ranking.find(caller) };
}
