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
  // What is waited for is a socket, which keeps the process running.
  timer ??= setInterval(tick, 1000).unref();
  return new Promise((resolve, reject) => {
    const wait: Wait = { problem, progress, reject, seen: undefined, silentSeconds: -1 };
    waits.add(wait);
    work.then(
      (result) => {
        waits.delete(wait);
        return resolve(result);
      },
      (error: Error) => {
        waits.delete(wait);
        reject(error);
      },
    );
  });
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
    waits.delete(wait);
    wait.reject(new Error(`${wait.problem} for ${SILENCE_SECONDS_MAX} s`));
  }
}
