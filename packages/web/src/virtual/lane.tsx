import { useLayoutEffect, useRef } from "preact/hooks";
import { RACE_MS } from "./use-reveal.ts";

/** An outcome's bar grows towards the finish line. @param way its share of the track at equal times */
export function Lane({ way }: { way: readonly number[] }) {
  const runner = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const frames = way.map((share) => ({ transform: `translateX(${100 * share - 100}%)` }));
    const run = runner.current?.animate(frames, { duration: RACE_MS, fill: "both" });
    return () => run?.cancel();
  }, [way.join()]);
  return (
    <i class="race-lane">
      <i ref={runner} class="race-runner" />
    </i>
  );
}
