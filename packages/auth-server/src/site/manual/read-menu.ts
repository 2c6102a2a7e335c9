// The menu of the served manual. It follows the manual's index, so the order of the pages stands in one place.
import { readFile } from "node:fs/promises";
import { join } from "node:path";

export interface MenuSection {
  readonly title: string;
  /** `name` is the page's path below docs/. */
  readonly pages: readonly { readonly name: string; readonly title: string }[];
}

/** A link of the index to a page below docs/. Nothing else is served. */
const PAGE_LINK = /\]\(((?:[\w-]+\/)*[\w-]+\.md)[#)]/g;

/** Each heading of the index is a section. A page appears once, in the first section that links to it. */
export async function readMenu(folder: string): Promise<MenuSection[]> {
  const read = (name: string): Promise<string> => readFile(join(folder, name), "utf8").catch(() => "");
  const [, ...parts] = (await read("README.md")).split(/^## /m);
  const listed = new Set<string>();
  const sections: MenuSection[] = [];
  for (const part of parts) {
    const pages = [];
    for (const [, name = ""] of part.matchAll(PAGE_LINK)) {
      if (listed.has(name)) continue;
      listed.add(name);
      const title = /^# (.*)/m.exec(await read(name))?.[1]?.replaceAll("`", "");
      if (title !== undefined) pages.push({ name, title });
    }
    sections.push({ title: part.slice(0, part.indexOf("\n")), pages });
  }
  return sections;
}
