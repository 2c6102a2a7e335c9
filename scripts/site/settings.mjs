// The settings of VitePress for the manual's site. scripts/build-site.mjs lays the pages out first.
import { readFileSync } from "node:fs";
import { slugOf } from "../manual/dead-links.ts";
import { checkSearches, SEARCH } from "./search.mjs";

const webPage = readFileSync(new URL("../../packages/web/index.html", import.meta.url), "utf8");
const ICON = /rel="icon" href="([^"]+)"/.exec(webPage)[1];
/** The outline shows a route in full, and a table on a phone scrolls before it squeezes its last column. */
const STYLE = `
a.outline-link.outline-link { white-space: normal; overflow-wrap: anywhere; line-height: 1.3; padding: 6px 0; }
.vp-doc td:last-child { min-width: 12em; }`;

export function settings(sidebar) {
  return {
    title: "Quorumbook",
    description: "A real-time bookmaker that cannot lose a bet",
    lang: "en-GB",
    head: [
      ["link", { rel: "icon", href: ICON }],
      ["style", {}, STYLE],
    ],
    // One file has the list of pages, and not each page.
    metaChunk: true,
    // An address on localhost is the reader's own system.
    ignoreDeadLinks: "localhostLinks",
    markdown: {
      // The pages are plain Markdown, and their anchors are those that a repository's host makes.
      html: false,
      attrs: { disable: true },
      anchor: { slugify: slugOf },
      config: keepBraces,
    },
    vite: { build: { chunkSizeWarningLimit: 4000 } },
    themeConfig: {
      sidebar,
      nav: [
        { text: "Quick start", link: "/docs/start/quickstart" },
        // With a target, the site's router leaves the link to the browser.
        { text: "Laboratory", link: "/lab/", target: "_self" },
        { text: "Reference", link: "/docs/reference/routes" },
      ],
      outline: [2, 3],
      search: {
        provider: "local",
        options: { detailedView: true, miniSearch: SEARCH },
      },
    },
    buildEnd: ({ outDir }) => checkSearches(outDir),
  };
}

/** Vue would read two braces in a page as an expression. */
function keepBraces({ renderer: { rules } }) {
  for (const kind of ["text", "code_inline"]) {
    const render = rules[kind];
    rules[kind] = (...parts) => render(...parts).replaceAll("{{", "&#123;&#123;");
  }
}
