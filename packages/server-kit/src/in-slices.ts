import { setImmediate } from "node:timers/promises";

const SLICE_MS = 5;

/** The items for a long loop, with a pause every few milliseconds in which heartbeats and other requests run. */
export async function* inSlices<Item>(items: Iterable<Item>): AsyncGenerator<Item> {
  let pauseAt = performance.now() + SLICE_MS;
  for (const item of items) {
    yield item;
    if (performance.now() < pauseAt) continue;
    await setImmediate();
    pauseAt = performance.now() + SLICE_MS;
  }
}
