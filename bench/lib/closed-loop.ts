// Closed-loop clients: each sends its next request when the previous one is answered.

/** Starts one piece of work and calls back when it is answered. */
export type Ask = (answered: () => void) => void;

export interface Load {
  readonly clients: number;
  readonly milliseconds: number;
  /** The highest rate of all clients together; unlimited by default. */
  readonly perSecond?: number;
}

export interface Answered {
  /** The number of answers. */
  readonly count: number;
  readonly milliseconds: number;
  /** In milliseconds, unsorted. */
  readonly latencies: Float32Array;
}

/**
 * Resolves when every client has stopped. At a fixed rate, latency counts from when a request was due, so a late answer
 * also counts against the requests that it delays.
 */
export function closedLoop(load: Load, askFor: (client: number) => Ask): Promise<Answered> {
  const intervalMs = load.perSecond === undefined ? 0 : (load.clients * 1_000) / load.perSecond;
  const started = performance.now();
  const until = started + load.milliseconds;
  let latencies = new Float32Array(1 << 16);
  let count = 0;
  let last = started;
  return new Promise((resolve) => {
    let running = load.clients;
    const begin = (ask: Ask, dueAt: number): void => {
      let askedAt = dueAt;
      const answered = (): void => {
        const now = performance.now();
        if (count === latencies.length) latencies = doubled(latencies);
        latencies[count++] = now - askedAt;
        last = now;
        if (now < until) {
          askedAt = intervalMs === 0 ? now : askedAt + intervalMs;
          const waitMs = askedAt - now;
          // Timers have a resolution of 1 ms.
          if (waitMs <= 1) ask(answered);
          else setTimeout(ask, waitMs, answered);
          return;
        }
        running -= 1;
        if (running === 0)
          resolve({ count, milliseconds: last - started, latencies: latencies.slice(0, count) });
      };
      if (intervalMs === 0) ask(answered);
      else setTimeout(ask, dueAt - started, answered);
    };
    for (let client = 0; client < load.clients; client++) {
      begin(askFor(client), started + (client / load.clients) * intervalMs);
    }
  });
}

function doubled(values: Float32Array<ArrayBuffer>): Float32Array<ArrayBuffer> {
  const more = new Float32Array(values.length * 2);
  more.set(values);
  return more;
}

export interface Measured {
  readonly perSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

/** Combines the results of processes that ran at the same time. */
export function together(parts: readonly Answered[]): Measured {
  const latencies = new Float32Array(parts.reduce((sum, part) => sum + part.count, 0));
  let at = 0;
  for (const part of parts) {
    latencies.set(part.latencies, at);
    at += part.count;
  }
  latencies.sort();
  const atRank = (rank: number): number => latencies[Math.floor(rank * (latencies.length - 1))] ?? Number.NaN;
  const perSecond = parts.reduce((sum, { count, milliseconds }) => sum + (count / milliseconds) * 1e3, 0);
  return { perSecond, p50Ms: atRank(0.5), p99Ms: atRank(0.99) };
}
