// A book on a simulated clock, with the duties of a node: ticks, hashing, segments and recalls.
import { Readable } from "node:stream";
import {
  type AcceptedOutcome,
  type Applied,
  type Book,
  BOOK_VERSION,
  type BookConfig,
  type Command,
  type CommandOf,
  type CommandType,
  createBook,
  type Entry,
  logIndex,
  minorUnits,
  SYSTEM,
  unixMillis,
} from "@quorumbook/betting-core";
import type { ArchiveFolder } from "@quorumbook/node-server/archive";

export const DAY_MS = 86_400_000;
/** It covers the margins of a week of matches, also at some million bets a day. */
const BANKROLL = 10_000_000_000_000;
const TICK_MS = 20;

export class Desk {
  readonly book: Book;
  /** The simulated clock. */
  now: number;
  /** CPU time of each entry that stored a segment. */
  readonly storeMs: number[] = [];
  readonly #folder: ArchiveFolder;

  constructor(folder: ArchiveFolder, now: number, config: Partial<BookConfig> = {}) {
    this.#folder = folder;
    this.now = now;
    this.book = createBook(
      { openingBankroll: minorUnits(BANKROLL), version: BOOK_VERSION, rules: {}, ...config },
      { archive: folder },
    );
    this.accept({ type: "saltHistory", actor: SYSTEM, secret: "5a".repeat(32) });
  }

  /** @throws if the command is refused */
  accept<Type extends CommandType>(command: CommandOf<Type> & { type: Type }): AcceptedOutcome<Type> {
    const { outcome } = this.book.apply<Type>(command, this.#entry());
    if (outcome.status !== "accepted")
      throw new Error(`${JSON.stringify(command)} was answered with ${JSON.stringify(outcome)}`);
    return outcome;
  }

  applyAll(commands: readonly Command[]): readonly Applied[] {
    const applied = this.book.applyAll(commands, this.#entry());
    this.book.history.hash(Number.POSITIVE_INFINITY);
    return applied;
  }

  tick(): void {
    for (; this.book.tickDue(unixMillis(this.now)); this.now += TICK_MS)
      this.accept({ type: "expire", actor: SYSTEM });
  }

  recall(fixtureId: number): void {
    for (const id of this.book.archive.gamesAtRest({ fixtureId })) {
      for (const part of this.book.archive.recall(id)) if (part !== undefined) this.accept(part);
    }
  }

  /** Writes and stores the segments that are due. */
  async archive(): Promise<void> {
    const { archive } = this.book;
    for (let draft = archive.next(); draft !== undefined; draft = archive.next()) {
      const blocks = Readable.from([...draft.blocks()].filter((block) => block !== undefined));
      const hash = await this.#folder.write(draft.number, blocks);
      const before = process.threadCpuUsage();
      this.accept(draft.stored({ hash, node: "node1", voters: ["node1"] }));
      const { user, system } = process.threadCpuUsage(before);
      this.storeMs.push((user + system) / 1e3);
    }
  }

  #entry(): Entry {
    return { index: logIndex(this.book.index + 1), at: unixMillis(this.now) };
  }
}
