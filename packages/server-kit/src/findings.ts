// The judgements that both servers make for `quorumbook check`, and its words for times.
import { statfs } from "node:fs/promises";
import type { Item } from "./list/item-schema.ts";
import { itemOf } from "./list/item.ts";

const DAY_MS = 86_400_000;
/** A key or certificate is reported so long before its end. */
export const NOTICE_MS = 14 * DAY_MS;
/** Nodes refuse bets at 64 MiB. This much leaves an operator time. */
export const FREE_BYTES_MIN = 1 << 30;

/** Returns null if the folder cannot be asked. */
export async function freeBytesIn(folder: string): Promise<number | null> {
  return await statfs(folder).then(
    ({ bavail, bsize, frsize = bsize }: { bavail: number; bsize: number; frsize?: number }) =>
      bavail * frsize,
    () => null,
  );
}

export function judgeDisk(owner: string, freeBytes: number | null): Item[] {
  if (freeBytes === null || freeBytes >= FREE_BYTES_MIN) return [];
  const text = `The disk of ${owner} has ${Math.floor(freeBytes / (1 << 20))} MiB free.`;
  return [
    itemOf(
      "disk-full",
      text,
      "Free some space on the disk of the book's data folder, or enlarge it. Do not delete any file of the book.",
      owner,
    ),
  ];
}

export interface Validity {
  readonly from: number;
  readonly until: number;
}

/** Programs renew a certificate when a third of its life is left. So a short-lived one is reported only at a sixth. */
export function judgeCertificate(
  name: string,
  { from, until }: Validity,
  now: number,
  remedy: string,
): Item[] {
  if (until - now > Math.min(NOTICE_MS, (until - from) / 6)) return [];
  const text = `The certificate of ${name} ${until > now ? "expires" : "expired"} at ${minuteOf(until)}.`;
  return [itemOf("certificate-ends", text, remedy, `${name} ${until > now ? "ends" : "has ended"}`)];
}

export function minuteOf(at: number): string {
  return `${new Date(at)
    .toISOString()
    .replace("T", " ")
    .replace(/:\d\d\.\d+Z$/, "")} UTC`;
}

/** Rounds to the unit that a person would use. */
export function spanOf(ms: number): string {
  const seconds = Math.abs(ms) / 1_000;
  if (seconds < 120) return `${Math.round(seconds)} s`;
  if (seconds < 7_200) return `${Math.round(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.round(seconds / 3_600)} h` : `${Math.round(seconds / 86_400)} days`;
}
