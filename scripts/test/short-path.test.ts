// @module-tag feature
// An operator should get by with four pages of the manual.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

const read = (page: string): string =>
  readFileSync(new URL(`../../docs/${page}.md`, import.meta.url), "utf8");
const captured = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, name]) => name);

test("install, a cluster, upgrading and troubleshooting name at most twelve commands", () => {
  const commands = new Set(captured(read("reference/commands"), /^#+ `?quorumbook ([a-z-]+)/gm));
  const pages = ["install", "cluster", "upgrading", "troubleshooting"].map(
    (name) =>
      // Few operators move a book, or need the notes for older releases.
      read(`operate/${name}`).split(/\n## (?:Move a book|A book before version)/)[0],
  );
  const named = new Set(
    captured(pages.join(""), /(?:quorumbook |`(?!quorumbook))([a-z-]+)(?=[\s`])/g).filter((word) =>
      commands.has(word),
    ),
  );
  expect([...named]).toEqual(expect.arrayContaining(["init", "join", "raise-version", "check"]));
  expect(named.size, [...named].join(", ")).toBeLessThanOrEqual(12);
});
