// A snapshot in one piece.

import { joined } from "../kernel/base/bytes/byte-strings.ts";
import type { BookSnapshot } from "../kernel/snapshot/encode-snapshot.ts";

export async function bytesOfSnapshot(snapshot: BookSnapshot): Promise<Uint8Array<ArrayBuffer>> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of snapshot.encode()) chunks.push(chunk);
  return joined(chunks);
}

export function slicesOf(bytes: Uint8Array, lengthMax: number): Uint8Array[] {
  const length = Math.ceil(bytes.length / lengthMax);
  return Array.from({ length }, (_, at) => bytes.subarray(at * lengthMax, (at + 1) * lengthMax));
}
