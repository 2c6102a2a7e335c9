import { useEffect, useRef, useState } from "preact/hooks";

/** Follows a value, but changes at most once in so many milliseconds. */
export function useThrottled<Value>(value: Value, everyMs: number): Value {
  const [held, setHeld] = useState(value);
  const changedAt = useRef(-everyMs);
  useEffect(() => {
    if (value === held) return undefined;
    const timer = setTimeout(
      () => {
        changedAt.current = performance.now();
        setHeld(value);
      },
      changedAt.current + everyMs - performance.now(),
    );
    return () => clearTimeout(timer);
  }, [value, held]);
  return held;
}
