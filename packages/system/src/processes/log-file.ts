// The log file of a child. The child appends to it by itself, so its log outlives the launcher and never waits for it.
// No fault of that file stops either of them.
import {
  closeSync,
  copyFileSync,
  openSync,
  readFileSync,
  readSync,
  statSync,
  truncateSync,
  writeSync,
} from "node:fs";

export const LOG_BYTES_MAX = 16 * 1024 * 1024;
/** How much of a log's last line is worth showing, in characters. */
const LAST_LINE_CHARS_MAX = 500;

/** Returns undefined if the file cannot be opened. The child then runs without a log. */
export function openLog(file: string): number | undefined {
  rotateLog(file);
  return unlessDiskFails(() => openSync(file, "a", 0o600));
}

/** Moves a large log's lines to `FILE.1`. The child keeps its file open, so that is copied and emptied. */
export function rotateLog(file: string): void {
  if (sizeOf(file) <= LOG_BYTES_MAX) return;
  // Without room for the copy, the book needs the room more than anybody needs the lines.
  unlessDiskFails(() => copyFileSync(file, `${file}.1`));
  unlessDiskFails(() => truncateSync(file));
}

function sizeOf(file: string): number {
  return unlessDiskFails(() => statSync(file).size) ?? 0;
}

/** Returns a function that gives the whole lines which a child has added since the last call, and rotates its log. */
export function followLog(file: string): () => string[] {
  let position = sizeOf(file);
  return () => {
    const size = sizeOf(file);
    if (size === position) return [];
    position = Math.max(size < position ? 0 : position, size - LOG_BYTES_MAX);
    const bytes = unlessDiskFails(() => readPart(file, position, size)) ?? Buffer.alloc(0);
    const end = bytes.lastIndexOf("\n") + 1;
    position += end;
    rotateLog(file);
    if (sizeOf(file) < size) position = 0;
    return bytes.toString("utf8", 0, end).split("\n").slice(0, -1);
  };
}

export function readPart(file: string, from: number, to: number): Buffer {
  const descriptor = openSync(file, "r");
  try {
    const bytes = Buffer.alloc(to - from);
    return bytes.subarray(0, readSync(descriptor, bytes, 0, bytes.length, from));
  } finally {
    closeSync(descriptor);
  }
}

/** The log of a part that runs in this process. */
export class LogFile {
  readonly #file: string;
  readonly #onLine: (line: string) => void;
  #descriptor: number | undefined;
  #uncheckedBytes = 0;

  constructor(file: string, onLine: (line: string) => void) {
    this.#onLine = onLine;
    this.#file = file;
  }

  /** A line that cannot be written is lost. */
  write(line: string): void {
    const descriptor = (this.#descriptor ??= openLog(this.#file));
    if (descriptor !== undefined) unlessDiskFails(() => writeSync(descriptor, line));
    this.#onLine(line);
    this.#uncheckedBytes += line.length;
    if (this.#uncheckedBytes < LOG_BYTES_MAX / 64) return;
    this.#uncheckedBytes = 0;
    rotateLog(this.#file);
  }
}

export function lastLine(file: string): string {
  const text = (unlessDiskFails(() => readFileSync(file, "utf8")) ?? "").trimEnd();
  // The frames of a stack trace follow the line that says what went wrong.
  const line = text.split("\n").findLast((one) => !/^\s+at /.test(one)) ?? "";
  return (errorIn(line) ?? line).slice(0, LAST_LINE_CHARS_MAX);
}

/** A server's last line is JSON with an error, whose message is what a person needs. */
function errorIn(line: string): string | undefined {
  try {
    const { err } = JSON.parse(line) as {
      readonly err: { readonly code?: string; readonly message: string };
    };
    return err.code === undefined ? err.message : `${err.code}: ${err.message}`;
  } catch {
    // Any other line stands as it is.
    return undefined;
  }
}

/** For what the system can do without. Returns undefined if the operating system refuses it. */
export function unlessDiskFails<Value>(use: () => Value): Value | undefined {
  try {
    return use();
  } catch (error) {
    if (error instanceof Error && "syscall" in error) return undefined;
    throw error;
  }
}
