import type { Place } from "@quorumbook/node-server/operations";
import type { Opener } from "./backup-key.ts";
import { UnusableObject } from "./damage.ts";

const PROGRESS_MS = 2_000;
const MEGABYTE = 1_000_000;

/** Downloads and decrypts the objects of a continuous backup, and reports progress meanwhile. */
export class ObjectReader {
  readonly progress: (line: string) => void;
  readonly #place: Place;
  readonly #open: Opener;
  #reportedAt = performance.now();

  constructor(place: Place, open: Opener, progress: (line: string) => void) {
    this.#place = place;
    this.#open = open;
    this.progress = progress;
  }

  /** @throws CommandError, for which `isDamage` holds if the object is missing or unusable */
  async *read(name: string): AsyncGenerator<Uint8Array> {
    const data = await this.#place.get(name);
    if (data === undefined) throw new UnusableObject(name, "missing", "missing");
    let bytes = 0;
    for await (const chunk of this.#open(name, data)) {
      bytes += chunk.length;
      if (bytes >= MEGABYTE) this.reportNowAndThen(`read ${Math.floor(bytes / MEGABYTE)} MB of ${name} …`);
      yield chunk;
    }
  }

  reportNowAndThen(line: string): void {
    if (performance.now() - this.#reportedAt < PROGRESS_MS) return;
    this.#reportedAt = performance.now();
    this.progress(line);
  }
}
