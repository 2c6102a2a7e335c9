// Reads one program's log, and later what it has added. It never changes the files.
import { statSync } from "node:fs";
import { join } from "node:path";
import { withSourceLines } from "../lib/source-lines.ts";
import { readPart } from "../processes/log-file.ts";
import { type LogLine, readLogLine } from "./log-line.ts";

export type TimedLine = LogLine & { readonly time: number };

export class LogReader {
  readonly #part: string;
  readonly #file: string;
  /** Undefined before the first read. */
  #position: number | undefined;
  #time: number | undefined;

  constructor(folder: string, part: string) {
    this.#part = part;
    this.#file = join(folder, `${part}.log`);
  }

  /**
   * Returns the lines since the last call. One without a time gets that of the line before, so a stack stays in its place.
   *
   * @param isLast whether to include an unfinished last line
   */
  read(isLast: boolean): TimedLine[] {
    const position = this.#position ?? 0;
    // A rotation copies the file, and then empties it.
    const startsOver = this.#position === undefined || sizeOf(this.#file) < position;
    const older = startsOver ? bytesOf(`${this.#file}.1`, position).toString() : "";
    const from = startsOver ? 0 : position;
    const bytes = bytesOf(this.#file, from);
    const end = isLast ? bytes.length : bytes.lastIndexOf("\n") + 1;
    this.#position = from + end;
    const texts = `${older}\n${bytes.toString("utf8", 0, end)}`.match(/[^\n]+/g) ?? [];
    const lines = texts.map((text) => readLogLine(this.#part, withSourceLines(text)));
    this.#time ??= lines.find(({ time }) => time !== undefined)?.time;
    return lines.map((line) => {
      this.#time = line.time ?? this.#time ?? Date.now();
      return { ...line, time: this.#time };
    });
  }
}

function sizeOf(file: string): number {
  return statSync(file, { throwIfNoEntry: false })?.size ?? 0;
}

function bytesOf(file: string, from: number): Buffer {
  const size = sizeOf(file);
  return size > from ? readPart(file, from, size) : Buffer.alloc(0);
}
