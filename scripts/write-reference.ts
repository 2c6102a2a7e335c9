// `npm run docs:reference` writes the pages of docs/reference, and the client's list of guarded routes.
// With `-- --check` it only names those that are stale.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { projectRoot, runCommand } from "@quorumbook/system/command";
import { guardedRoutesSource } from "./manual/guarded-routes.ts";
import { referencePages } from "./manual/reference-pages.ts";

await runCommand("docs:reference", async () => {
  const { check } = parseArgs({ options: { check: { type: "boolean", default: false } } }).values;
  let changed = 0;
  const texts = new Map([["packages/client/src/guarded-routes.ts", guardedRoutesSource()]]);
  for (const [name, text] of await referencePages()) texts.set(`docs/reference/${name}`, text);
  for (const [name, text] of texts) {
    const file = join(projectRoot, name);
    if (existsSync(file) && readFileSync(file, "utf8") === text) continue;
    changed++;
    if (!check) writeFileSync(file, text);
    process.stdout.write(`${name} ${check ? "is stale. Run npm run docs:reference." : "is written."}\n`);
  }
  if (changed === 0) process.stdout.write("docs/reference is up to date.\n");
  return check && changed > 0 ? 1 : 0;
});
