import { checksum } from "./checksum.ts";

/**
 * The frame format of connections and snapshots, little-endian:
 *
 * | offset | bytes | |
 * | ---: | ---: | --- |
 * | 0 | 4 | length of the body |
 * | 4 | 4 | CRC-32 of the kind and the body |
 * | 8 | 1 | kind |
 * | 9 | … | body |
 */
export const FRAME_HEADER_BYTES = 9;

export interface Frame {
  readonly kind: number;
  readonly body: Uint8Array;
}

/** The bytes are malformed or corrupt. The stream cannot be used further. */
export class FrameError extends Error {
  override readonly name = "FrameError";
}

/** The header that goes before the chunks of a frame's body. */
export function encodeFrameHeader(kind: number, body: readonly Uint8Array[]): Uint8Array {
  const header = Buffer.allocUnsafe(FRAME_HEADER_BYTES);
  let length = 0;
  for (const chunk of body) length += chunk.length;
  header[8] = kind;
  header.writeUInt32LE(length, 0);
  header.writeUInt32LE(checksum(body, checksum([header.subarray(8)])), 4);
  return header;
}

/** Splits a stream of bytes into frames. Bodies that arrived in one piece are views of it, not copies. */
export class FrameReader {
  #bodyBytesMax: number;
  #pending: Buffer[] = [];
  #pendingBytes = 0;
  #consumedBytes = 0;

  /** @param bodyBytesMax the longest body accepted: a bound on the memory one peer can claim */
  constructor(bodyBytesMax: number) {
    this.#bodyBytesMax = bodyBytesMax;
  }

  /** Changes the size limit for later frames. */
  allow(bodyBytesMax: number): void {
    this.#bodyBytesMax = bodyBytesMax;
  }

  /** The stream offset of the next frame; after an error, of the faulty frame. */
  get consumedBytes(): number {
    return this.#consumedBytes;
  }

  /** Bytes of a frame that is not complete. */
  get pendingBytes(): number {
    return this.#pendingBytes;
  }

  /**
   * Takes the next bytes of the stream and returns the frames that they complete, in order.
   *
   * @throws FrameError if the bytes are not frames; the reader must not be used further
   */
  push(chunk: Buffer): Frame[] {
    const frames: Frame[] = [];
    this.#pending.push(chunk);
    this.#pendingBytes += chunk.length;
    while (this.#pendingBytes >= FRAME_HEADER_BYTES) {
      const header = this.#front(FRAME_HEADER_BYTES);
      const length = header.readUInt32LE(0);
      if (length > this.#bodyBytesMax) {
        throw new FrameError(`a frame of ${length} bytes is longer than the ${this.#bodyBytesMax} allowed`);
      }
      const total = FRAME_HEADER_BYTES + length;
      if (this.#pendingBytes < total) break;
      const bytes = this.#front(total);
      if (checksum([bytes.subarray(8, total)]) !== bytes.readUInt32LE(4)) {
        throw new FrameError(`a frame of ${length} bytes has a wrong checksum`);
      }
      this.#drop(total);
      frames.push({ kind: bytes[8] ?? 0, body: bytes.subarray(FRAME_HEADER_BYTES, total) });
    }
    return frames;
  }

  /** The first `count` bytes in one piece, joining chunks only if they are spread over several. */
  #front(count: number): Buffer {
    const first = this.#pending[0];
    if (first !== undefined && first.length >= count) return first;
    // The header is read again for each chunk of a long body, so copy as little as possible.
    const parts: Buffer[] = [];
    let bytes = 0;
    let used = 0;
    while (bytes < count) {
      const part = this.#pending[used] as Buffer;
      parts.push(part);
      bytes += part.length;
      used += 1;
    }
    const joined = Buffer.concat(parts, count);
    const last = parts.at(-1) as Buffer;
    this.#pending.splice(0, used, joined, ...(bytes > count ? [last.subarray(count - bytes)] : []));
    return joined;
  }

  #drop(count: number): void {
    const first = this.#pending[0] as Buffer;
    if (first.length === count) this.#pending.shift();
    else this.#pending[0] = first.subarray(count);
    this.#pendingBytes -= count;
    this.#consumedBytes += count;
  }
}
