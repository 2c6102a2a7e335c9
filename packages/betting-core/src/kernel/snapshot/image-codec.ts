// The images of a book as payloads of snapshot chunks.
//
// Each item is its kind (one byte), its length in bytes (four, little-endian), and those bytes. The bytes may continue
// in the next payload. An item of the kind `NAME` begins the next image.

import { ByteReader } from "../base/bytes/byte-reader.ts";
import { ByteWriter } from "../base/bytes/byte-writer.ts";
import type { ImageItem } from "../base/columns/image.ts";
import { CodecError } from "../base/errors.ts";
import { PAYLOAD_BYTES_MAX } from "./snapshot-chunk.ts";

/** The items of each image, by its name. */
export type Images = Map<string, ImageItem[]>;

/** The kind of an array is its place here. */
const ARRAYS = [Uint8Array, Int32Array, Uint32Array, Float64Array] as const;
const [VALUE, NAME] = [16, 17];
const HEAD_BYTES = 5;

/** A payload is valid until the next one is read. */
export function* encodeImages(images: Images): Generator<Uint8Array> {
  const payload = new Uint8Array(PAYLOAD_BYTES_MAX);
  const view = new DataView(payload.buffer);
  let used = 0;
  for (const [kind, bytes] of itemsOf(images)) {
    view.setUint8(used, kind);
    view.setUint32(used + 1, bytes.length, true);
    used += HEAD_BYTES;
    let done = 0;
    do {
      const part = bytes.subarray(done, done + payload.length - used);
      payload.set(part, used);
      used += part.length;
      done += part.length;
      if (used + HEAD_BYTES > payload.length) {
        yield payload.subarray(0, used);
        used = 0;
      }
    } while (done < bytes.length);
  }
  if (used > 0) yield payload.subarray(0, used);
}

function* itemsOf(images: Images): Generator<readonly [kind: number, bytes: Uint8Array]> {
  const writer = new ByteWriter();
  for (const [name, items] of images) {
    yield [NAME, writer.text(name).take()];
    for (const item of items) {
      yield typeof item === "object"
        ? [ARRAYS.findIndex((kind) => item instanceof kind), new Uint8Array(item.buffer, 0, item.byteLength)]
        : [VALUE, writer.text(String(item)).take()];
    }
  }
}

export class ImageDecoder {
  readonly images: Images = new Map();
  #items: ImageItem[] = [];
  #kind = 0;
  #bytes = new Uint8Array(0);
  #filled = 0;

  add(payload: Uint8Array): void {
    const view = new DataView(payload.buffer, payload.byteOffset, payload.length);
    for (let at = 0; at < payload.length;) {
      if (this.#filled === this.#bytes.length) {
        if (at + HEAD_BYTES > payload.length)
          throw new CodecError("CODEC_MALFORMED", "an item of an image is cut short");
        this.#kind = view.getUint8(at);
        this.#bytes = new Uint8Array(view.getUint32(at + 1, true));
        this.#filled = 0;
        at += HEAD_BYTES;
      }
      const part = payload.subarray(at, at + this.#bytes.length - this.#filled);
      this.#bytes.set(part, this.#filled);
      this.#filled += part.length;
      at += part.length;
      if (this.#filled === this.#bytes.length) this.#finishItem();
    }
  }

  #finishItem(): void {
    const [kind, bytes] = [this.#kind, this.#bytes];
    const array = ARRAYS[kind];
    if (kind === NAME) this.images.set(new ByteReader(bytes).text(bytes.length), (this.#items = []));
    else if (kind === VALUE) this.#items.push(new ByteReader(bytes).text(bytes.length));
    else if (array !== undefined && bytes.length % array.BYTES_PER_ELEMENT === 0)
      this.#items.push(new array(bytes.buffer));
    else throw new CodecError("CODEC_MALFORMED", `an image has ${bytes.length} bytes of the kind ${kind}`);
  }
}
