// What a disk has been told and has not stored yet. The kernel never writes back by itself, so only a flush saves anything.
//
// As on ext4 and XFS, names change through a journal, of which a power cut keeps a beginning. Each file's content is apart
// from that, so a file can have its new name and none of its bytes.
import fs from "node:fs";
import { dirname, join } from "node:path";
import { count } from "../counters.ts";
import type { Dice } from "./dice.ts";

interface Unflushed {
  /** It follows the file through renames. */
  readonly descriptor: number;
  /** The content at the last flush. */
  readonly stored: Buffer;
}

interface Change {
  /** A flush of one of these inodes stores this change, and all earlier ones. */
  readonly inodes: readonly number[];
  readonly undo: () => void;
  /** The copy of what the change has removed. */
  readonly kept: string | undefined;
}

const statOf = (file: string | number): fs.Stats | undefined =>
  typeof file === "number" ? fs.fstatSync(file) : fs.lstatSync(file, { throwIfNoEntry: false });
const remove = (path: string): void => fs.rmSync(path, { recursive: true, force: true });

/** Its methods take real paths and descriptors, and must run with Node's real modules. */
export class WriteCache {
  readonly #attic: string;
  readonly #files = new Map<number, Unflushed>();
  #journal: Change[] = [];
  #keptEver = 0;

  /** @param attic a folder for removed files, on the same real disk */
  constructor(attic: string) {
    this.#attic = attic;
    fs.mkdirSync(attic);
  }

  /** Call it before the content of a file changes, or else say what that was. */
  willWrite(file: string | number, stored?: Buffer): void {
    const found = statOf(file);
    if (found?.isFile() !== true || this.#files.has(found.ino)) return;
    const path = typeof file === "number" ? `/proc/self/fd/${file}` : file;
    this.#files.set(found.ino, {
      descriptor: fs.openSync(path, "r+"),
      stored: stored ?? fs.readFileSync(path),
    });
  }

  /** Makes the call, which has created whatever it finds missing on this path. */
  create<Result>(path: string, call: () => Result): Result {
    let top: string | undefined;
    for (let place = path; statOf(place) === undefined; place = dirname(place)) top = place;
    const result = call();
    const made = top;
    if (made !== undefined) this.#log([made, dirname(made)], () => remove(made));
    return result;
  }

  /** Makes the call, which removes this path, or renames `from` to it. */
  replace<Result>(path: string, from: string | undefined, call: () => Result): Result {
    const kept = this.#keep(path);
    const result = call();
    if (kept === undefined && from === undefined) return result;
    const undo = (): void => {
      if (from !== undefined && statOf(path) !== undefined) fs.renameSync(path, from);
      if (kept === undefined) return;
      remove(path);
      fs.renameSync(kept, path);
    };
    this.#log([dirname(path)], undo, kept);
    return result;
  }

  /** Stores a file with its first name, or the names in a folder. */
  flush(file: string | number): void {
    const { ino = 0 } = statOf(file) ?? {};
    const unflushed = this.#files.get(ino);
    if (unflushed !== undefined) fs.closeSync(unflushed.descriptor);
    this.#files.delete(ino);
    this.#commit(this.#journal.findLastIndex(({ inodes }) => inodes.includes(ino)) + 1);
  }

  flushAll(): void {
    for (const { descriptor } of this.#files.values()) fs.closeSync(descriptor);
    this.#files.clear();
    this.#commit(this.#journal.length);
  }

  /** Drops, tears or keeps each file, and forgets the end of the journal. */
  losePower(dice: Dice): void {
    for (const file of this.#files.values()) spoil(file, dice);
    const lost = this.#journal.splice(Math.floor(dice.next() * (this.#journal.length + 1)));
    for (const { undo } of lost.toReversed()) undo();
    if (lost.length > 0) count("a power cut undoes a change of names");
    this.flushAll();
  }

  #keep(path: string): string | undefined {
    const found = statOf(path);
    if (found === undefined) return undefined;
    const kept = join(this.#attic, String(++this.#keptEver));
    if (found.isDirectory()) fs.cpSync(path, kept, { recursive: true, preserveTimestamps: true });
    else fs.linkSync(path, kept);
    return kept;
  }

  #log(paths: readonly string[], undo: () => void, kept?: string): void {
    this.#journal.push({ inodes: paths.flatMap((path) => statOf(path)?.ino ?? []), undo, kept });
  }

  #commit(changes: number): void {
    for (const { kept } of this.#journal.splice(0, changes)) if (kept !== undefined) remove(kept);
  }
}

function spoil({ descriptor, stored }: Unflushed, dice: Dice): void {
  const written = fs.readFileSync(`/proc/self/fd/${descriptor}`);
  const fate = dice.pick(["dropped", "dropped", "cut short", "torn", "kept"]);
  if (fate === "kept" || written.equals(stored)) return;
  let [from, to] = [0, written.length];
  while (from < to && written[from] === stored[from]) from++;
  while (to > from && written[to - 1] === stored[to - 1]) to--;
  const arrived = from + Math.floor(dice.next() * (to - from));
  // A file whose new length was stored shows zeros, or old bytes, where the new ones have not arrived.
  const length =
    fate === "torn" ? written.length : Math.max(arrived, Math.min(stored.length, written.length));
  const left = fate === "dropped" ? stored : Buffer.alloc(length);
  if (fate !== "dropped") for (const part of [stored, written.subarray(0, arrived)]) part.copy(left);
  fs.ftruncateSync(descriptor, left.length);
  fs.writeSync(descriptor, left, 0, left.length, 0);
  count(fate === "dropped" ? "a power cut drops a write" : "a power cut tears a write");
}
