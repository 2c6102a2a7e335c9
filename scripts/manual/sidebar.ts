// The site's list of pages. It follows the manual's index, so the order stands in one place.
import { posix } from "node:path";
import { linksOf } from "./links.ts";

const INDEX = "docs/README.md";

interface Section {
  readonly text: string;
  readonly collapsed: boolean;
  readonly items: readonly { readonly text: string; readonly link: string }[];
}

/**
 * Each heading of the index is a section. A page of docs/ that the index lacks joins the first section that begins
 * with a page of its folder.
 *
 * @param placeOf gives a page's path in the site
 */
export function sidebarOf(pages: ReadonlyMap<string, string>, placeOf: (page: string) => string): Section[] {
  const [, ...parts] = (pages.get(INDEX) ?? "").split(/^## /m);
  const sections = parts.map((part) => ({
    text: part.slice(0, part.indexOf("\n")),
    members: linksOf(part, INDEX)
      .map(({ target }) => (pages.has(target) ? target : `${target}/README.md`))
      .filter((page) => pages.has(page)),
  }));
  const listed = new Set([INDEX, ...sections.flatMap(({ members }) => members)]);
  for (const page of pages.keys()) {
    if (listed.has(page) || !page.startsWith("docs/")) continue;
    const section = sections.find(
      ({ members: [first = ""] }) => posix.dirname(first) === posix.dirname(page),
    );
    if (section === undefined) throw new Error(`${INDEX} has no section for ${page}.`);
    section.members.push(page);
  }
  const shown = new Set<string>();
  return sections.map(({ text, members }, place) => ({
    text,
    collapsed: place > 0,
    items: members
      .filter((page) => !shown.has(page) && shown.add(page))
      .map((page) => ({
        text: /^# (.*)/m.exec(pages.get(page)!)?.[1]?.replaceAll(/[`\\]|@quorumbook\//g, "") ?? page,
        link: `/${placeOf(page).replace(/(?:index)?\.md$/, "")}`,
      })),
  }));
}
