import { Volume } from "../runtime/volume.ts";
import { world } from "../runtime/world.ts";

/** A place for the backup: a folder that every machine has mounted. */
export class Store {
  /** The value of QUORUMBOOK_BACKUP_URL. */
  readonly url: string;
  readonly volume: Volume;
  readonly #name = `backup-${world.mounts.size + 1}`;
  #swaps = 0;

  constructor() {
    this.url = `/mnt/${this.#name}`;
    this.volume = new Volume(this.#name);
    this.putBack();
  }

  /** Mounts an empty disk in its place. */
  empty(): void {
    world.mounts.set(this.#name, new Volume(`${this.#name}-${++this.#swaps}`));
  }

  /** Mounts the first disk again. */
  putBack(): void {
    world.mounts.set(this.#name, this.volume);
  }
}
