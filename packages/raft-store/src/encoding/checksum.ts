import { crc32 } from "node:zlib";

/**
 * CRC-32 (as in zlib) of the concatenated chunks, continued from `seed`.
 *
 * CRC-32C would have to run in JavaScript. The native CRC-32 is faster from about 150 bytes, and five times faster in
 * bulk. At these lengths, both detect corruption equally well.
 */
export function checksum(chunks: readonly Uint8Array[], seed = 0): number {
  let crc = seed;
  for (const chunk of chunks) crc = crc32(chunk, crc);
  return crc;
}
