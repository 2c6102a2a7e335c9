// npm run screenshots [-- --out DIR]: pictures of the demonstration, into docs/screenshots.
import { parseArgs } from "node:util";
import { takeScreenshots } from "./take-screenshots.ts";

const { values } = parseArgs({ options: { out: { type: "string" } } });
await takeScreenshots(values, (line) => process.stderr.write(`${line}\n`));
