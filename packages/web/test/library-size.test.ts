// @module-tag long
// The bundle size of betting-core as users install it, in node_modules: the whole library, and the parts that a slip needs.
import { copyFile, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { build } from "vite";
import { afterAll, beforeAll, expect, test } from "vitest";

const folder = await mkdtemp(join(tmpdir(), "quorumbook-library-"));
const installed = join(folder, "node_modules/quorumbook");
beforeAll(async () => {
  const script = new URL("../../../scripts/bundle-libraries.mjs", import.meta.url).href;
  const { bundleLibrary } = (await import(script)) as {
    bundleLibrary: (name: string, file: string) => Promise<void>;
  };
  await bundleLibrary("betting-core", join(installed, "dist/betting-core.js"));
  await copyFile(new URL("../../../package.json", import.meta.url), join(installed, "package.json"));
}, 180_000);
afterAll(() => rm(folder, { recursive: true }));

/** A module's own export hides the one of that name behind `export *`. */
const BOOKMAKER =
  "openBookmaker = 0, loadBookmaker = 0, openStoredBookmaker = 0, openReplicatedBookmaker = 0, Refusal = 0";

/** Bytes after gzip. A budget is raised knowingly, in a commit that says what for. */
test.each([
  ["the whole book without Bookmaker", `export const ${BOOKMAKER}; export *`, 315_000],
  ["payouts alone", "export { payoutOf, odds, minorUnits }", 450],
  ["the check of a receipt", "export { verifyReceipt }", 13_000],
  ["a line on paper, and its sure wins", "export { PaperMarket, explainUnsafePricing }", 5_000],
])("%s stays within its budget", { timeout: 60_000 }, async (_what, wanted, budget) => {
  const root = await mkdtemp(join(folder, "page-"));
  try {
    await writeFile(join(root, "entry.ts"), `${wanted} from "quorumbook/betting-core";\n`);
    await build({
      configFile: false,
      root,
      logLevel: "silent",
      build: { outDir: "dist", minify: true, lib: { entry: join(root, "entry.ts"), formats: ["es"] } },
    });
    const [name = ""] = await readdir(join(root, "dist"));
    const bundle = await readFile(join(root, "dist", name));
    expect(bundle.includes("stakeCents"), "Bookmaker is in the bundle").toBe(false);
    const bytes = gzipSync(bundle).length;
    expect(bytes).toBeLessThan(budget);
    // A budget far above the real size would hide growth.
    expect(bytes).toBeGreaterThan(0.7 * budget);
  } finally {
    await rm(root, { recursive: true });
  }
});
