// What the mark at a book's address means for that book.
//
// Every machine has the receipt key, also a stolen one. So a mark with that signature alone only stops payouts, which is
// all that `recover` needs. A mark ends the book if it has the warrant of the off-site key. A lift needs what its mark had.
import type { KeyObject } from "node:crypto";
import type { BookNotes, Note, Notes } from "./notes.ts";
import { keepMark, keepSeen, readKeptMark, readSeen } from "./origin.ts";
import type { SignsOptions } from "./signs-of-life.ts";

export interface MarkOptions extends Pick<SignsOptions, "receiptKey"> {
  readonly dataDir?: string | undefined;
  /** The public halves of the off-site keys. */
  readonly publicKeys?: readonly string[] | undefined;
  /** The book signed with these public keys before. */
  readonly retiredKeys?: () => readonly KeyObject[];
}

export class OwnMark {
  /** This mark has ended the book. It counts even if it vanishes from the store. */
  ending: Note<"ended"> | undefined;
  /** The text of a mark that stops payouts. It counts while the store has it, even if its key is replaced. */
  stop: string | undefined;
  began: Notes["began"] | undefined;
  readonly #options: MarkOptions;
  readonly #hasOrigin: boolean;
  /** The receipt key alone has lifted the mark of this time. */
  #plainLift: number | undefined;

  constructor(options: MarkOptions, hasOrigin: boolean) {
    this.#options = options;
    this.#hasOrigin = hasOrigin;
  }

  /** A book without an off-site key cannot check a warrant. */
  get needsNoWarrant(): boolean {
    return (this.#options.publicKeys ?? []).length === 0;
  }

  /** The node's folder keeps what it has seen, so that neither a restart nor a deleted note undoes it. */
  recall(notes: BookNotes): void {
    const { dataDir } = this.#options;
    if (dataDir === undefined) return;
    ({ began: this.began, stop: this.stop } = readSeen(dataDir, notes.id));
    const kept = notes.parse("ended", readKeptMark(dataDir) ?? "");
    if (kept !== undefined && this.#isGenuine(kept)) this.ending = kept;
  }

  /** Whether the note `began` must be read, because it may lift a mark. */
  awaitsLift(found: Note<"ended"> | undefined): boolean {
    return this.ending !== undefined || (found !== undefined && this.#counts(found));
  }

  /** Takes what one look at the store has found. It counts at once, and the promise waits for the disk. */
  async take(id: string, found: Note<"ended"> | undefined, began: Note<"began"> | undefined): Promise<void> {
    const seen = () => ({ began: this.began, stop: this.stop });
    const before = { ending: this.ending?.text, seen: JSON.stringify(seen()) };
    if (began !== undefined) this.#takeBeginning(began);
    if (this.ending !== undefined && this.#isLifted(this.ending)) this.ending = undefined;
    const mark = found !== undefined && this.#counts(found) ? found : undefined;
    // A restored book that finds the old one alive ends itself, before it has begun.
    const isUnbegun = this.#hasOrigin && this.began === undefined;
    if (mark !== undefined && (this.#hasWarrant(mark) || this.needsNoWarrant || isUnbegun))
      this.ending = mark;
    this.stop = this.ending === undefined ? mark?.text : undefined;
    const { dataDir } = this.#options;
    if (dataDir === undefined) return;
    if (JSON.stringify(seen()) !== before.seen) await keepSeen(dataDir, id, seen());
    if (this.ending?.text !== before.ending) await keepMark(dataDir, this.ending?.text);
  }

  #takeBeginning(note: Note<"began">): void {
    const { receiptKey, retiredKeys } = this.#options;
    const { at, from, replaced, lifts } = note.says;
    if (lifts !== undefined && this.#hasWarrant(note)) {
      if (lifts > (this.began?.lifts ?? Number.NEGATIVE_INFINITY)) this.began = note.says;
    } else if (lifts !== undefined && note.isSignedBy(receiptKey)) {
      this.#plainLift = lifts;
      if (this.needsNoWarrant || (this.ending !== undefined && this.#isLifted(this.ending)))
        this.began = note.says;
    }
    // A book begins only once, and its key may have been replaced since.
    if (
      this.began === undefined &&
      [receiptKey, ...(retiredKeys?.() ?? [])].some((key) => note.isSignedBy(key))
    )
      this.began = { at, from, replaced };
  }

  #counts(mark: Note<"ended">): boolean {
    return (mark.text === this.stop || this.#isGenuine(mark)) && !this.#isLifted(mark);
  }

  /** A warrant stays readable in the store, so a lift spends all earlier ones too. */
  #isLifted(mark: Note<"ended">): boolean {
    const [{ at }, lifts] = [mark.says, this.began?.lifts ?? Number.NEGATIVE_INFINITY];
    return at === lifts || (this.#hasWarrant(mark) ? at < lifts : at === this.#plainLift);
  }

  /** Whoever can only write to the store must not be able to stop the book. */
  #isGenuine(mark: Note<"ended">): boolean {
    return mark.isSignedBy(this.#options.receiptKey) || this.#hasWarrant(mark);
  }

  #hasWarrant(note: Note<"ended" | "began">): boolean {
    return note.hasWarrantOf(this.#options.publicKeys ?? []);
  }
}
