// Puts a bound on a wait. All waits share one timer, which costs less than one for each query.

/** After this long without a byte, the other side counts as lost. A record of 8 MiB must arrive within it. */
export const SILENCE_SECONDS_MAX = 15;

interface Wait {
  readonly problem: string;
  readonly progress: (() => unknown) | undefined;
  readonly reject: (error: Error) => void;
  seen: unknown;
  /** Counted in ticks, so a pause of this process counts as one second. It starts at the first tick. */
  silentSeconds: number;
}

const waits = new Set<Wait>();
let timer: ReturnType<typeof setInterval> | undefined;

/** Rejects once `progress` has stood still for too long. @param problem the message, up to "for 15 s" */
export function bounded<Result>(
  work: Promise<Result>,
  problem: string,
  progress?: () => unknown,
): Promise<Result> {
  // A pool that has ended forgets its queue, and leaves no socket that keeps the process running. So the timer must.
  timer = timer?.ref() ?? setInterval(tick, 1000);
  return new Promise((resolve, reject) => {
    const wait: Wait = { problem, progress, reject, seen: undefined, silentSeconds: -1 };
    waits.add(wait);
    work.then(
      (result) => {
        end(wait);
        return resolve(result);
      },
      (error: Error) => {
        end(wait);
        reject(error);
      },
    );
  });
}

function end(wait: Wait): void {
  waits.delete(wait);
  if (waits.size === 0) timer?.unref();
}

function tick(): void {
  if (waits.size === 0) {
    clearInterval(timer);
    timer = undefined;
  }
  for (const wait of waits) {
    const now = wait.progress?.();
    wait.silentSeconds = now === wait.seen ? wait.silentSeconds + 1 : 0;
    wait.seen = now;
    if (wait.silentSeconds < SILENCE_SECONDS_MAX) continue;
    end(wait);
    wait.reject(new Error(`${wait.problem} for ${SILENCE_SECONDS_MAX} s`));
  }
}
