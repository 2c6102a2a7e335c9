// How the site ranks what a search finds, and the searches that must find their page first.
import { globSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import MiniSearch from "minisearch";
import { formsOf, wordsOf } from "./search-words.mjs";

/** The browser gets these as text, so a function here can use nothing outside itself. */
export const SEARCH = {
  options: { tokenize: wordsOf, processTerm: formsOf },
  searchOptions: {
    // A question often has a word that its answer lacks. A section with more of the words still ranks higher.
    combineWith: "OR",
    fuzzy: 0.1,
    // Only the last word can be half typed.
    prefix: (_word, place, words) => place === words.length - 1,
    boost: { title: 4, text: 2, titles: 1 },
    // The pages that explain the product come before lists of names, and before those on libraries and internals.
    boostDocument: (id) => (/\/docs\/(?:start|guides|operate|rules)\/(?!raft-store|asvs)/.test(id) ? 1 : 0.4),
  },
};

const FIRST_HITS = {
  restore: "/docs/operate/recovery.html",
  accumulator: "/docs/rules/multiples.html",
  "second admin": "/docs/guides/two-admins.html",
  parlay: "/docs/rules/multiples.html",
  KYC: "/docs/guides/payments.html",
  leaderboard: "/docs/guides/seasons.html",
  "How do I upgrade?": "/docs/operate/upgrading.html",
};

/** Searches the index of a built site as its pages do. */
export async function checkSearches(folder) {
  const [file] = globSync("assets/chunks/@localSearchIndex*.js", { cwd: folder });
  const { default: json } = await import(pathToFileURL(join(folder, file)).href);
  const index = MiniSearch.loadJSON(json, {
    ...SEARCH.options,
    fields: ["title", "titles", "text"],
    storeFields: ["title", "titles"],
  });
  for (const [words, page] of Object.entries(FIRST_HITS)) {
    const first = index.search(words, SEARCH.searchOptions)[0]?.id ?? "nothing";
    if (first.split("#")[0].endsWith(page)) continue;
    console.error(`A search for "${words}" finds ${first} first, and should find ${page}.`);
    process.exitCode = 1;
  }
}
