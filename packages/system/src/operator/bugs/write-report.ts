import { restoreBook } from "@quorumbook/betting-core";
import { disguise, encodeCommand } from "@quorumbook/betting-core/internal";
import { type FailureHead, VERSION, writeFailureFile } from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";
import { BOOK_OPTIONS } from "../offline/book-options.ts";
import { attempt, type Place } from "./attempt.ts";
import type { FailedEntry } from "./find-failure.ts";

export interface ReportHead extends FailureHead {
  readonly node: string;
  /** Where the real book has thrown. It is null if the entry did not fail when the report was written. */
  readonly place: Place | null;
  /** What the disguised book has thrown at the same place, or null. The real message may quote a real text. */
  readonly message: string | null;
}

/** Tries the entry on the real book, which is unusable afterwards, and on the book as the report has it. */
export async function writeReport(path: string, { book, command, entry }: FailedEntry): Promise<ReportHead> {
  const disguised = await disguise(book, command, BOOK_OPTIONS);
  const snapshot = await Array.fromAsync(disguised.snapshot.encode());
  const real = attempt(book, command, entry);
  if (real.place === undefined && real.answer === "refused with set_aside") {
    throw new CommandError(
      `entry ${entry.index} was not tried, because its rule had failed before. Run bug-report without a number`,
    );
  }
  const copy = attempt(await restoreBook(snapshot, BOOK_OPTIONS), disguised.command, entry);
  const isSame = copy.place !== undefined && JSON.stringify(copy.place) === JSON.stringify(real.place);
  const head: ReportHead = {
    release: VERSION,
    node: process.version,
    entry,
    command: Buffer.from(encodeCommand(disguised.command)).toString("base64"),
    place: real.place ?? null,
    message: isSame ? copy.message : null,
  };
  await writeFailureFile(path, head, snapshot);
  return head;
}
