import { pipeline, Readable, type Transform } from "node:stream";

/** The output of a transform. A failure on either side ends both, and reaches the reader. */
export function through(
  source: AsyncIterable<string | Uint8Array>,
  transform: Transform,
): AsyncIterable<Uint8Array> {
  return pipeline(Readable.from(source, { highWaterMark: 1 }), transform, () => undefined);
}
