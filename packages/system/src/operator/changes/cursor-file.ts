// The file in which `quorumbook changes` keeps its place.
import { accessSync, constants, existsSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { writeDurablySync } from "@quorumbook/raft-store/platform";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";

export function isCursor(text: string): boolean {
  return /^[\da-f]{16}(?:-\d+)+$/.test(text);
}

export class CursorFile {
  /** It is undefined until the file exists. */
  cursor: string | undefined;
  readonly #path: string;

  /** @throws CommandError if the file has something else, or could not be written. Nothing is delivered before that is known. */
  constructor(path: string) {
    this.#path = path;
    try {
      accessSync(dirname(path), constants.W_OK);
      this.cursor = existsSync(path) ? readFileSync(path, "utf8").trim() : undefined;
    } catch (error) {
      throw new CommandError(
        `cannot keep the place in ${path}: ${(error as Error).message}`,
        exitCodes.config,
      );
    }
    if (this.cursor !== undefined && !isCursor(this.cursor))
      throw new CommandError(
        `${path} has no cursor. Write the cursor of the last item that you have into it, or delete it to begin again`,
        exitCodes.damaged,
      );
  }

  keep(cursor: string): void {
    if (cursor === this.cursor) return;
    writeDurablySync(this.#path, `${cursor}\n`);
    this.cursor = cursor;
  }
}
