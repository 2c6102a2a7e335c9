// Checks that the ASVS checklist is complete and names existing tests.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";

const PROJECT = join(import.meta.dirname, "../../..");
/** The manual has what an operator must know, and the file beside this one has the evidence for the rest. */
const PAGE = ["docs/reference/asvs-auth.md", "packages/auth-server/test/asvs-evidence.md"]
  .map((file) => readFileSync(join(PROJECT, file), "utf8"))
  .join("\n");

/** ASVS 4.0.3, levels 1 and 2: section, then the numbers in it. */
const ASKED = `
  1.1 1-7, 1.2 1-4, 1.4 1, 1.4 4-5, 1.5 1-4, 1.6 1-4, 1.7 1-2, 1.8 1-2, 1.9 1-2, 1.10 1, 1.11 1-2, 1.12 2, 1.14 1-6,
  2.1 1-12, 2.2 1-3, 2.3 1-3, 2.4 1-5, 2.5 1-7, 2.6 1-3, 2.7 1-6, 2.8 1-7, 2.9 1-3, 2.10 1-4, 3.1 1, 3.2 1-4,
  3.3 1-4, 3.4 1-5, 3.5 1-3, 3.7 1, 4.1 1-3, 4.1 5, 4.2 1-2, 4.3 1-3, 5.1 1-5, 5.2 1-8, 5.3 1-10, 5.4 1-3, 5.5 1-4,
  6.1 1-3, 6.2 1-6, 6.3 1-2, 6.4 1-2, 7.1 1-4, 7.2 1-2, 7.3 1, 7.3 3-4, 7.4 1-3, 8.1 1-4, 8.2 1-3, 8.3 1-8, 9.1 1-3,
  9.2 1-4, 10.2 1-2, 10.3 1-3, 11.1 1-8, 12.1 1-3, 12.2 1, 12.3 1-6, 12.4 1-2, 12.5 1-2, 12.6 1, 13.1 1, 13.1 3-5,
  13.2 1-3, 13.2 5-6, 13.3 1-2, 13.4 1-2, 14.1 1-4, 14.2 1-6, 14.3 2-3, 14.4 1-7, 14.5 1-4`;

function asked(): string[] {
  return ASKED.split(",").flatMap((entry) => {
    const [section = "", range = ""] = entry.trim().split(" ");
    const [first = 0, last = first] = range.split("-").map(Number);
    return Array.from({ length: last - first + 1 }, (_, i) => `${section}.${first + i}`);
  });
}

/** The heading of a section is the verdict of its lines: `- 1.2.3, 1.2.4 **What they ask for:** tests or a reason`. */
const VERDICTS = ["Not met", "Met", "The operator's task", "Not applicable"];

const rows = PAGE.split(/^## /m).flatMap((section) => {
  const [verdict = "", ...lines] = section.split("\n");
  return lines
    .filter((line) => /^- \d/.test(line))
    .map((line) => {
      const [, ids = "", asks = "", shown = ""] = /^- (.+?) \*\*(.+?):\*\* (.+)$/.exec(line) ?? [];
      const tests = [...shown.matchAll(/`([\w/.-]+\.ts)`(?: “([^”]+)”)?/g)];
      return {
        ids: ids.split(", "),
        asks,
        verdict,
        shown,
        tests: tests.map(([, file = "", title = ""]) => ({ file, title })),
      };
    });
});

describe("the checklist of ASVS levels 1 and 2", () => {
  it("has one row for each requirement, and no other", () => {
    const inOrder = (ids: string[]) => ids.toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }));
    expect(inOrder(rows.flatMap(({ ids }) => ids))).toEqual(inOrder(asked()));
  });

  it("gives each a verdict, with a test or a reason", () => {
    for (const { ids, asks, verdict, shown, tests } of rows) {
      expect(asks, ids.join()).not.toBe("");
      expect(VERDICTS, ids.join()).toContain(verdict);
      const reason = shown.replaceAll(/`[^`]*`(?: “[^”]*”)?[;.]?/g, "").trim();
      expect(tests.length > 0 || reason.length > 10, `${ids.join()}: a test or a reason`).toBe(true);
    }
  });

  it("names tests that exist", () => {
    const named = rows.flatMap(({ tests }) => tests);
    expect(named.length).toBeGreaterThan(50);
    for (const { file, title } of named) {
      const path = join(
        PROJECT,
        /^(?:packages|test)\//.test(file) ? file : `packages/auth-server/test/${file}`,
      );
      expect(existsSync(path), file).toBe(true);
      const source = readFileSync(path, "utf8");
      const isThere = title === "" || source.includes(`"${title}"`);
      expect(isThere, `${file}: ${title}`).toBe(true);
    }
  });
});
