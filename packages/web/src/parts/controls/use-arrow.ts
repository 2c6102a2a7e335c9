import { useEffect, useState } from "preact/hooks";
import type { Move } from "../../stores/games.ts";

/** The arrow stays for a while, so that a glance away misses nothing. */
const ARROW_MS = 20_000;

/** The direction of an outcome's last movement, while that is news. */
export function useArrow(move: Move | null): Move["direction"] | null {
  const [wakes, setWakes] = useState(0);
  const left = ARROW_MS - (Date.now() - (move?.at ?? 0));
  // The timer is not set again at each movement: when it ends, the age says what is left.
  useEffect(() => {
    if (left <= 0) return undefined;
    const timer = setTimeout(() => setWakes(wakes + 1), left);
    return () => clearTimeout(timer);
  }, [left > 0, wakes]);
  return move && left > 0 ? move.direction : null;
}
