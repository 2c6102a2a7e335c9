// A machine's own key, and its copy of the cluster's values. A start needs the values before its node runs.
import { join } from "node:path";
import { makeFolderSync, readDurable, writeDurablySync } from "@quorumbook/raft-store/platform";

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

/** @throws DamagedFile */
export function readHeld(dataDir: string): Held {
  const advice = "Delete it, and the machine takes the values from its log again";
  return readDurable<Held>(heldFile(dataDir, "values.json"), advice) ?? NOTHING_HELD;
}

/** @throws DamagedFile */
export function readMemberKey(dataDir: string): MemberKey | undefined {
  return readDurable<MemberKey>(heldFile(dataDir, "member.key"), "Replace this machine, or restore a backup");
}

/** @throws DamagedFile */
export function readPast(dataDir: string): Past {
  return readDurable<Past>(heldFile(dataDir, "past.json"), "Delete it") ?? {};
}

export function writePast(dataDir: string, past: Past): void {
  writeHeldFile(dataDir, "past.json", JSON.stringify(past));
}

export function writeHeldFile(dataDir: string, name: string, content: string | Uint8Array): void {
  makeFolderSync(heldFile(dataDir, ""));
  writeDurablySync(heldFile(dataDir, name), content);
}
