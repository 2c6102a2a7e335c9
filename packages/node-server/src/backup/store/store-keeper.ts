// Writes the book's record of its store: when it has none, when most voters have a new address, and when a person accepts an empty store.
//
// The absence of a fencing marker means something only in the right storage. So the log and the storage hold the same
// token, and a node that does not find it neither uploads nor pays. A move needs a majority of the voters, so that one
// machine with another address cannot move the lease on payouts to other storage.
import { hash, type KeyObject } from "node:crypto";
import { backoffMs, type Item, type Job, type StoreRecord } from "@quorumbook/server-kit";
import type { NodeAnswer } from "../../features/cluster/schemas.ts";
import type { AcceptedStore } from "../../outage/brake-file.ts";
import type { ReplicatedLog } from "../../replication/log/replicated-log.ts";
import { BookCopy } from "../book-copy.ts";
import type { Place } from "../places/port.ts";
import { BookNotes, noteText } from "../succession/notes.ts";
import { otherBooksItem } from "./empty-book.ts";
import type { KnownStore } from "./known-store.ts";
import { leaveNote } from "./leave-note.ts";

/** Even an idle node looks this often whether its folder is still mounted. */
const FOLDER_READ_MS = 5_000;
/** A former store that takes no note is asked ever more rarely. */
const NOTE_RETRY_MS = 5_000;
const NOTE_RETRY_MS_MAX = 300_000;
const LEFT_KEPT = 8;
/** A folder can be mounted or unmounted at any time. */
const DISK_LOOK_MS = 15_000;

export interface StoreKeeperOptions {
  readonly store: KnownStore;
  /** This is the store without its guard. */
  readonly place: Place | undefined;
  readonly placeAt: (address: string) => Place;
  readonly log: Pick<ReplicatedLog, "status" | "now" | "sharedFiles">;
  readonly dataDir?: string | undefined;
  readonly peers: () => ReadonlyMap<string, Pick<NodeAnswer, "reachable" | "store">>;
  readonly receiptKey: () => KeyObject;
  /** Whether the book began here, and is still empty. */
  readonly isNewBook?: () => boolean;
  readonly onWarning?: (message: string) => void;
  readonly record: {
    read(): StoreRecord | undefined;
    /** Returns the book's id if the book can take a record now. */
    writableAs(): string | undefined;
    /** @throws if the record has changed since `last` */
    replace(last: StoreRecord | undefined, next: StoreRecord): Promise<void>;
  };
}

export class StoreKeeper {
  /** Whether the store was last found on the disk of the node's own folder. */
  isOnOwnDisk = false;
  /** A new book lists them once. */
  #otherBooks: readonly string[] | undefined;
  #diskLookedAt = Number.NEGATIVE_INFINITY;
  readonly #options: StoreKeeperOptions;
  /** The attempts at each unwritten note. No second one begins while a store hangs. */
  #tries = new Map<string, { count: number; nextAt: number }>();
  readonly job: Job = {
    name: "backup-store",
    purpose: "keep track of the backup storage",
    subject: "backup",
    everyMs: 250,
    retryMs: 1_000,
    quietMs: 10_000,
    run: () => this.step(),
  };

  constructor(options: StoreKeeperOptions) {
    this.#options = options;
  }

