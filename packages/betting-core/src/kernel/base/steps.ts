// Work that grows with the book runs in steps, so that its caller can yield to the event loop between them.

/** Work that pauses. Call `next` until it is done; the last value is its result. */
export type Steps<Result = void> = Generator<undefined, Result, undefined>;

/** A step over this many rows takes a few milliseconds at most. */
const ROWS_PER_STEP = 512;

export function atOnce<Result>(steps: Steps<Result>): Result {
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value;
}

export async function withPauses<Result>(
  steps: Steps<Result>,
  pause?: () => Promise<void> | undefined,
): Promise<Result> {
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    const paused = pause?.();
    if (paused !== undefined) await paused;
  }
}

/** Cuts the rows `first` … `last` into ranges, one for each step. Both ends are included. */
export function* eachRange(first: number, last: number, visit: (from: number, to: number) => void): Steps {
  for (let from = first; from <= last; from += ROWS_PER_STEP) {
    visit(from, Math.min(last, from + ROWS_PER_STEP - 1));
    yield;
  }
}

export function eachRow(first: number, last: number, visit: (row: number) => void): Steps {
  return eachRange(first, last, (from, to) => {
    for (let row = from; row <= to; row++) visit(row);
  });
}

export function* eachOf<Item>(items: Iterable<Item>, visit: (item: Item) => void): Steps {
  let count = 0;
  for (const item of items) {
    visit(item);
    if (++count % ROWS_PER_STEP === 0) yield;
  }
}
