// Who has moved up with a game. The book keeps no earlier ranks, so the tab remembers those from when the game opened.
import { useEffect } from "preact/hooks";
import { tabStorage } from "../../page/client.ts";
import type { LiveGame } from "../../stores/games.ts";
import type { RoomBoard } from "../games/room-board.ts";
import { hasEnded } from "./follow-host.tsx";

export type Ranked = RoomBoard["leaderboard"][number];

const stored = tabStorage.list<{ gameId: number; ranks: Record<string, number>; ranked?: number }>(
  "quorumbook.room-ranks",
);

/** @returns how many ranks a guest has risen; 0 if they have not, or if their earlier rank is unknown */
export function useClimbs(game: LiveGame, board: RoomBoard | undefined): (guest: Ranked) => number {
  const [before] = stored.load();
  const isKnown = before?.gameId === game.id;
  const rows = [...(board?.ranking ?? board?.leaderboard ?? []), ...(board?.own ? [board.own] : [])];
  useEffect(() => {
    if (!board || isKnown || hasEnded(game)) return;
    stored.save([
      {
        gameId: game.id,
        ranks: Object.fromEntries(rows.map((row) => [row.userId, row.rank])),
        ranked: board.ranked,
      },
    ]);
  }, [board]);
  // Nobody climbs by another guest's removal. A phone sees only the top of a large room, and cannot tell who has gone.
  const isWhole = board?.ranking !== undefined || board?.leaderboard.length === board?.ranked;
  if (!isKnown || (!isWhole && (board?.ranked ?? 0) < (before.ranked ?? 0))) return () => 0;
  const present = new Set(rows.map(({ userId }) => userId));
  const gone = isWhole ? Object.entries(before.ranks).filter(([userId]) => !present.has(userId)) : [];
  return ({ userId, rank }) => {
    const earlier = before.ranks[userId] ?? 0;
    return Math.max(0, earlier - gone.filter(([, ahead]) => ahead < earlier).length - rank);
  };
}
