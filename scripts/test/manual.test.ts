// @module-tag feature
// The parts that write the manual's reference, and copy its pages into the libraries' packages and the site.
import { existsSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { withSlashes } from "@quorumbook/raft-store/platform";
import { KINDS } from "@quorumbook/server-kit";
import { projectRoot } from "@quorumbook/system/command";
import { expect, test } from "vitest";
import { anchorsOf, deadLinks } from "../manual/dead-links.ts";
import { fieldsOf } from "../manual/fields.ts";
import { linkBetween, relinked } from "../manual/links.ts";
import { codeBlock, prose } from "../manual/markdown.ts";
import { sidebarOf } from "../manual/sidebar.ts";

test("a copy leads its links to the new places, keeps the words of the others, and leaves code alone", () => {
  const code = "`a[0](x)`\n```js\nlist[1](y)\n```\n[web](https://example.org)";
  const text = `[\`b\`](b.md#top) ![a picture](shots/one.png) [tests](../test/) ${code}`;
  const copy = relinked(text, "docs/a.md", (target, anchor) =>
    target === "docs/b.md" ? linkBetween("README.md", target) + anchor : undefined,
  );
  expect(copy).toBe(`[\`b\`](docs/b.md#top) a picture tests ${code}`);
});

test("a link is dead without its file, or without its heading", () => {
  const pages = new Map([
    [
      "README.md",
      "[a](docs/a.md#try-init---fresh) [b](docs/a.md#again-1) [c](docs/a.md#comment) [d](src/a.ts) [e](src/b.ts)",
    ],
    [
      "docs/a.md",
      "# Try `init --fresh`?\n## Again\n## Again\n```sh\n# comment\n```\n[up](#again) [gone](b.md)",
    ],
  ]);
  expect(deadLinks(pages, (path) => path === "src/a.ts")).toEqual([
    "README.md: docs/a.md has no heading #comment",
    "README.md: there is no src/b.ts",
    "docs/a.md: there is no docs/b.md",
  ]);
});

test("the manual has no dead link", () => {
  const files = globSync(["*.md", "docs/**/*.md", "packages/*/README.md"], { cwd: projectRoot });
  const pages = new Map(
    files.map((page) => [withSlashes(page), readFileSync(join(projectRoot, page), "utf8")]),
  );
  expect(pages.size).toBeGreaterThan(50);
  expect(deadLinks(pages, (path) => existsSync(join(projectRoot, path)))).toEqual([]);
});

test("the sidebar follows the index, and a page that the index lacks joins its folder", () => {
  const index =
    "# All\n[c](rules/c.md)\n## Start\n- [b](start/b.md), [again](start/b.md#x)\n## Rules\n[c](rules/c.md)";
  const pages = new Map([
    ["docs/README.md", index],
    ["docs/start/a.md", "# First"],
    ["docs/start/b.md", "# Second"],
    ["docs/rules/c.md", "# Third"],
  ]);
  expect(sidebarOf(pages, (page) => page)).toMatchObject([
    { text: "Start", items: [{ text: "Second", link: "/docs/start/b" }, { text: "First" }] },
    { text: "Rules", items: [{ text: "Third" }] },
  ]);
  pages.set("docs/other/d.md", "# Fourth");
  expect(() => sidebarOf(pages, (page) => page)).toThrow("no section for docs/other/d.md");
});

test("a schema becomes a list of its fields, with bounds only for a sender", () => {
  const leg = {
    type: "object",
    properties: { game: { $ref: "#/components/schemas/Game" } },
    required: ["game"],
  };
  const schema = {
    properties: {
      legs: { type: "array", maxItems: 20, items: leg, description: "the picks" },
      limit: { type: "integer", minimum: 1, maximum: 200, default: 50 },
      until: { anyOf: [{ type: "string", format: "date-time" }, { type: "null" }] },
      accept: { enum: ["exact", "any"] },
    },
    required: ["legs"],
  };
  const link = (name: string): string => `[${name}]`;
  expect(fieldsOf(schema, { link, withBounds: true })).toEqual([
    "- `legs`: list (at most 20) of object. The picks.",
    "  - `game`: [Game].",
    "- `limit?`: integer (1 to 200), by default `50`.",
    "- `until?`: time or null.",
    '- `accept?`: `"exact"` or `"any"`.',
  ]);
  expect(fieldsOf(schema, { link, withBounds: false })[0]).toBe("- `legs`: list of object. The picks.");
});

test("a description keeps its signs, and a page that it names becomes a link", () => {
  expect(prose("nextCursor of <id>, `a<b`: see docs/rules/ties.md#legs")).toBe(
    "nextCursor of \\<id>, `a<b`: see [rules/ties.md#legs](../rules/ties.md#legs).",
  );
});

test("an example is still the same JSON when its lines are filled", () => {
  const row = { label: "[ a, b ]\n c", odds: [1.5, 2], none: null, empty: [], text: "x".repeat(60) };
  const value = { items: [row, row, "…"], short: { label: row.label }, next: null };
  expect(JSON.parse(codeBlock(value).replaceAll(/^```.*/gm, ""))).toEqual(value);
});

test("each old address redirects to a page that exists, and hides none", () => {
  const file = (name: string) => new URL(`../../docs/${name}`, import.meta.url);
  const moved = Object.entries<string>(JSON.parse(readFileSync(file("moved.json"), "utf8")));
  expect(moved.filter(([from, to]) => existsSync(file(from)) || !existsSync(file(to)))).toEqual([]);
});

test("each kind of item on the operator's list links to a place that the manual has", () => {
  for (const { manual } of Object.values(KINDS)) {
    const [page, anchor] = manual.split("#");
    const anchors = anchorsOf(readFileSync(new URL(`../../docs/${page}`, import.meta.url), "utf8"));
    expect(anchor === undefined || anchors.has(anchor), manual).toBe(true);
  }
});
