import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import type { Place } from "../../src/backup/places/port.ts";

/** A store of backups in memory, which a test can take out of reach. */
export class MemoryPlace implements Place {
  readonly objects = new Map<string, Buffer>();
  isDown = false;

  async put(name: string, data: AsyncIterable<Uint8Array>) {
    this.#reach().set(name, await buffer(data));
  }

  async get(name: string) {
    const bytes = this.#reach().get(name);
    return bytes && Readable.from([bytes]);
  }

  async *list(folder: string, after = "") {
    for (const name of [...this.#reach().keys()].toSorted())
      if (name.startsWith(folder) && name > folder + after) yield name.slice(folder.length);
  }

  async remove(names: readonly string[]) {
    for (const name of names) this.#reach().delete(name);
  }

  async sweep() {
    this.#reach();
  }

  #reach() {
    if (this.isDown) throw new Error("the backup storage cannot be reached");
    return this.objects;
  }
}
