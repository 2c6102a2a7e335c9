// The log file of a child. The child appends to it by itself, so its log outlives the launcher and never waits for it.
// No fault of that file stops either of them.
import { copyFileSync, openSync, readFileSync, statSync, truncateSync, writeSync } from "node:fs";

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
  if ((unlessDiskFails(() => statSync(file).size) ?? 0) <= LOG_BYTES_MAX) return;
  // Without room for the copy, the book needs the room more than anybody needs the lines.
  unlessDiskFails(() => copyFileSync(file, `${file}.1`));
  unlessDiskFails(() => truncateSync(file));
}

/** The log of a part that runs in this process. */
export class LogFile {
  readonly #file: string;
  #descriptor: number | undefined;
  #uncheckedBytes = 0;

  constructor(file: string) {
    this.#file = file;
  }

  /** A line that cannot be written is lost. */
  write(line: string): void {
    const descriptor = (this.#descriptor ??= openLog(this.#file));
    if (descriptor !== undefined) unlessDiskFails(() => writeSync(descriptor, line));
    this.#uncheckedBytes += line.length;
    if (this.#uncheckedBytes < LOG_BYTES_MAX / 64) return;
    this.#uncheckedBytes = 0;
    rotateLog(this.#file);
  }
}

export function lastLine(file: string): string {
  const text = (unlessDiskFails(() => readFileSync(file, "utf8")) ?? "").trimEnd();
  const line = text.slice(text.lastIndexOf("\n") + 1);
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
