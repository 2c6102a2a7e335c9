import type { Applied, Book, Command, Entry, NumberedBet } from "@quorumbook/betting-core";

/** Works like `book.applyAll`. If a command stops the book, the error's message names its entry. */
export function applyNamingFailure(
  book: Book,
  commands: readonly (Command | NumberedBet)[],
  entry: Entry,
  told?: (applied: Applied, place: number) => void,
): readonly Applied[] {
  let done = 0;
  try {
    return book.applyAll(commands, entry, (applied, place) => {
      told?.(applied, place);
      done = place + 1;
    });
  } catch (error) {
    throw namingEntry(error, entry.index + done);
  }
}

/** Adds the index to the message. The error keeps its class and code, by which callers recognise it. */
export function namingEntry(error: unknown, index: number): unknown {
  if (error instanceof Error)
    Reflect.set(error, "message", `${error.message} (entry ${index} cannot be applied)`);
  return error;
}
