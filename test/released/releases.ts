// The stored releases: one folder a release. `npm run release:store` writes a folder once, and everything else only reads it.

import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { brotliDecompressSync, crc32, gunzipSync } from "node:zlib";
import { PREVIOUS_RELEASE } from "@quorumbook/test-support/released";
import { breaksBetween } from "./breaks.ts";
import { openListAt } from "./open-lists.ts";
import type { Interface, Shape } from "./shape.ts";

type Part = "libraries" | "game-node" | "auth-server";

export const LIBRARIES = ["betting-core", "client", "raft-store"] as const;
export type Library = (typeof LIBRARIES)[number];

const HERE = new URL("./", import.meta.url);
const UNPACKED = new URL("../../node_modules/.cache/released/", import.meta.url);

/** The releases that have stored a file of this name, oldest first. */
export function releasesWith(file: string): string[] {
  const releases = readdirSync(HERE)
    .filter((name) => /^\d+\.\d+\.\d+/.test(name) && existsSync(new URL(`${name}/${file}`, HERE)))
    .sort((one, other) => one.localeCompare(other, "en", { numeric: true }));
  if (releases.length === 0) throw new Error(`No release in test/released has ${file}.`);
  return releases;
}

/** The text of a stored file, unpacked if it is packed. */
export function storedText(release: string, file: string): string {
  const bytes = readFileSync(new URL(`${release}/${file}`, HERE));
  return String(
    file.endsWith(".br") ? brotliDecompressSync(bytes) : file.endsWith(".gz") ? gunzipSync(bytes) : bytes,
  );
}

/** Imports a library of the previous release. The caller says which of today's types describe it well enough. */
export async function releasedLibrary<Exports>(library: Library): Promise<Exports> {
  const code = storedText(PREVIOUS_RELEASE, `${library}.js.gz`);
  const file = new URL(`${library}-${crc32(code)}.mjs`, UNPACKED);
  if (!existsSync(file)) {
    // Another test may be importing the file at this moment, so it appears whole or not at all.
    const draft = new URL(`${file.href}.${process.pid}`);
    mkdirSync(UNPACKED, { recursive: true });
    writeFileSync(draft, code);
    renameSync(draft, file);
  }
  return (await import(file.href)) as Exports;
}

/** What today's interface breaks of the previous release. */
export function breaksOfRelease(part: Part, present: Interface): string[] {
  return breaksBetween(JSON.parse(storedText(PREVIOUS_RELEASE, `${part}.json.gz`)) as Interface, present);
}

/** The exported types that are an open list, and whose comment does not say so. */
export function typesSilentlyOpen({ names, shapes }: Interface): string[] {
  return Object.entries(names)
    .filter(([, { ref, side }]) => side === "named" && isChoice(shapes[ref]!) && openListAt(shapes, ref))
    .filter(([, { comment = "" }]) => !/open list/i.test(comment))
    .map(([name]) => name);
}

function isChoice(shape: Shape): boolean {
  return shape.is === "union" && shape.of.length > 1;
}
