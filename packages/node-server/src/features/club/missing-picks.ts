// GET /api/admin/missing-picks: how many open matches of a round each member has left. It never reads what they picked.
import type { UserId } from "@quorumbook/betting-core";
import { timeToWire } from "../../contract/times.ts";
import { roundAnswer } from "./answers.ts";
import type { AskedSeason } from "./asked-season.ts";

export function missingPicks({ book, now, rounds, round: asked }: AskedSeason, members: readonly UserId[]) {
  const { points } = book.club;
  const isForPoints = points.gameOf() !== undefined;
  const isOpen = (id: number): boolean => {
    if (!isForPoints) return book.fixture(id)?.main?.status === "open";
    const opened = points.openedIn(id);
    return opened !== undefined && opened.isAhead !== true;
  };
  const open = book.club
    .matches()
    .filter(({ id, state, startsAt }) => state === "scheduled" && startsAt > now && isOpen(id))
    .sort((one, other) => one.startsAt - other.startsAt);
  const roundOf = new Map(rounds.flatMap((round) => round.fixtureIds.map((id) => [id, round] as const)));
  const inRounds = open.filter(({ id }) => roundOf.has(id));
  const first = inRounds.find(({ id }) => roundOf.get(id) === asked) ?? inRounds[0];
  const round = first && roundOf.get(first.id);
  if (!first || !round) return { round: null, matches: 0, nextStartsAt: null, items: [] };
  const ids = inRounds.map(({ id }) => id).filter((id) => roundOf.get(id) === round);
  const missingOf = (userId: UserId): number => {
    const bets = isForPoints ? undefined : book.club.openMatchesOf(userId);
    return ids.filter((id) => (bets ? !bets.has(id) : points.lacksPick(userId, id, now))).length;
  };
  return {
    round: roundAnswer(book, round),
    matches: ids.length,
    nextStartsAt: timeToWire(first.startsAt),
    items: members.map((userId) => ({ userId, missing: missingOf(userId) })),
  };
}
