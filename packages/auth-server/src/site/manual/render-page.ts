// A page of the manual as HTML. Its headings have the anchors that a repository's host makes, as the manual's links expect.
import { posix } from "node:path";
import MarkdownIt from "markdown-it";
import type { MenuSection } from "./read-menu.ts";

const markdown = new MarkdownIt({ html: false });
const { escapeHtml } = markdown.utils;
// A wide table or block scrolls by itself, also by keyboard.
markdown.renderer.rules["table_open"] = () => '<div class="table" tabindex="0"><table>';
markdown.renderer.rules["table_close"] = () => "</table></div>";
markdown.renderer.rules["fence"] = (tokens, at) =>
  `<pre tabindex="0"><code>${escapeHtml(tokens[at]?.content ?? "")}</code></pre>`;

/** @param name the page's path below docs/ */
export function renderPage(
  name: string,
  text: string,
  release: string,
  menu: readonly MenuSection[],
): string {
  const tokens = markdown.parse(text, {});
  const headings: string[] = [];
  const anchors = new Set<string>();
  for (const [at, token] of tokens.entries()) {
    // The content policy forbids the styles by which columns are aligned.
    if (token.type === "th_open" || token.type === "td_open") token.attrs = null;
    if (token.children) hideLinksThatLeave(name, token.children);
    if (token.type !== "heading_open") continue;
    const heading = (tokens[at + 1]?.children ?? []).map(({ content }) => content).join("");
    headings.push(heading);
    token.attrSet("id", newAnchor(heading, anchors));
  }
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="robots" content="noindex">
<title>${escapeHtml(headings[0] ?? name)} · Quorumbook</title>
<link rel="stylesheet" href="/docs/manual.css">
</head>
<body>
<header><a href="/docs/README.md">The manual of Quorumbook ${escapeHtml(release)}</a><a href="#manual-menu">Menu</a></header>
<main>${markdown.renderer.render(tokens, markdown.options, {})}</main>
<nav id="manual-menu" aria-label="Pages of the manual">${menu.map((section) => renderSection(section, name)).join("")}</nav>
</body>
</html>`;
}

/** The section of the current page is open. The others open without a script. */
function renderSection({ title, pages }: MenuSection, current: string): string {
  const isCurrent = (name: string): boolean => name.toLowerCase() === current.toLowerCase();
  const items = pages.map(
    (page) =>
      `<li><a href="/docs/${page.name}"${isCurrent(page.name) ? ' aria-current="page"' : ""}>${escapeHtml(page.title)}</a></li>`,
  );
  const open = pages.some(({ name }) => isCurrent(name)) ? " open" : "";
  return `<details${open}><summary>${escapeHtml(title)}</summary><ul>${items.join("")}</ul></details>`;
}

function newAnchor(heading: string, taken: Set<string>): string {
  const slug = heading
    .trim()
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}_ -]/gu, "")
    .replaceAll(" ", "-");
  let anchor = slug;
  for (let repeat = 1; taken.has(anchor); repeat++) anchor = `${slug}-${repeat}`;
  taken.add(anchor);
  return anchor;
}

/** Only docs/ is served, so a link to another file of the package keeps only its words. */
function hideLinksThatLeave(page: string, line: ReturnType<typeof markdown.parse>): void {
  let leaves = false;
  for (const token of line) {
    if (token.type === "link_open") {
      const target = String(token.attrGet("href") ?? "");
      leaves = !/^[a-z]+:/.test(target) && posix.join(posix.dirname(page), target).startsWith("..");
    }
    if (token.type === "link_open" || token.type === "link_close") token.hidden = leaves;
  }
}
