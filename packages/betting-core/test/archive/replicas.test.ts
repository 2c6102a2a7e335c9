// @module-tag long
// A simulation of three replicas that archive one log. By seed, they lag, crash while they write, have full disks, lose
// files, and get their reports into the log late or twice.

import { deepStrictEqual, ok } from "node:assert/strict";
import { expect, it } from "vitest";
import {
  ArchiveError,
  type Book,
  BOOK_VERSION,
  type Command,
  checkArchive,
  checkBook,
  createBook,
  type Entry,
  minorUnits,
  restoreBook,
  type SegmentDraft,
  type StoreSegment,
  userId,
} from "../../src/index.ts";
import { command, Desk } from "../contract/desk.ts";
import { RandomLife, USERS } from "../contract/random-life.ts";
import { collect, DAY } from "../fixtures.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";
import { Random } from "../support/random.ts";
import { ArchivingDesk } from "./archiving-desk.ts";
import { MemoryFiles } from "./memory-files.ts";

const CONFIG = { openingBankroll: minorUnits(2_000_000), rules: {}, version: BOOK_VERSION };
const VOTERS = ["a", "b", "c"];
const POLICY = { rows: 12 };

interface Logged {
  readonly command: Command;
  readonly entry: Entry;
  readonly digest: string;
}

class Replica {
  readonly node: string;
  readonly disk = new MemoryFiles();
  book: Book = createBook(CONFIG, { archive: this.disk });
  isFull = false;
  #snapshot: Uint8Array[] | undefined;
  #writing:
    | { draft: SegmentDraft; steps: ReturnType<SegmentDraft["blocks"]>; done: Uint8Array[] }
    | undefined;

  constructor(node: string) {
    this.node = node;
  }

  follow(log: readonly Logged[], count: number): void {
    for (const { command: logged, entry, digest } of log.slice(this.book.index, this.book.index + count)) {
      this.book.apply(logged, entry);
      deepStrictEqual(this.book.digest(), digest);
    }
  }

  /** Writes some blocks. @returns the report, once the file is whole */
  write(count: number): StoreSegment | undefined {
    const draft = this.#writing?.draft ?? this.book.archive.next(POLICY);
    if (draft === undefined || this.isFull) return undefined;
    const { steps, done } = (this.#writing ??= { draft, steps: draft.blocks(), done: [] });
    try {
      for (let step = 0; step < count; step++) {
        const next = steps.next();
        if (next.value !== undefined) done.push(next.value);
        if (next.done !== true) continue;
        this.#writing = undefined;
        const hash = this.disk.write({
          blocks: function* () {
            yield* done;
          },
        });
        return draft.stored({ hash, node: this.node, voters: VOTERS });
      }
    } catch (error) {
      if (!(error instanceof ArchiveError)) throw error;
      this.#writing = undefined;
    }
    return undefined;
  }

  fetch(from: Replica): void {
    for (const { hash } of this.isFull ? [] : this.book.archive.segments) {
      const file = from.disk.byHash.get(hash);
      if (file !== undefined) this.disk.byHash.set(hash, file);
    }
  }

  async takeSnapshot(): Promise<void> {
    this.#snapshot = await collect(this.book.snapshot().encode());
  }

  async crash(): Promise<void> {
    const options = { archive: this.disk };
    this.#writing = undefined;
    this.book =
      this.#snapshot === undefined ? createBook(CONFIG, options) : await restoreBook(this.#snapshot, options);
  }
}

async function simulate(seed: number, seen: Set<string>): Promise<void> {
  const random = new Random(seed);
  const replicas = VOTERS.map((node) => new Replica(node));
  // This book orders the log. It reads any replica's files, as a node does that borrows blocks.
  const desk = new ArchivingDesk(CONFIG);
  const plain = new Desk(CONFIG).book;
  const log: Logged[] = [];
  const inFlight: StoreSegment[] = [];
  const holders = (hash: string) => replicas.filter(({ disk }) => disk.byHash.has(hash));
  desk.onEntry = (logged, { outcome }) => {
    log.push({
      command: logged,
      entry: { index: desk.book.index, at: desk.book.at },
      digest: desk.book.digest(),
    });
    if (logged.type !== "storeSegment" || !("changed" in outcome) || !outcome.changed) return;
    const [first, second] = holders(logged.hash);
    ok(first !== undefined && second !== undefined, "rows left memory before a majority had their file");
    desk.files.byHash.set(logged.hash, first.disk.byHash.get(logged.hash)!);
    seen.add(`stored with ${holders(logged.hash).length} files`);
  };
  const step = (sent: Command): void => {
    desk.apply(sent);
    plain.apply(sent, { index: desk.book.index, at: desk.book.at });
  };
  const life = new RandomLife(desk, seed, { everything: true, force: true });
  for (const next of life.commands(4)) {
    step(next);
    const { games } = plain.totals();
    if (games > 0 && random.below(10) === 0) step(life.revisit(desk.game(1 + random.below(games))));
    if (random.below(20) === 0) {
      desk.now += random.below(30) * DAY;
      step(command("expire", { actor: "system" }));
    }
    for (const replica of replicas) {
      replica.follow(log, random.below(12));
      const report = replica.write(random.below(10));
      if (report !== undefined) inFlight.push(...Array.from({ length: random.below(3) }, () => report));
      if (random.below(60) === 0) replica.isFull = !replica.isFull && random.below(2) === 0;
      if (random.below(10) === 0) replica.fetch(random.pick(replicas));
      if (random.below(40) === 0) await replica.takeSnapshot();
      if (random.below(80) === 0) await replica.crash();
    }
    while (inFlight.length > 0 && random.below(4) > 0)
      desk.log(inFlight.splice(random.below(inFlight.length), 1)[0]!);
    const { hash = "" } = random.pick([...desk.book.archive.segments, undefined]) ?? {};
    if (holders(hash).length > 1 && random.pick(replicas).disk.byHash.delete(hash))
      seen.add("a file was lost");
  }
  const answers = (book: Book) => [
    book.games({ limit: 200 }),
    book.bets({ limit: 200 }),
    USERS.map((user) => book.transactions(userId(user), { limit: 200 })),
  ];
  for (const replica of replicas) {
    replica.isFull = false;
    replica.follow(log, log.length);
    for (const other of replicas) replica.fetch(other);
    checkBook(replica.book);
    checkArchive(replica.book);
    deepStrictEqual(answers(replica.book), answers(plain));
  }
}

it("rows leave only when a majority has them, digests stay equal, and nothing is lost", {
  timeout: PATIENCE_MS,
}, async () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= budget(20, 2000, 1); seed++) {
    await simulate(seed, seen).catch((cause: unknown) => {
      throw new Error(`Seed ${seed} failed`, { cause });
    });
  }
  expect([...seen].toSorted()).toEqual(["a file was lost", "stored with 2 files", "stored with 3 files"]);
});
