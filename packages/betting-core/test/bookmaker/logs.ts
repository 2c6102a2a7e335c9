// The four kinds of log behind one asynchronous interface.
import { join } from "node:path";
import { freePorts, newFolder } from "@quorumbook/test-support";
import { onTestFinished, vi } from "vitest";
import { RaftStore, type RaftStoreOptions } from "@quorumbook/raft-store";
import { openBookmaker as openInFile } from "../../src/file/index.ts";
import {
  type Bookmaker,
  type BookmakerOptions,
  type BookStorage,
  loadBookmaker,
  openBookmaker,
  openReplicatedBookmaker,
  openStoredBookmaker,
  type StoredBookmaker,
} from "../../src/index.ts";

export type Records = { number: number; bytes: Uint8Array }[];
type Options = BookmakerOptions & { from?: Uint8Array };

export function storageIn(records: Records, changes: Partial<BookStorage> = {}): BookStorage {
  return {
    read: () => records,
    append: (number, bytes) =>
      number === (records.at(-1)?.number ?? 0) + 1 && records.push({ number, bytes }) > 0,
    replace: (number, bytes) => records.splice(0, number - records[0]!.number + 1, { number, bytes }),
    ...changes,
  };
}

export function collectWarnings(): string[] {
  const warnings: string[] = [];
  const note = (message: unknown) => void warnings.push(String(message));
  const spies = [
    vi.spyOn(console, "warn").mockImplementation(note),
    vi.spyOn(console, "error").mockImplementation(note),
    vi.spyOn(process, "emitWarning").mockImplementation(note),
  ];
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
  return warnings;
}

export async function newCluster(size = 3) {
  const folder = newFolder();
  const members = Object.fromEntries(
    (await freePorts(size)).map((port, at) => [`n${at}`, `127.0.0.1:${port}`]),
  );
  const stores: RaftStore<unknown, unknown>[] = [];
  onTestFinished(async () => void (await Promise.all(stores.map((store) => store.close()))));
  const open = (
    at: number,
    options: Options = {},
    tuning: Partial<RaftStoreOptions<unknown, unknown>> = {},
    library = { openReplicatedBookmaker },
  ) => {
    const node = {
      clusterId: "book",
      nodeId: `n${at}`,
      dataDir: join(folder, `${at}`),
      members,
      timeoutMs: 60_000,
      segmentBytes: 1 << 20,
    };
    return library.openReplicatedBookmaker({
      ...options,
      log: async (book) => (stores[at] = await RaftStore.open({ ...book, ...node, ...tuning })),
    });
  };
  const openAll = (options?: Options) =>
    Promise.all(Array.from({ length: size }, (_, at) => open(at, options)));
  return { open, openAll, stores, members, folder };
}

/** Each call goes to the next of the books. */
function inTurn(books: (Bookmaker | StoredBookmaker)[], close: () => unknown): StoredBookmaker {
  let turn = 0;
  const own = { subscribe: books[0]!.subscribe.bind(books[0]), close };
  return new Proxy(own as StoredBookmaker, {
    get: (_, name: "query") =>
      name in own || (name as string) === "then"
        ? Reflect.get(own, name)
        : async (...given: Parameters<StoredBookmaker["query"]>) => {
            const book = books[turn++ % books.length]!;
            return name === "query" && "core" in book
              ? given[0](book.core)
              : (book as StoredBookmaker)[name](...given);
          },
  });
}

/** Each makes an empty log, and returns the function that opens it, the first time or after `close`. */
export const LOGS: Record<string, () => Promise<(options?: Options) => Promise<StoredBookmaker>>> = {
  async memory() {
    let saved: Uint8Array | undefined;
    return async ({ from = saved, ...options } = {}) => {
      const book = from
        ? await loadBookmaker(from, { clock: options.clock ?? Date.now })
        : openBookmaker(options);
      return inTurn([book], async () => (saved = await book.save()));
    };
  },
  async file() {
    const file = join(newFolder(), "book");
    return async (options) => {
      const book = await openInFile({ ...options, file });
      onTestFinished(() => book.close());
      return inTurn([book], () => book.close());
    };
  },
  async storage() {
    const storage = storageIn([]);
    return (options) => openStoredBookmaker({ ...options, storage });
  },
  async raft() {
    const { openAll, stores } = await newCluster();
    return async (options) =>
      inTurn(await openAll(options), () => Promise.all(stores.map((store) => store.close())));
  },
};
