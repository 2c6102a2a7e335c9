// The file of `quorumbook feed --record`. It is only appended to, so a restart continues it.
import { statSync } from "node:fs";
import { writeDisposableSync } from "@quorumbook/raft-store/platform";
import type { HistoryLine } from "@quorumbook/sources";
import { CommandError } from "../lib/command-error.ts";

const BYTES_MAX = 200_000_000;

/**
 * A full disk or a full file ends the recording, and not the feed.
 *
 * @returns the function that adds a line
 * @throws CommandError if the file cannot be written now
 */
export function openHistoryFile(file: string, warn: (line: string) => void): (line: HistoryLine) => void {
  const append = (text: string): void => writeDisposableSync(file, text, { inPlace: "a", mode: 0o666 });
  let bytes: number;
  try {
    // The last run may have been killed within a line.
    const { size = 0 } = statSync(file, { throwIfNoEntry: false }) ?? {};
    append(size > 0 ? "\n" : "");
    bytes = size;
  } catch (error) {
    throw new CommandError(`${file} cannot be written (${(error as NodeJS.ErrnoException).code})`);
  }
  let hasEnded = false;
  const end = (cause: string): void => {
    hasEnded = true;
    warn(`Warning: the recording has ended, because ${file} ${cause}. The feeds continue.`);
  };
  return (line) => {
    if (hasEnded) return;
    const text = `${JSON.stringify(line)}\n`;
    bytes += Buffer.byteLength(text);
    if (bytes > BYTES_MAX) return end(`would have more than ${BYTES_MAX / 1_000_000} MB`);
    try {
      append(text);
    } catch (error) {
      end(`cannot be written (${(error as NodeJS.ErrnoException).code})`);
    }
  };
}
