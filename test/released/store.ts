// Stores a release, so that tests hold every later one to it. Usage: npm run release:store [-- INSTALLED-CHECKOUT]
// With --outcomes it only runs the previous release through the uses again, after one was added.

import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { brotliCompressSync, gzipSync } from "node:zlib";
import type * as Core from "@quorumbook/betting-core";
import { PREVIOUS_RELEASE } from "@quorumbook/test-support/released";
import { libraryShapes } from "../../scripts/api-docs/library-shapes.ts";
import type * as Documents from "../../scripts/manual/open-api.ts";
import { booksNotedIn, type RecordedBook } from "./books.ts";
import { bundleLibrary, bundlePrograms } from "./bundles.ts";
import { commandFields } from "../../packages/betting-core/test/support/command-fields.ts";
import { recordData } from "./samples/record-data.ts";
import { goldenFiles } from "./golden-files.ts";
import { type OpenApi, openApiShapes } from "./open-api-shapes.ts";
import { recordOutcomes } from "./outcomes.ts";
import { LIBRARIES } from "./releases.ts";

if (process.argv[2] === "--outcomes") {
  await recordOutcomes(PREVIOUS_RELEASE);
  process.exit(0);
}

const checkout = resolve(process.argv[2] ?? ".");
if (!existsSync(join(checkout, "node_modules/vitest")))
  stop(`${checkout} is not an installed checkout. Usage: npm run release:store [-- CHECKOUT]`);
const { version } = JSON.parse(readFileSync(join(checkout, "package.json"), "utf8")) as { version: string };
const folder = join(import.meta.dirname, version);
if (existsSync(folder)) stop(`Release ${version} is stored already, and a stored release never changes.`);

const load = (path: string): Promise<unknown> => import(pathToFileURL(join(checkout, path)).href);
const core = (await load("packages/betting-core/src/index.ts")) as typeof Core;
const documents = await ((await load("scripts/manual/open-api.ts")) as typeof Documents).openApiDocuments();
const book = {
  version: core.BOOK_VERSION,
  fields: await commandFields(checkout, core.BOOK_VERSION),
};
const files: Record<string, string> = {
  "libraries.json.gz": JSON.stringify(libraryShapes(checkout)),
  "game-node.json.gz": JSON.stringify(openApiShapes(documents.node as unknown as OpenApi)),
  "auth-server.json.gz": JSON.stringify(openApiShapes(documents.auth as unknown as OpenApi)),
  "descriptions.json.br": JSON.stringify(documents),
  "programs.json.br": JSON.stringify(await bundlePrograms(checkout)),
  "commands.json": `${JSON.stringify(book, null, 2)}\n`,
  "golden-files.json": `${JSON.stringify(goldenFiles(checkout), null, 2)}\n`,
  "books.json.br": JSON.stringify(recordBooks()),
};
for (const library of LIBRARIES) files[`${library}.js.gz`] = await bundleLibrary(checkout, library);

mkdirSync(folder);
for (const [name, text] of Object.entries(files)) {
  const pack = name.endsWith(".br") ? brotliCompressSync : name.endsWith(".gz") ? gzipSync : String;
  writeFileSync(join(folder, name), pack(text));
}
await recordOutcomes(version);
await recordData(version, checkout);
process.stdout.write(`Stored release ${version} in ${folder}. Commit that folder.\n`);

function recordBooks(): RecordedBook[] {
  const notes = mkdtempSync(join(tmpdir(), "quorumbook-books-"));
  try {
    const tests = ["run", "--project", "unit", "packages/betting-core", "packages/node-server"];
    const recorder = new URL("recorder.ts", import.meta.url);
    execFileSync(process.execPath, ["node_modules/vitest/vitest.mjs", ...tests], {
      cwd: checkout,
      stdio: "inherit",
      env: { ...process.env, QUORUMBOOK_RECORD: notes, NODE_OPTIONS: `--import=${recorder.href}` },
    });
    return booksNotedIn(notes, core);
  } finally {
    rmSync(notes, { recursive: true });
  }
}

function stop(reason: string): never {
  process.stderr.write(`${reason}\n`);
  process.exit(1);
}
