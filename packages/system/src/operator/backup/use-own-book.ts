import { join } from "node:path";
import { isEmptyBook, readWatched } from "@quorumbook/node-server/operations";
import { readDataDir } from "../../config/settings.ts";
import { readMarker } from "../../data-folder/data-folder.ts";
import { membersOf } from "../../data-folder/members.ts";
import { booksTable, SeveralBooks } from "./choose-book.ts";
import { type SourceOptions, useSource } from "./open-source.ts";
import type { Restorable } from "./restorable.ts";

/**
 * Like `useSource`, but among several books it takes the one in the current folder. An empty book does not count,
 * because it may stand in the place of a lost one.
 */
export async function useOwnBook(
  source: string,
  options: SourceOptions,
  context: Parameters<typeof useSource>[2],
  use: (state: Restorable) => Promise<void>,
): Promise<void> {
  try {
    await useSource(source, options, context, async (opened) => use(await opened.state()));
  } catch (error) {
    if (!(error instanceof SeveralBooks) || typeof options.book === "string") throw error;
    const ids = bookIdsIn(readDataDir(context.env));
    const own = error.books.find(({ copy, end }) => end > 0 && ids.includes(copy.id));
    if (own === undefined) throw error;
    await useSource(source, { ...options, book: own.copy.id }, context, async (opened) => {
      const state = await opened.state();
      if (isEmptyBook(state.book)) throw error;
      const others = booksTable(error.books.filter((one) => one !== own));
      context.progress(
        `book ${own.copy.id} is this folder's. To verify one of the others at this address, add --book ID:\n${others}`,
      );
      await use(state);
    });
  }
}

function bookIdsIn(dataDir: string): string[] {
  const marker = readMarker(dataDir);
  return marker === undefined
    ? []
    : membersOf(marker).flatMap(({ name }) => readWatched(join(dataDir, name))?.bookId ?? []);
}
