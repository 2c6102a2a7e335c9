// The tag for other sites is built apart from the page, so that it loads none of it. Its addresses are relative to its script.
import { join } from "node:path";
import { defineConfig } from "vite";
import { checkOldestBrowsers } from "./oldest-browsers.ts";
import page, { compressFiles } from "./vite.config.ts";

export default defineConfig({
  root: join(import.meta.dirname, "src/embed"),
  base: "./",
  plugins: [checkOldestBrowsers(), compressFiles()],
  build: {
    outDir: join(import.meta.dirname, "dist/embed"),
    emptyOutDir: true,
    assetsDir: "",
    assetsInlineLimit: 0,
    license: { fileName: "licenses.txt" },
    modulePreload: false,
    target: page.build?.target ?? false,
    rolldownOptions: {
      input: join(import.meta.dirname, "src/embed/tag.ts"),
      checks: { bundlerTimings: false },
      // Sites name this file, so it has no hash.
      output: { entryFileNames: "tag.js" },
    },
  },
});
