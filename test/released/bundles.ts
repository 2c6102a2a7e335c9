// Bundles the programs and the libraries of a checkout, so that tests can run a release when its source is long gone.

import { globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { build, type BuildOptions } from "rolldown";
import type { Library } from "./releases.ts";

const PROGRAMS = {
  main: "system/src/main.ts",
  gateway: "entry-point/src/main.ts",
  "exit-with-parent": "system/src/processes/exit-with-parent.ts",
  auth: "auth-server/src/main.ts",
  "sqlite-thread": "auth-server/src/storage/sqlite/sqlite-thread.ts",
  node: "node-server/src/main.ts",
};
/** These go into the bundle, because a later `node_modules` may lack them. All other libraries stay imports. */
const BUNDLED =
  /^(?:[./#]|@quorumbook\/|s3mini|aws4fetch|read-excel-file|fflate|saxen|unzipper|worker-f|@xmldom|csv-|uqr)/;

function optionsFor(checkout: string): BuildOptions {
  return {
    cwd: checkout,
    platform: "node",
    write: false,
    resolve: { conditionNames: ["@quorumbook/source"] },
    experimental: { attachDebugInfo: "none" },
    external: (id: string) => !BUNDLED.test(id) && !id.startsWith("\0"),
  };
}

/** @returns the code of the programs and the descriptions of their routes, by file name */
export async function bundlePrograms(checkout: string): Promise<Record<string, string>> {
  const { output } = await build({
    ...optionsFor(checkout),
    input: Object.fromEntries(
      Object.entries(PROGRAMS).map(([name, path]) => [name, join(checkout, "packages", path)] as const),
    ),
    output: {
      minify: true,
      comments: false,
      entryFileNames: "[name].js",
      chunkFileNames: "[name]-[hash].js",
    },
  });
  const files: Record<string, string> = {};
  for (const file of output) if ("code" in file) files[file.fileName] = file.code;
  for (const path of globSync("packages/*/description/*", { cwd: checkout }))
    files[basename(path)] = readFileSync(join(checkout, path), "utf8");
  return files;
}

/** @returns the code of a library, as one module. It keeps its names, which errors and stack traces show. */
export async function bundleLibrary(checkout: string, library: Library): Promise<string> {
  const { output } = await build({
    ...optionsFor(checkout),
    input: join(checkout, "packages", library, "src/index.ts"),
    output: { minify: { mangle: false, compress: false }, comments: false, codeSplitting: false },
  });
  return output[0].code;
}
