// A large book stores its columns as they are in memory, with their digests and its most expensive indexes. So a
// restart neither parses nor hashes their rows. A small book stores rows as text, which is more compact there.
//
// The images of tables are the only copy of their rows. The image of an index is a cache, which a reader may ignore.

import { Image, type Transferable } from "../base/columns/image.ts";
import { CodecError } from "../base/errors.ts";
import { atOnce, type Steps } from "../base/steps.ts";
import type { KernelState } from "../state.ts";
import type { Images } from "./image-codec.ts";
import type { StoredList } from "./stored-list.ts";
import { tablesOf } from "./tables.ts";

/** Data that follows from the rows. */
export interface StoredIndex extends Transferable {
  /** Names its image, and is shown to the operator. */
  readonly name: string;
  /** Builds the empty index from the rows. */
  fill(): Steps<unknown>;
  /** Whether the index agrees with the rows. The book must not change meanwhile. */
  verify(): Steps<boolean>;
}

const KERNEL = "kernel";
/** Raise the number when an index changes its layout or meaning. Other releases then rebuild theirs. */
const INDEXES = "indexes 2";

/** O(pages). */
export function saveImages(state: KernelState): Images {
  const images: Images = new Map();
  const begin = (name: string): Image => {
    const image = new Image();
    images.set(name, image.items);
    return image;
  };
  transferKernel(state, begin(KERNEL));
  for (const list of state.lists) {
    if (list.isUnused?.() === true) continue;
    const steps = list.transfer?.(begin(nameOf(list)));
    if (steps !== undefined) atOnce(steps);
  }
  for (const index of state.features.indexesOf(state)) index.transfer(begin(`${INDEXES}: ${index.name}`));
  return images;
}

/** @returns the lists that had an image */
export function* loadTables(state: KernelState, images: Images): Steps<Set<StoredList>> {
  transferKernel(state, new Image(images.get(KERNEL) ?? []));
  const loaded = new Set<StoredList>();
  for (const [name, items] of images) {
    if (!name.startsWith("list ")) continue;
    const list = state.lists.find((each) => nameOf(each) === name);
    if (list?.transfer === undefined)
      throw new CodecError("CODEC_MALFORMED", `the snapshot has the unknown ${name}`);
    yield;
    yield* list.transfer(new Image(items)) ?? [];
    loaded.add(list);
  }
  return loaded;
}

/** An index that has no image of this layout is built from the rows. */
export function* loadIndexes(state: KernelState, images: Images | undefined): Steps {
  for (const index of state.features.indexesOf(state)) {
    const items = images?.get(`${INDEXES}: ${index.name}`);
    if (items === undefined) yield* index.fill();
    else index.transfer(new Image(items));
    yield;
  }
}

function transferKernel(state: KernelState, image: Image): void {
  const { accounts, audit, bets, history, ledger, requests } = state;
  for (const { columns } of tablesOf(state)) image.all(...columns);
  image.all(accounts.limits, audit, bets.digest, ledger.digest, requests.digest, history.digest);
}

function nameOf({ section }: StoredList): string {
  return `list ${section}`;
}
