// Reads the list of the mutants that may survive.
import { CommandError } from "@quorumbook/system/command";

export const REASONS_FILE = "scripts/mutants/reasons.txt";

export interface Reason {
  readonly file: string;
  /** The name of a mutant. */
  readonly name: string;
}

/** A file stands at the margin, its mutants two spaces in, and the reason for the mutants above it four. */
export function readReasons(text: string): Reason[] {
  const reasons: Reason[] = [];
  let file = "";
  let unexplained: string | undefined;
  for (const line of [...text.split("\n"), "end"]) {
    if (line.trim() === "" || line.startsWith("#")) continue;
    if (line.startsWith("    ")) unexplained = undefined;
    else if (line.startsWith("  ")) {
      unexplained = line.replace(/ {4}#.*/, "").trim();
      reasons.push({ file, name: unexplained });
    } else if (unexplained === undefined) file = line.trim();
    else throw new CommandError(`${REASONS_FILE} gives no reason for "${unexplained}" in ${file}`);
  }
  return reasons;
}

export function keyOf({ file, name }: Reason): string {
  return `${file} ${name}`;
}
