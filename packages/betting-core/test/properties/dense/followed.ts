// A program that follows the list of changes agrees with the book whenever no rows are pending. What it has read never changes.

import { deepEqual, ok } from "node:assert/strict";
import { Follower } from "../../changes/follower.ts";
import type { Stage, Watcher } from "./stage.ts";

export function followed(stage: Stage): Watcher {
  const follower = new Follower();
  let compared = 0;
  return {
    afterEntry({ entry }) {
      const { items } = follower.follow(stage.book, 1 + (entry.index % 4));
      // A change that has no item shows at the next comparison.
      if (items.length > compared && follower.compareWith(stage.book)) compared = items.length;
    },
    atEnd() {
      ok(follower.follow(stage.book).compareWith(stage.book));
      deepEqual(new Follower().follow(stage.book).items, follower.items, "the list of changes, read again");
      for (const { content } of follower.items) stage.met.add(`the change ${content.type}`);
    },
  };
}
