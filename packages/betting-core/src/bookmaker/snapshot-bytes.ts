// A snapshot in one piece.

import type { BookSnapshot } from "../kernel/snapshot/encode-snapshot.ts";

export async function bytesOfSnapshot(snapshot: BookSnapshot): Promise<Uint8Array<ArrayBuffer>> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of snapshot.encode()) chunks.push(chunk);
  return concatenated(chunks);
}

export function slicesOf(bytes: Uint8Array, lengthMax: number): Uint8Array[] {
  const length = Math.ceil(bytes.length / lengthMax);
  return Array.from({ length }, (_, at) => bytes.subarray(at * lengthMax, (at + 1) * lengthMax));
}

export function concatenated(chunks: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let end = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, end);
    end += chunk.length;
  }
  return bytes;
}