  async step(): Promise<void> {
    const { store, place, record, log } = this.#options;
    await store.look(place?.failsIfGone === true ? Number.POSITIVE_INFINITY : FOLDER_READ_MS);
    await this.#compareDisks();
    const [known, bookId] = [record.read(), record.writableAs()];
    if (bookId === undefined) return;
    if (log.status().role === "leader") {
      if (await this.#isDue(known, bookId)) await this.#adopt(known, bookId);
      else if (known?.address === store.address) this.#leaveNotes(known);
    }
    if (this.#otherBooks === undefined) await this.#listOtherBooks(bookId);
  }

  findings(): Item[] {
    const others = this.#otherBooks ?? [];
    return others.length > 0 && this.#options.isNewBook?.() === true ? [otherBooksItem(others)] : [];
  }

  /** A person says that what the book misses is lost: its store if that is gone, or else the former stores that lack their note. */
  async accept(): Promise<AcceptedStore | { readonly refusal: string }> {
    const { store, place, record, peers } = this.#options;
    await store.look(0);
    const [known, bookId] = [record.read(), record.writableAs()];
    if (known === undefined || bookId === undefined)
      return {
        refusal:
          "This book has no record of its backup storage. It has no continuous backup, or has not reached it yet.",
      };
    if (store.fault === undefined) {
      if (known.left.length > 0) await record.replace(known, { ...known, left: [] });
      return { address: store.address, isNew: false, givenUp: known.left.map(({ address }) => address) };
    }
    if (known.address !== store.address && !this.#mostAgree())
      return {
        refusal:
          "Most nodes have another QUORUMBOOK_BACKUP_URL than this one. Give all nodes the same value.",
      };
    // All nodes see the same bucket, but an idle one may not have looked yet.
    const [seer] = [...peers()].find(([, peer]) => this.#agrees(peer) && !peer.store?.fault) ?? [];
    if (seer !== undefined && place?.failsIfGone !== true)
      return {
        refusal: `${seer} still finds the backup storage, so it is not lost. Mount it on this machine.`,
      };
    await this.#adopt(known, bookId);
    return { address: store.address, isNew: true, givenUp: [] };
  }

  async #listOtherBooks(bookId: string): Promise<void> {
    const { place, log, isNewBook, onWarning } = this.#options;
    const all = place !== undefined && isNewBook?.() === true ? await BookCopy.allIn(place) : [];
    this.#otherBooks = all.map(({ id }) => id).filter((id) => id !== bookId);
    if (log.status().role === "leader")
      for (const { text, remedy } of this.findings()) onWarning?.(`${text} ${remedy}`);
  }

  async #compareDisks(): Promise<void> {
    const { place, dataDir, store } = this.#options;
    // A new folder exists only once the book has taken it.
    if (dataDir === undefined || store.token === undefined) return;
    if (performance.now() < this.#diskLookedAt + DISK_LOOK_MS) return;
    this.isOnOwnDisk = (await place?.sharesDiskWith?.(dataDir)) ?? false;
    this.#diskLookedAt = performance.now();
  }

  async #isDue(known: StoreRecord | undefined, bookId: string): Promise<boolean> {
    const { store, place } = this.#options;
    if (known === undefined) return place !== undefined;
    // Neither a machine that tries a new address first, nor one that has missed a move, takes the backup along.
    if (known.address === store.address ? known.bookId === bookId : !this.#mostAgree()) return false;
    // Neither `recover` nor a move there and back makes an empty folder the store.
    const earlier = [known, ...known.left].find(({ address }) => address === store.address);
    if (place === undefined || earlier === undefined) return true;
    if ((await new BookNotes(place, earlier.bookId).read("store")) !== undefined) return true;
    throw new Error(store.fault);
  }

  #mostAgree(): boolean {
    const { log, peers } = this.#options;
    const { nodeId: own, members } = log.status();
    // On NATS, nodes need not know each other's addresses.
    const isKnown = (id: string): boolean =>
      log.sharedFiles === undefined || peers().get(id)?.reachable === true;
    const others = members.filter(({ nodeId, voter }) => nodeId !== own && voter && isKnown(nodeId));
    return 2 * others.filter(({ nodeId }) => this.#agrees(peers().get(nodeId))).length >= others.length;
  }

  #agrees(peer: Pick<NodeAnswer, "reachable" | "store"> | undefined): boolean {
    return peer?.reachable === true && peer.store?.addressHash === this.#options.store.report?.addressHash;
  }

  async #adopt(known: StoreRecord | undefined, bookId: string): Promise<void> {
    const { store, place, record, log, receiptKey } = this.#options;
    const [{ address }, at] = [store, Math.floor(log.now())];
    // Two leaders that both do this write the same token.
    const token = hash("sha256", JSON.stringify([known?.token, bookId, address])).slice(0, 32);
    if (place !== undefined) await new BookNotes(place, bookId).write("store", { at, token }, receiptKey());
    const left = (known?.left ?? []).filter((one) => one.address !== address);
    if (known?.address && known.address !== address) {
      const note = noteText(known.bookId, "store", { at, movedTo: address }, receiptKey());
      left.push({ address: known.address, bookId: known.bookId, note });
    }
    await record.replace(known, { ...known, bookId, address, token, left: left.slice(-LEFT_KEPT) });
    this.#diskLookedAt = Number.NEGATIVE_INFINITY;
    await store.look(0);
  }

  /** A former store may be dead or hang, which must hold nothing up. The check names each note that is still unwritten. */
  #leaveNotes(known: StoreRecord): void {
    const { placeAt, store, record } = this.#options;
    const earlier = this.#tries;
    this.#tries = new Map();
    for (const former of known.left) {
      const tries = earlier.get(former.note) ?? { count: 0, nextAt: 0 };
      this.#tries.set(former.note, tries);
      if (performance.now() < tries.nextAt) continue;
      tries.nextAt = Number.POSITIVE_INFINITY;
      const attempt = async (): Promise<void> => {
        await leaveNote(placeAt(former.address), former, { place: store.place, token: known.token });
        await record.replace(known, { ...known, left: known.left.filter((one) => one !== former) });
      };
      attempt().catch(() => {
        tries.nextAt = performance.now() + backoffMs(++tries.count, NOTE_RETRY_MS, NOTE_RETRY_MS_MAX);
      });
    }
  }
}
