// The stored interfaces of the releases: one folder a release.

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { gunzipSync, gzipSync } from "node:zlib";
import { breaksBetween } from "./breaks.ts";
import { openListAt } from "./open-lists.ts";
import type { Interface, Shape } from "./shape.ts";

type Part = "libraries" | "game-node" | "auth-server";

const HERE = new URL("./", import.meta.url);

/** What today's interface breaks of each release. With `QUORUMBOOK_RELEASE=0.3.0` it is first stored as that release. */
export function breaksOfReleases(part: Part, present: Interface): string[] {
  const fileOf = (release: string): URL => new URL(`${release}/${part}.json.gz`, HERE);
  const next = process.env["QUORUMBOOK_RELEASE"];
  if (next !== undefined) {
    mkdirSync(new URL(next, HERE), { recursive: true });
    writeFileSync(fileOf(next), gzipSync(JSON.stringify(present)), { flag: "wx" });
  }
  const releases = readdirSync(HERE).filter((name) => /^\d+\.\d+\.\d+$/.test(name));
  if (releases.length === 0) throw new Error("scripts/released has no release to compare with.");
  return releases.flatMap((release) => {
    const released = JSON.parse(gunzipSync(readFileSync(fileOf(release))).toString()) as Interface;
    return breaksBetween(released, present).map((line) => `${release}: ${line}`);
  });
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
