/** Named objects somewhere else. Names have slashes, like paths. */
export interface Place {
  /** The object appears whole or not at all, and is durable on return. */
  put(name: string, data: AsyncIterable<Uint8Array>): Promise<void>;
  /** Undefined if there is no such object. */
  get(name: string): Promise<AsyncIterable<Uint8Array> | undefined>;
  /**
   * The names below a folder, without the folder, in order.
   *
   * @param folder ends with a slash
   * @param after only names that sort after this one
   */
  list(folder: string, after?: string): AsyncIterable<string>;
  remove(names: readonly string[]): Promise<void>;
}
