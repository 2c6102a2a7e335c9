import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { after, suspense } from "../page/client.ts";
import type { LiveGame } from "../stores/games.ts";
import { planRace } from "./race-plan.ts";

export const RACE_MS = 6_000;

/** The stage of the animation: no result yet, running, or finished. */
type Reveal = "waiting" | "running" | "done";

export interface Show {
  readonly reveal: Reveal;
  /** The game as the rest of the page may show it: without its result, until the race has ended. */
  readonly told: LiveGame;
  /** Each outcome's way along its row, while the race runs. */
  readonly race: readonly (readonly number[])[] | undefined;
  readonly again: () => void;
}

/**
 * Animates a virtual game's result that arrives while the page is open. There is no animation for an older result, a dead
 * heat or a push, or if the reader prefers reduced motion.
 */
export function useReveal(game: LiveGame): Show {
  const isSettled = game.status === "settled";
  const isAnimated = game.category === "virtual" && !wantsNoMotion();
  const untold = useRef<LiveGame | null>(null);
  const [isReplaying, setReplaying] = useState(false);
  const [, setFinishes] = useState(0);
  if (!isSettled) untold.current = game;
  else if (!isAnimated || game.winner === undefined) untold.current = null;
  const before = isSettled ? untold.current : null;
  const isRunning = before !== null || (isReplaying && game.winner !== undefined);
  const reveal = !isSettled ? "waiting" : isRunning ? "running" : "done";
  const isToCome = isAnimated && !isSettled && game.status !== "voided";
  const stage = before !== null ? "running" : isToCome ? "waiting" : "none";
  useLayoutEffect(() => suspense.setStage(stage), [stage]);
  useEffect(() => setReplaying(false), [game.winner]);
  // An ordinary effect would be cleaned up after the next game has set its stage.
  useLayoutEffect(() => () => suspense.setStage("none"), []);
  useEffect(() => {
    if (reveal !== "running") return undefined;
    return after(RACE_MS, () => {
      untold.current = null;
      setReplaying(false);
      setFinishes((count) => count + 1);
    });
  }, [reveal, game.winner]);
  const winner = game.outcomes.findIndex(({ key }) => key === game.winner);
  return {
    reveal,
    told: before === null ? game : { ...before, status: "closed" },
    race: reveal === "running" ? planRace(game.id, game.outcomes.length, winner) : undefined,
    again: () => setReplaying(isAnimated),
  };
}

function wantsNoMotion(): boolean {
  return matchMedia("(prefers-reduced-motion: reduce)").matches;
}
