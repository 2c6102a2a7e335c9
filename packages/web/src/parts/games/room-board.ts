// A room's guests and leaderboard. The stream has neither, so they are read again at intervals and after each result.
import { signal } from "@preact/signals";
import type { RouteAnswer } from "@quorumbook/client";
import { useEffect, useRef } from "preact/hooks";
import { after, commands, keepReading, lastDecided } from "../../page/client.ts";
import type { LiveGame } from "../../stores/games.ts";

/** `asOf` names the game and the result that the winners belong to. */
export type RoomBoard = RouteAnswer<"GET /api/room"> & {
  readonly asOf: string;
  readonly gameId: number | undefined;
};

export const roomBoard = signal<RoomBoard | undefined>(undefined);

/**
 * @param everyMs without it, the board is read only when a game begins or ends, or the page has missed messages
 * @param isPaused during a race, whose winner the new ranks would give away
 * @returns the board, once it has this game's result, or its lack of one
 */
export function useRoomBoard(
  game: LiveGame | undefined,
  everyMs?: number,
  isPaused = false,
): RoomBoard | undefined {
  // The close of betting changes no rank, so hundreds of phones need not ask then.
  const end = game?.status === "settled" || game?.status === "voided" ? game.status : "";
  const asOf = `${game?.id} ${end} ${game?.winner}`;
  // The correction of an earlier game changes the ranks too.
  const corrected = useRef(0);
  if (lastDecided.value && lastDecided.value.gameId < (game?.id ?? 0))
    corrected.current = lastDecided.value.index;
  useEffect(() => {
    if (isPaused) return undefined;
    let isWanted = true;
    let cancel: (() => void) | undefined;
    const read = async (): Promise<boolean> => {
      const response = await commands.call("GET /api/room", { query: game ? { gameId: game.id } : {} });
      if (!isWanted) return true;
      if (response.ok) roomBoard.value = { ...response.value, asOf, gameId: game?.id };
      cancel?.();
      if (everyMs !== undefined) cancel = after(everyMs, () => void read());
      return response.ok;
    };
    const stop = keepReading(read);
    return () => {
      isWanted = false;
      cancel?.();
      stop();
    };
  }, [asOf, isPaused, corrected.current]);
  return roomBoard.value?.asOf === asOf ? roomBoard.value : undefined;
}
