// The stream brings prices, bets and balances. All else that an open screen shows is read again in rounds: rules, holds,
// a colleague's block, the bank's details. `useAnswer` follows them by default.
import { signal } from "@preact/signals";

const CONSOLE_MS = 5_000;
/** A customer reads the deposit instructions and their limits there. */
const ACCOUNT_MS = 10_000;
/** Most readers are on these pages, and little on them changes outside the stream. */
const ELSEWHERE_MS = 60_000;
/** A return to the tab fires two events. */
const GAP_MS_MIN = 1_000;

export const rounds = signal(0);
let lastAt = 0;

/** Begins a round now, because something is known to have changed. */
export function beginRound(): void {
  lastAt = performance.now();
  rounds.value++;
}

/** A hidden tab reads nothing, and catches up when it is looked at. */
export function startRounds(): void {
  const beginAfter = (milliseconds: number): void => {
    if (!document.hidden && performance.now() - lastAt >= milliseconds) beginRound();
  };
  lastAt = performance.now();
  setInterval(() => beginAfter(periodOf(location.pathname)), GAP_MS_MIN);
  addEventListener("focus", () => beginAfter(GAP_MS_MIN));
  document.addEventListener("visibilitychange", () => beginAfter(GAP_MS_MIN));
}

function periodOf(path: string): number {
  if (path.startsWith("/admin")) return CONSOLE_MS;
  return path.startsWith("/account") ? ACCOUNT_MS : ELSEWHERE_MS;
}
