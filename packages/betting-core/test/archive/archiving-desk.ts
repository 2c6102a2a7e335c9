// A book that archives into memory, driven as a node drives it. Reading a file during `apply` fails the test.

import {
  type Applied,
  type ArchivePolicy,
  type Book,
  type BookConfig,
  type Command,
  BOOK_VERSION,
  createBook,
  decodeCommand,
  encodeCommand,
  logIndex,
  type Subject,
  unixMillis,
} from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { answerOf, Desk, GIFT, type Plain } from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";
import { MemoryFiles } from "./memory-files.ts";

export class ArchivingDesk extends Desk {
  override readonly book: Book;
  readonly files = new MemoryFiles();
  policy: ArchivePolicy = { rows: 16 };
  /** Called after each entry of the log. */
  onEntry: (command: Command, applied: Applied) => void = () => undefined;

  constructor(config: Partial<Plain<BookConfig>> = {}, version: number = BOOK_VERSION) {
    super(config);
    const rules = { welcome: { amount: GIFT, stakeFirst: false } };
    this.book = createBook(
      { openingBankroll: 10_000_000_000, ...(version > 2 && { version }), rules, ...config } as BookConfig,
      {
        archive: this.files,
      },
    );
  }

  /** Answers from the archive, or recalls and repeats. */
  override apply(sent: Command): Applied {
    const applied = this.log(sent);
    if (answerOf(applied) !== "archived") return applied;
    const answer = this.book.archive.answer(sent);
    if (answer !== undefined) return answer;
    for (const id of this.book.archive.gamesAtRest(sent as Subject)) {
      for (const part of this.book.archive.recall(id)) if (part !== undefined) this.log(part);
    }
    return this.log(sent);
  }

  /** One entry, with neither files nor cached blocks. */
  log(sent: Command): Applied {
    const command = decodeCommand(encodeCommand(sent));
    stateOf.get(this.book)?.files.clear();
    this.files.isReadable = false;
    const applied = this.book.apply(command, {
      index: logIndex(this.book.index + 1),
      at: unixMillis(this.now),
    });
    this.files.isReadable = true;
    this.onEntry(command, applied);
    return applied;
  }

  /** Lets days pass, and stores all segments that are due then. */
  age(days: number): void {
    this.now += days * DAY;
    do this.accept("expire", { actor: "system" });
    while (this.book.tickDue(unixMillis(this.now)));
    while (this.storeNext());
  }

  /** @returns whether a segment was due */
  storeNext(): boolean {
    const draft = this.book.archive.next(this.policy);
    if (draft !== undefined)
      this.log(draft.stored({ hash: this.files.write(draft), node: "a", voters: ["a"] }));
    return draft !== undefined;
  }
}
