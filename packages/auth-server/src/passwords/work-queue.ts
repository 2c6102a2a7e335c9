// A bounded queue for CPU-heavy work. It refuses work at once when it is full, and later if its turn comes too late.
import { StoreError } from "../errors.ts";

/** A gateway waits seven seconds. On busy cores, the work itself and the way to the gateway need the rest. */
export const BUSY_WAIT_MS_MAX = 4_500;

export interface WorkQueue {
  /** Runs `work` when its turn comes, or answers "full" without having started it. */
  run<Result>(work: () => Promise<Result>, waitMsMax?: number): Promise<Result | "full">;
  readonly running: number;
  readonly waiting: number;
}

export function workQueue(limits: { readonly concurrent: number; readonly waiting: number }): WorkQueue {
  const turns: ((mayRun: boolean) => void)[] = [];
  let running = 0;
  const waitForTurn = (waitMsMax: number): Promise<boolean> => {
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const deadline = setTimeout(() => turns.splice(turns.indexOf(turn), 1)[0]?.(false), waitMsMax);
    const turn = (mayRun: boolean): void => {
      clearTimeout(deadline);
      resolve(mayRun);
    };
    turns.push(turn);
    return promise;
  };
  return {
    async run(work, waitMsMax = BUSY_WAIT_MS_MAX) {
      if (running >= limits.concurrent) {
        if (turns.length >= limits.waiting) return "full";
        // The finished task hands over its slot, so `running` stays the same.
        if (!(await waitForTurn(waitMsMax))) return "full";
      } else {
        running += 1;
      }
      try {
        return await work();
      } catch (error) {
        // Otherwise each waiting job would sit out the database's time-out, one after the other.
        const isUnavailable = error instanceof StoreError && error.code === "STORE_UNAVAILABLE";
        if (isUnavailable) for (const turn of turns.splice(0)) turn(false);
        throw error;
      } finally {
        const next = turns.shift();
        if (next === undefined) running -= 1;
        else next(true);
      }
    },
    get running() {
      return running;
    },
    get waiting() {
      return turns.length;
    },
  };
}
