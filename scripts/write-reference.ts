// `npm run docs:reference` writes the pages of docs/reference, the servers' descriptions, and the client's list of guarded routes.
// With `-- --check` it only names those that are stale.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { projectRoot, runCommand } from "@quorumbook/system/command";
import { descriptionFiles } from "./manual/description-files.ts";
import { guardedRoutesSource } from "./manual/guarded-routes.ts";
import { referencePages } from "./manual/reference-pages.ts";

await runCommand("docs:reference", async () => {
  const { check } = parseArgs({ options: { check: { type: "boolean", default: false } } }).values;
  let changed = 0;
  const write = (name: string, text: string): void => {
    const file = join(projectRoot, name);
    if (existsSync(file) && readFileSync(file, "utf8") === text) return;
    changed++;
    if (!check) writeFileSync(file, text);
    process.stdout.write(`${name} ${check ? "is stale. Run npm run docs:reference." : "is written."}\n`);
  };
  write("packages/client/src/guarded-routes.ts", guardedRoutesSource());
  // The pages are made from the descriptions.
  for (const [name, text] of await descriptionFiles()) write(name, text);
  for (const [name, text] of await referencePages()) write(`docs/reference/${name}`, text);
  if (changed === 0) process.stdout.write("docs/reference is up to date.\n");
  return check && changed > 0 ? 1 : 0;
});
