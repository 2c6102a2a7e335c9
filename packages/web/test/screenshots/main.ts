// npm run -w packages/web screenshots [-- --out DIR --staff]: pictures of the demonstration and of the staff's pages, into docs/screenshots.
import { parseArgs } from "node:util";
import { takeScreenshots } from "./take-screenshots.ts";

const { values } = parseArgs({ options: { out: { type: "string" }, staff: { type: "boolean" } } });
await takeScreenshots(values, (line) => process.stderr.write(`${line}\n`));
