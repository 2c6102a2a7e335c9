import type { Site } from "./site.ts";

/**
 * Each use throws if it fails, and else returns what its user relies on. That must be the same in each run, so it has no
 * time, id or digest. A later release may add fields to it.
 */
export type Uses = Readonly<Record<string, (site: Site) => Promise<unknown>>>;

export const HOUR = 3_600_000;
export const DAY = 24 * HOUR;
const BEGAN = Math.floor(Date.now() / 60_000) * 60_000;

/** The time so long after the start of this process, in whole minutes. */
export function timeIn(ms: number): string {
  return new Date(BEGAN + ms).toISOString();
}

/** Runs a command with `--json`. @returns its last document */
export async function json<Document>(site: Site, ...words: string[]): Promise<Document> {
  return JSON.parse((await site.run([...words, "--json"])).trim().split("\n").at(-1) ?? "") as Document;
}

/** The names of a document's fields, and of the first item of each list, with the types of their values. */
export function fieldsOf(document: unknown): unknown {
  if (Array.isArray(document)) return document.slice(0, 1).map(fieldsOf);
  if (typeof document !== "object" || document === null) return typeof document;
  const filled = Object.entries(document).filter(([, value]) => value !== null);
  return Object.fromEntries(filled.map(([name, value]) => [name, fieldsOf(value)]));
}
