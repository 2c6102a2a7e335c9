// Stores the data that a release writes. Every later release must open them.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync } from "node:zlib";
import { Folder } from "@quorumbook/test-support";
import { unpackRelease } from "@quorumbook/test-support/released";
import { openSite } from "./play.ts";
import { DATA_FILE, type Samples } from "./sample.ts";
import { LIBRARY_WRITERS } from "./write-library.ts";
import { SYSTEM_WRITERS } from "./write-system.ts";

/** Runs the stored programs of a release, and the libraries of its checkout. It needs NATS, MariaDB and PostgreSQL. */
export async function recordData(release: string, checkout: string): Promise<void> {
  const samples: Samples = {};
  const programs = new Folder("released");
  const main = join(unpackRelease(release, programs.path), "main.js");
  for (const write of Object.values(SYSTEM_WRITERS)) {
    const site = await openSite(main);
    try {
      Object.assign(samples, await write(site));
    } finally {
      await site.close();
    }
  }
  programs.remove();
  for (const write of Object.values(LIBRARY_WRITERS)) {
    const folder = new Folder("library");
    Object.assign(samples, await write(checkout, folder.path).finally(() => folder.remove()));
  }
  writeFileSync(
    join(import.meta.dirname, "..", release, DATA_FILE),
    brotliCompressSync(JSON.stringify(samples)),
  );
}
