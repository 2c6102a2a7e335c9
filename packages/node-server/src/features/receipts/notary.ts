// Signs checkpoints of the history. The book holds only committed commands, so a checkpoint is final and equal on all
// nodes.
import { type KeyObject, sign } from "node:crypto";
import {
  type BetId,
  type Book,
  checkpointBody,
  makeReceipt,
  type Receipt,
  type RetiredKey,
  signedCheckpoint,
} from "@quorumbook/betting-core";
import { verifierKeyOf } from "../../security/receipt-key.ts";

/** This many leaves are hashed in one go, which takes some 5 ms. Between two slices, the node does other work. */
const SLICE_LEAVES = 2_000;
/** The public checkpoint is signed again at most once in this time. */
const FRESH_MS = 1_000;

export interface SignedCheckpoint {
  readonly size: number;
  /** The root has 32 bytes. */
  readonly root: Uint8Array;
  /** The note is the checkpoint as signed text. */
  readonly note: string;
}

/** A receipt as a route sends it. */
export interface IssuedReceipt extends Receipt {
  readonly path: string[];
  readonly keys?: { readonly key: string; readonly retired: RetiredKey[] };
}

export interface NotaryOptions {
  /** Returns the book as it is now. */
  readonly book: () => Book;
  /** This is a private Ed25519 key. */
  readonly key: KeyObject;
  readonly retired?: readonly RetiredKey[] | undefined;
  /** This name stands for the history and the key. It is printable, and has no space or plus. */
  readonly origin: string;
  /** Returns monotonic milliseconds. */
  readonly now: () => number;
}

export class Notary {
  /** This is the public key with its name, as `verifyReceipt` takes it. */
  verifierKey: string;
  #options: NotaryOptions;
  #newest: (SignedCheckpoint & { readonly madeAt: number }) | undefined;

  constructor(options: NotaryOptions) {
    this.#options = options;
    this.verifierKey = verifierKeyOf(options.key, options.origin);
  }

  /** These keys signed before, the oldest first. */
  get retired(): readonly RetiredKey[] {
    return this.#options.retired ?? [];
  }

  replaceKey(key: KeyObject, retired: NotaryOptions["retired"]): void {
    this.#options = { ...this.#options, key, retired };
    this.verifierKey = verifierKeyOf(key, this.#options.origin);
    this.#newest = undefined;
  }

  /** The checkpoint covers everything that this node had applied a second ago. */
  async checkpoint(): Promise<SignedCheckpoint> {
    return await this.#atLeast(0);
  }

  /** @returns undefined where the book has no such bet */
  async receipt(bet: BetId): Promise<IssuedReceipt | undefined> {
    const { book } = this.#options;
    if (book().bet(bet) === undefined) return undefined;
    const { size, note } = await this.#atLeast(book().history.leafIndexOf(bet) + 1);
    return this.#issued(makeReceipt(book(), bet, size, note));
  }

  /** @returns undefined where the book has no such multiple */
  async multipleReceipt(id: number): Promise<IssuedReceipt | undefined> {
    const { book } = this.#options;
    const leafIndex = book().multiples.leafIndexOf(id);
    if (leafIndex === undefined) return undefined;
    const { size, note } = await this.#atLeast(leafIndex + 1);
    return this.#issued(book().multiples.receipt(id, size, note));
  }

  /** With the handovers, a receipt verifies under any key that its holder has kept. */
  #issued(receipt: Omit<Receipt, "keys"> | undefined): IssuedReceipt | undefined {
    const keys = { key: this.verifierKey, retired: [...this.retired] };
    return receipt && { ...receipt, path: [...receipt.path], ...(keys.retired.length > 0 && { keys }) };
  }

  async #atLeast(size: number): Promise<SignedCheckpoint> {
    const { book, now } = this.#options;
    const covers = (newest = this.#newest) =>
      newest !== undefined &&
      newest.size >= size &&
      (size > 0 || newest.size === book().history.size || now() - newest.madeAt < FRESH_MS);
    while (!covers() && book().history.hash(SLICE_LEAVES) > 0) await new Promise(setImmediate);
    const newest = this.#newest;
    if (newest !== undefined && covers(newest)) return newest;
    return this.#sign();
  }

  #sign(): SignedCheckpoint {
    const { book, key, origin, now } = this.#options;
    const { history } = book();
    const { size } = history;
    const root = history.root();
    const body = checkpointBody({ origin, size, root });
    const note = signedCheckpoint(body, this.verifierKey, sign(null, Buffer.from(body), key));
    this.#newest = { size, root, note, madeAt: now() };
    return this.#newest;
  }
}

/** Returns the name of a cluster's history. */
export function originOf(clusterId: string): string {
  return `quorumbook/${encodeURIComponent(clusterId)}`;
}
