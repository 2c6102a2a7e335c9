/** Named objects somewhere else. Names have slashes, like paths. */
export interface Place {
  /** Its address in full, without credentials. */
  readonly address?: string | undefined;
  /** A read fails if the place itself is gone, as with a bucket. An unmounted folder only looks empty. */
  readonly failsIfGone?: boolean | undefined;
  /** The object appears whole or not at all, and is durable on return. */
  put(name: string, data: AsyncIterable<Uint8Array>): Promise<void>;
  /** Returns undefined if there is no such object. */
  get(name: string): Promise<AsyncIterable<Uint8Array> | undefined>;
  /**
   * Lists the names below a folder in order, without the folder's own name.
   *
   * @param folder ends with a slash
   * @param after only names that sort after this one
   */
  list(folder: string, after?: string): AsyncIterable<string>;
  remove(names: readonly string[]): Promise<void>;
  /** Deletes what killed processes have left of unfinished objects, if it is from before that time. */
  sweep(before: number): Promise<void>;
  /** Whether it is a folder on the disk of this local one. */
  sharesDiskWith?(folder: string): Promise<boolean>;
}

/** A store has refused, or has stayed out of reach. The message is enough for an operator. */
export class PlaceError extends Error {}
