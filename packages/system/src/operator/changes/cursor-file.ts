// The file in which `quorumbook changes` keeps its place.
import { accessSync, constants, existsSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { writeDurablySync } from "@quorumbook/raft-store/platform";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";

export function isCursor(text: string): boolean {
  return /^[\da-f]{16}(?:-\d+)+$/.test(text);
}

/** A durable write for each item would limit the throughput. */
const SAVE_EVERY_MS = 1_000;

export class CursorFile {
  /** It is undefined until the file exists. */
  cursor: string | undefined;
  readonly #path: string;
  #unsaved: string | undefined;
  #timer: NodeJS.Timeout | undefined;
  #hasFailed = false;

  /** @throws CommandError if the file has something else, or could not be written. Nothing is delivered before that is known. */
  constructor(path: string) {
    this.#path = path;
    try {
      accessSync(dirname(path), constants.W_OK);
      this.cursor = existsSync(path) ? readFileSync(path, "utf8").trim() : undefined;
    } catch (error) {
      throw new CommandError(
        `cannot save the cursor in ${path}: ${(error as Error).message}`,
        exitCodes.config,
      );
    }
    if (this.cursor !== undefined && !isCursor(this.cursor))
      throw new CommandError(
        `${path} has no cursor. Write the cursor of the last item that you have into it, or delete it to begin again`,
        exitCodes.damaged,
      );
  }

  /** Saves the cursor within a second. The first one is saved at once, or a restart with `--from now` would skip items. */
  keepSoon(cursor: string): void {
    this.#unsaved = cursor;
    if (this.cursor === undefined || this.#hasFailed) return this.flush();
    this.#timer ??= setTimeout(() => {
      try {
        this.flush();
      } catch {
        // The next call tries again, and can throw to its caller.
        this.#hasFailed = true;
      }
    }, SAVE_EVERY_MS);
  }

  flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#unsaved !== undefined) this.keep(this.#unsaved);
    this.#unsaved = undefined;
    this.#hasFailed = false;
  }

  keep(cursor: string): void {
    if (cursor === this.cursor) return;
    writeDurablySync(this.#path, `${cursor}\n`);
    this.cursor = cursor;
  }
}
