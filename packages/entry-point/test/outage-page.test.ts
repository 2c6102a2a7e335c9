import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { OUTAGE_PAGE } from "../src/outage-page.ts";

test("nginx shows the entry point's outage page, in every language", () => {
  const template = new URL("../../../deploy/nginx/quorumbook.conf.template", import.meta.url);
  expect(/return 503 '(<!doctype.*)';/.exec(readFileSync(template, "utf8"))?.[1]).toBe(OUTAGE_PAGE);
});
