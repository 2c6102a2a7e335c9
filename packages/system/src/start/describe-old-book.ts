// What `start --fresh` says about the book that it has moved aside.
import { join } from "node:path";
import { readWatched } from "@quorumbook/node-server/operations";
import { shellWord } from "@quorumbook/raft-store/platform";
import { readMarker } from "../data-folder/data-folder.ts";
import { bytesIn } from "../data-folder/folder-size.ts";
import { membersOf } from "../data-folder/members.ts";
import { isPrunable, PLAY_COPIES_KEPT } from "../data-folder/old-books.ts";
import { commandFor } from "../data-folder/this-book.ts";
import { typedCommand } from "../lib/typed-command.ts";

/** @param pruned the older copies that were deleted */
export async function describeOldBook(
  copy: string,
  pruned: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<string> {
  const marker = readMarker(copy);
  const mebibytes = Math.max(0.1, (await bytesIn(copy)) / (1 << 20)).toFixed(1);
  // Only a node that has had a backup notes its book's id. The storage may have the books of earlier starts too.
  const [bookId] =
    env["QUORUMBOOK_BACKUP_URL"] && marker !== undefined
      ? membersOf(marker).flatMap(({ name }) => readWatched(join(copy, name))?.bookId ?? [])
      : [];
  return [
    `the old book (${mebibytes} MiB) has moved to ${copy}`,
    ...(bookId !== undefined
      ? [
          "To get it back, stop the new book before it takes a bet, and type:",
          `  ${typedCommand(`recover --book ${bookId}`)}`,
        ]
      : [
          "To get it back, stop the new book, and type:",
          `  ${commandFor(copy, marker?.log === "nats" ? "start --nats" : "start")}`,
        ]),
    "Erasing a customer does not reach this copy. To delete it, type:",
    `  rm -r ${shellWord(copy)}`,
    ...(isPrunable(copy) ? [`Of such play-money books, the latest ${PLAY_COPIES_KEPT} are kept.`] : []),
    ...pruned.map((older) => `${older} was deleted.`),
    ...(env["DATABASE_URL"]
      ? ["The accounts in DATABASE_URL were not moved, so the new book has them too."]
      : []),
  ].join("\n  ");
}
