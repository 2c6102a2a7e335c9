// How the site ranks what a search finds, and the searches that must find their page first.
import { existsSync, globSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import MiniSearch from "minisearch";
import { TOPICS } from "./search-topics.mjs";
import { formsOf, wordsOf } from "./search-words.mjs";

/** Every section has its page's topics, so its own headings and text decide its rank within the page. */
function subjectOf({ id, titles, title }) {
  const page = /\/docs\/(\w+\/[\w-]+)\.html/.exec(id)?.[1];
  return [...titles, title, TOPICS[page] ?? ""].join(", ");
}

/** The browser gets these as text, so a function here can use nothing outside itself. Only the build calls `extractField`. */
export const SEARCH = {
  options: {
    fields: ["subject", "title", "text"],
    extractField: (section, field) => (field === "subject" ? subjectOf(section) : section[field]),
    tokenize: wordsOf,
    processTerm: formsOf,
  },
  searchOptions: {
    // A question often has a word that its answer lacks. A section with more of the words still ranks higher.
    combineWith: "OR",
    // Only a long word may have a typing error, or "crash" would find "cash".
    fuzzy: (word) => (word.length > 5 ? 1 : 0),
    // Only the last word can be half typed.
    prefix: (_word, place, words) => place === words.length - 1,
    weights: { fuzzy: 0.1, prefix: 0.1 },
    boost: { subject: 4, title: 1, text: 2 },
    // The pages that explain the product come before lists of names, and before those on libraries and internals.
    // The top of a page is never held back, so that its name still finds it.
    boostDocument: (id, _word, { titles }) =>
      titles.length === 0 ||
      /\/docs\/(?:start|guides|operate|security|reference(?=\/(?:betting-rules|pricing|accumulators)))\/(?!raft-store)/.test(
        id,
      )
        ? 1
        : 0.4,
  },
};

const FIRST_HITS = {
  restore: "/docs/operate/disaster-recovery.html",
  accumulator: "/docs/reference/accumulators.html",
  "second admin": "/docs/security/two-admins.html",
  parlay: "/docs/reference/accumulators.html",
  KYC: "/docs/guides/payments.html",
  leaderboard: "/docs/guides/seasons.html",
  "How do I upgrade?": "/docs/operate/upgrading.html",
  "getting started": "/docs/start/quickstart.html",
  "error codes": "/docs/reference/errors.html",
  "my server was hacked": "/docs/security/secrets.html",
  promet: "/docs/operate/monitoring.html",
};

/** Searches the index of a built site as its pages do. */
export async function checkSearches(folder) {
  const [file] = globSync("assets/chunks/@localSearchIndex*.js", { cwd: folder });
  const { default: json } = await import(pathToFileURL(join(folder, file)).href);
  const index = MiniSearch.loadJSON(json, SEARCH.options);
  for (const page of Object.keys(TOPICS)) {
    if (existsSync(join(folder, `docs/${page}.html`))) continue;
    console.error(`scripts/site/search-topics.mjs lists docs/${page}.md, which does not exist.`);
    process.exitCode = 1;
  }
  for (const [words, page] of Object.entries(FIRST_HITS)) {
    const first = index.search(words, SEARCH.searchOptions)[0]?.id ?? "nothing";
    if (first.split("#")[0].endsWith(page)) continue;
    console.error(`A search for "${words}" finds ${first} first, and should find ${page}.`);
    process.exitCode = 1;
  }
}
