// The book knows its backup's store by a token, which stands both in the log and in a note at the store. An unmounted folder or
// an emptied bucket lacks that note. It gets no copy, and since it may have lost a mark too, it allows no payout.
import { hash } from "node:crypto";
import type { StoreRecord } from "@quorumbook/server-kit";
import type { NodeAnswer } from "../../features/cluster/schemas.ts";
import { passingTo } from "../places/passing-to.ts";
import { type Place, PlaceError } from "../places/port.ts";
import { BookNotes } from "../succession/notes.ts";

/** A folder is asked before each write. A bucket counts its reads, and these are 288 a day. */
const BUCKET_READ_MS = 300_000;
const RETRY_MS = 1_000;

const FAULTS = {
  gone: "The backup storage lacks what this book has written there",
  elsewhere: "This node has another QUORUMBOOK_BACKUP_URL than the one that the book uses",
};

export interface KnownStoreOptions {
  readonly place: Place | undefined;
  /** A book that has no record yet takes any store. */
  readonly record: () => StoreRecord | undefined;
  /** The store is back, has lost an object, or is another one. So nothing that the node remembers of its content holds. */
  readonly onChanged: () => void;
}

export class KnownStore {
  /** It is empty without a store. */
  readonly address: string;
  /** Refuses to write or list unless it is the book's store. A mark counts wherever it is found, so reads pass. */
  readonly place: Place | undefined;
  readonly #options: KnownStoreOptions;
  #seen: { readonly token: string; readonly isThere: boolean; readonly at: number } | undefined;
  #reading: Promise<void> | undefined;

  constructor(options: KnownStoreOptions) {
    this.#options = options;
    this.address = options.place?.address ?? "";
    this.place = options.place && this.#guarded(options.place);
  }

  get token(): string | undefined {
    return this.#options.record()?.token;
  }

  /** Says why the last read has not found the book's store. */
  get fault(): string | undefined {
    return this.#kindOfFault && FAULTS[this.#kindOfFault];
  }

  get report(): NodeAnswer["store"] {
    if (this.token === undefined) return undefined;
    const fault = this.#kindOfFault;
    return { addressHash: hash("sha256", this.address).slice(0, 16), ...(fault && { fault }) };
  }

  /** @returns the token that it has found. @throws PlaceError */
  async require(
    ageMsMax = this.place?.failsIfGone === true ? BUCKET_READ_MS : 0,
  ): Promise<string | undefined> {
    await this.look(this.fault === undefined ? ageMsMax : RETRY_MS);
    if (this.fault !== undefined) throw new PlaceError(this.fault);
    return this.#seen?.token;
  }

  /** Reads the note, unless the last read is younger than this. */
  async look(ageMsMax: number): Promise<void> {
    const { place, record } = this.#options;
    if (place === undefined) return;
    let isOld = performance.now() - (this.#seen?.at ?? 0) >= ageMsMax;
    for (let known = record(); known && (isOld || known.token !== this.#seen?.token); known = record()) {
      await (this.#reading ??= this.#read(place, known).finally(() => (this.#reading = undefined)));
      isOld = false;
    }
  }

  get #kindOfFault(): keyof typeof FAULTS | undefined {
    if (this.#seen?.isThere !== false) return undefined;
    const { address, left = [] } = this.#options.record() ?? {};
    return [address, ...left.map((one) => one.address)].includes(this.address) ? "gone" : "elsewhere";
  }

  async #read(place: Place, { bookId, token }: StoreRecord): Promise<void> {
    const [last, at] = [this.#seen, performance.now()];
    const isThere = (await new BookNotes(place, bookId).read("store"))?.says.token === token;
    this.#seen = { token, isThere, at };
    if (isThere && last !== undefined && (!last.isThere || last.token !== token)) this.#options.onChanged();
  }

  #guarded(place: Place): Place {
    const requireStore = () => this.require();
    let lastWritten: string | undefined;
    return {
      ...passingTo(place),
      put: async (name, data) => {
        await requireStore();
        await place.put(name, data);
        const earlier = lastWritten;
        lastWritten = name;
        if (earlier === undefined || place.failsIfGone === true || this.token === undefined) return;
        // A folder can keep its note and still lose objects, for example if it was away for a moment or was put back from a copy.
        if (!(await has(place, earlier))) this.#options.onChanged();
      },
      async *list(folder, after) {
        await requireStore();
        yield* place.list(folder, after);
      },
    };
  }
}

async function has(place: Place, name: string): Promise<boolean> {
  const chunks = (await place.get(name))?.[Symbol.asyncIterator]();
  // A place closes its file only once it has been read from.
  await chunks?.next();
  await chunks?.return?.();
  return chunks !== undefined;
}
