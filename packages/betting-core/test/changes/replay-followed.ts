// Replays a recorded log, with the files of its archive, while a follower reads the list of changes.

import { deepEqual } from "node:assert/strict";
import { stateOf } from "../../src/all-features/state-of.ts";
import { planSegment } from "../../src/features/archive/plan-segment.ts";
import { segmentBlocks } from "../../src/features/archive/segment-blocks.ts";
import { type BookConfig, createBook, decodeLogged, type Entry } from "../../src/index.ts";
import { Follower } from "./follower.ts";

type Logged = readonly [index: number, at: number, version: number, hex: string];

/** It stops before segments are deleted. @returns whether the follower was compared with the book, which it is unless rows are pending */
export function replayFollowed(config: BookConfig | undefined, log: readonly Logged[]): boolean {
  const files = new Map<number, Uint8Array[]>();
  const book = createBook(config, { archive: { read: ({ number }, block) => files.get(number)![block]! } });
  const state = stateOf.get(book)!;
  const follower = new Follower();
  for (const [index, at, version, hex] of log) {
    const command = decodeLogged(Buffer.from(hex, "hex"));
    if (command.type === "forgetArchive") break;
    if (command.type === "storeSegment") {
      const plan = planSegment(state, command.before, command.rows);
      if (plan?.name === command.plan)
        files.set(
          plan.extent.number,
          [...segmentBlocks(state, plan)].filter((block) => block !== undefined),
        );
    }
    book.applyAll([command], { index, at, version } as Entry);
    follower.follow(book);
  }
  // Until a book notes its id, the node supplies it.
  const withoutIds = ({ items }: Follower) => items.map((item) => ({ ...item, bookId: undefined }));
  deepEqual(withoutIds(new Follower().follow(book, 7)), withoutIds(follower), "the list, read again");
  return follower.compareWith(book);
}
