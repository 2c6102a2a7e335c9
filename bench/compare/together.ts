// A side that waits for another to start gives its memory and compiled code back, and is slower afterwards.

/** Starts a side, and stops it once `use` has ended. */
type Start<Side> = (use: (side: Side) => Promise<void>) => Promise<void>;

/** Starts all sides at the same time, and keeps them running during `use`. A failure stops them all. */
export async function together<Side>(
  starts: readonly Start<Side>[],
  use: (sides: Side[]) => Promise<void>,
): Promise<void> {
  const used = Promise.withResolvers<void>();
  const sides = starts.map((start) => {
    const ready = Promise.withResolvers<Side>();
    const stopped = start((side) => {
      ready.resolve(side);
      return used.promise;
    });
    stopped.catch(ready.reject);
    return { ready: ready.promise, stopped };
  });
  try {
    await use(await Promise.all(sides.map(({ ready }) => ready)));
  } finally {
    used.resolve();
    await Promise.allSettled(sides.map(({ stopped }) => stopped));
  }
  await Promise.all(sides.map(({ stopped }) => stopped));
}
