// Finds dead connections: a silent one is pinged, then cut.
import type { Session } from "./session.ts";

const PING_AFTER_MS = 25_000;
/** A connection is cut after this much silence, which is a little longer than two unanswered pings. */
const IDLE_MS_MAX = 60_000;
const LOOK_EVERY_MS = 5_000;

/**
 * Checks all sessions once.
 *
 * @param now monotonic milliseconds
 */
export function keepAlive(sessions: Iterable<Session>, now: number): void {
  for (const session of sessions) {
    const silence = now - session.lastHeardAt;
    if (silence >= IDLE_MS_MAX) session.terminate();
    else if (silence >= PING_AFTER_MS) session.ping();
  }
}

/** @returns how to stop */
export function startKeepAlive(sessions: Iterable<Session>): () => void {
  const timer = setInterval(() => keepAlive(sessions, performance.now()), LOOK_EVERY_MS);
  timer.unref();
  return () => clearInterval(timer);
}
