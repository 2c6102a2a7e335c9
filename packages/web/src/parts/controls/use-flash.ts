import { useEffect, useState } from "preact/hooks";
import type { Move } from "../../stores/games.ts";

/** A price that keeps moving stays coloured and does not blink (WCAG 2.3.1). */
const FLASH_MS = 900;
/** The arrow stays longer than the colour, so that a glance away misses nothing. */
const ARROW_MS = 60_000;

/** What to show of an outcome's last movement: the arrow for a while, and a short flash. */
export function useFlash(move: Move | null): { arrow: Move["direction"] | null; flash: boolean } {
  const [wakes, setWakes] = useState(0);
  const age = Date.now() - (move?.at ?? 0);
  const next = [FLASH_MS, ARROW_MS].find((end) => age < end);
  // The timer is not set again at each movement: when it ends, the age says what is left.
  useEffect(() => {
    if (next === undefined) return undefined;
    const timer = setTimeout(() => setWakes(wakes + 1), next - age);
    return () => clearTimeout(timer);
  }, [next, wakes]);
  return { arrow: move && age < ARROW_MS ? move.direction : null, flash: age < FLASH_MS };
}
