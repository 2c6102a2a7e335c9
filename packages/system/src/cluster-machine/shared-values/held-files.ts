// A machine's own key, and its copy of the cluster's values. A start needs the values before its node runs.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { makeFolderSync } from "@quorumbook/raft-store/platform";
import { writeFileDurably } from "../../data-folder/data-folder.ts";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";

/** A name in upper case is a setting. */
export type Values = Readonly<Record<string, string>>;

export interface Held {
  readonly revision: number;
  readonly values: Values;
  /** The record as the log has it. Only members can open it. */
  readonly sealed: string;
}

export const NOTHING_HELD: Held = { revision: 0, values: {}, sealed: "" };

/** It is made on its machine, and never leaves it. */
export interface MemberKey {
  readonly publicKey: string;
  readonly privateKey: string;
}

/** What this machine has tried. It has no secret. */
interface Past {
  /** The servers last served with these settings. Null means that the cluster held none. */
  readonly served?: Readonly<Record<string, string | null>>;
  /** The id of the last proposal that it has begun to try. */
  readonly proposal?: string;
}

export function heldFile(dataDir: string, name: string): string {
  return join(dataDir, "held", name);
}

/** @throws CommandError (exit 65) */
export function readHeld(dataDir: string): Held {
  const advice = "Delete it, and the machine takes the values from its log again";
  return (read(dataDir, "values.json", advice) as Held | undefined) ?? NOTHING_HELD;
}

/** @throws CommandError (exit 65) */
export function readMemberKey(dataDir: string): MemberKey | undefined {
  return read(dataDir, "member.key", "Replace this machine, or restore a backup") as MemberKey | undefined;
}

/** @throws CommandError (exit 65) */
export function readPast(dataDir: string): Past {
  return (read(dataDir, "past.json", "Delete it") as Past | undefined) ?? {};
}

export function writePast(dataDir: string, past: Past): void {
  writeHeldFile(dataDir, "past.json", JSON.stringify(past));
}

export function writeHeldFile(dataDir: string, name: string, content: string | Uint8Array): void {
  makeFolderSync(heldFile(dataDir, ""));
  writeFileDurably(heldFile(dataDir, name), content);
}

function read(dataDir: string, name: string, advice: string): unknown {
  const file = heldFile(dataDir, name);
  if (!existsSync(file)) return undefined;
  const text = readFileSync(file, "utf8");
  try {
    return JSON.parse(text);
  } catch {
    // The parser's message would quote a secret.
    throw new CommandError(`${file} is damaged. ${advice}`, exitCodes.damaged);
  }
}
