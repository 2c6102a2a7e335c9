import { useEffect } from "preact/hooks";

/** Keeps the screen on. The browser ends the lock when the page is hidden, so it is requested again on return. */
export function useWakeLock(): void {
  useEffect(() => {
    // Older browsers have none, and neither has a page on plain HTTP from another machine.
    if (!("wakeLock" in navigator)) return undefined;
    let lock: Promise<WakeLockSentinel | undefined> | undefined;
    const request = (): void => {
      // A browser that saves battery refuses, and the screen then sleeps as usual.
      if (!document.hidden) lock = navigator.wakeLock.request("screen").catch(() => undefined);
    };
    request();
    document.addEventListener("visibilitychange", request);
    return () => {
      document.removeEventListener("visibilitychange", request);
      void lock?.then((held) => held?.release());
    };
  }, []);
}
