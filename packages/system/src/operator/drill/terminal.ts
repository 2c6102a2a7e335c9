// Where a drill prints its progress, and how Ctrl-C reaches it.
import { stopSignals } from "../../lib/stop-signals.ts";

/** Under npm, one Ctrl-C arrives twice: from the terminal, and from npm. */
const SAME_SIGNAL_MS = 1_000;

export interface Terminal {
  readonly print: (line: string) => void;
  /** The first Ctrl-C. */
  readonly stop: AbortSignal;
  /** The second. */
  readonly quit: AbortSignal;
}

export function terminalOn(stream: NodeJS.WritableStream): Terminal {
  const [stop, quit] = [new AbortController(), new AbortController()];
  let stoppedAt: number | undefined;
  const onSignal = (): void => {
    stoppedAt ??= performance.now();
    (performance.now() - stoppedAt < SAME_SIGNAL_MS ? stop : quit).abort();
  };
  for (const signal of stopSignals()) process.on(signal, onSignal);
  return { print: (line) => void stream.write(`${line}\n`), stop: stop.signal, quit: quit.signal };
}

/** Resolves with undefined as soon as the signal aborts. The work is then abandoned, so the process must end. */
export function unlessAborted<Value>(work: Promise<Value>, signal: AbortSignal): Promise<Value | undefined> {
  return new Promise((resolve, reject) => {
    if (signal.aborted) resolve(undefined);
    signal.addEventListener("abort", () => resolve(undefined));
    work.then(resolve, reject);
  });
}
