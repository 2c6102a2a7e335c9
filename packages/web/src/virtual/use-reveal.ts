import { useEffect, useRef, useState } from "preact/hooks";
import type { LiveGame } from "../stores/games.ts";

/** The stage of the animation: no result yet, running, or finished. */
export type Reveal = "waiting" | "running" | "done";

/**
 * Animates a result that arrives while the page is open. There is no animation for an older result, a dead heat or a
 * push, or if the reader prefers reduced motion.
 */
export function useReveal(game: LiveGame): { reveal: Reveal; finished: () => void; again: () => void } {
  const settled = game.status === "settled";
  const [reveal, setReveal] = useState<Reveal>(settled ? "done" : "waiting");
  const wasSettled = useRef(settled);
  useEffect(() => {
    if (settled === wasSettled.current) return;
    wasSettled.current = settled;
    if (!settled) setReveal("waiting");
    else setReveal(wantsNoMotion() ? "done" : "running");
  }, [settled]);
  return {
    reveal: reveal === "running" && game.winner === undefined ? "done" : reveal,
    finished: () => setReveal("done"),
    again: () => setReveal(wantsNoMotion() ? "done" : "running"),
  };
}

function wantsNoMotion(): boolean {
  return matchMedia("(prefers-reduced-motion: reduce)").matches;
}
