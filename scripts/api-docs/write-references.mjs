// Writes the reference of each library as one Markdown page: node write-references.mjs FOLDER
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { Application } from "typedoc";
import { anchorsOf } from "../manual/dead-links.ts";

const folder = resolve(process.argv[2] ?? ".");

/** The few names that most programs need. Each page begins with them. */
const FIRST_NAMES = {
  "betting-core": {
    openBookmaker:
      "opens a book in memory. The one in `betting-core/file` also takes a `file`, and keeps the book there",
    openStoredBookmaker:
      "opens a book in your own database. `postgresStorage(pool)` of `betting-core/postgres` makes its storage for PostgreSQL",
    loadBookmaker: "opens the book that `save` wrote",
    openReplicatedBookmaker: "opens one node of a book that Raft replicates",
    Bookmaker: "offers matches, asks questions, takes bets and settles them",
    Refusal: "is thrown when the book says no",
    StoredBookmaker: "has the same methods for a database or a cluster, with promises",
    BookmakerOptions: "lists what the functions that open a book take",
    Question: "is what `ask` returns",
    Match: "is what `offerMatch` returns",
    Ticket: "is what `bet` returns",
    CustomerAccount: "shows a customer's money",
    BookmakerEvent: "is what a listener gets",
    BookChange: "is an item of the change feed",
    BookStorage: "is what you implement for another database",
    checkBookStorage: "tests that implementation",
    BookStorageError: "says what has failed in a storage, and whether to retry",
    verifyReceipt: "checks the receipt of a bet",
  },
  client: {
    QuorumbookClient: "signs in, reads with `commands`, writes with `write`, and gets news with `follow`",
    Decision: "says what became of a write",
    Problem: "says why a request has failed",
    RemoteBookmaker: "runs a chat's game on a server",
  },
  "raft-store": {
    createMachine: "makes a state machine from an initial state and `apply`",
    RaftStore: "replicates that machine",
    RaftStoreOptions: "lists what `RaftStore.open` takes",
    RaftError: "says what has failed, and whether to try again",
  },
};

for (const [library, firstNames] of Object.entries(FIRST_NAMES)) {
  const application = await Application.bootstrapWithPlugins({
    options: join(import.meta.dirname, "typedoc.json"),
    name: `Reference of @quorumbook/${library}`,
    entryPoints: [join(import.meta.dirname, `../../packages/${library}/src/index.ts`)],
    plugin: [import.meta.resolve("typedoc-plugin-markdown")],
    out: folder,
    cleanOutputDir: false,
    router: "module",
    entryFileName: `${library}.md`,
    hidePageHeader: true,
    hideBreadcrumbs: true,
    useCodeBlocks: true,
    parametersFormat: "table",
    interfacePropertiesFormat: "table",
    classPropertiesFormat: "table",
    typeDeclarationFormat: "table",
    tableColumnSettings: { hideModifiers: true, hideInherited: true, hideOverrides: true, hideSources: true },
    groupOrder: ["Functions", "Classes", "Variables", "Interfaces", "*"],
    logLevel: "Error",
  });
  const project = await application.convert();
  if (project === undefined) process.exit(1);
  await application.generateOutputs(project);
  if (application.logger.hasErrors()) process.exit(1);
  const page = join(folder, `${library}.md`);
  writeFileSync(page, withPlainAnchors(withFirstNames(readFileSync(page, "utf8"), firstNames)));
}

function withFirstNames(text, names) {
  const lines = Object.entries(names).map(([name, use]) => `- [\`${name}\`](#${name.toLowerCase()}) ${use}.`);
  return text.replace(/^## /m, `## What most programs need\n\n${lines.join("\n")}\n\n## `);
}

/**
 * typedoc gives each row of a table an anchor in HTML, which the site would show as text. It also numbers repeated
 * anchors in its own way, so each link to an export gets the anchor of that export's heading.
 */
function withPlainAnchors(text) {
  const byHeading = new Map(
    [...anchorsOf(text)].map(([anchor, line]) => [line.replaceAll(/\\|\(\)$/g, ""), anchor]),
  );
  return text
    .replaceAll(/<a id="[^"]*"><\/a> ?/g, "")
    .replaceAll(/\[(`?(\w+)`?)\]\(#[\w-]+\)/g, (link, words, name) => {
      const anchor = byHeading.get(`### ${name}`);
      return anchor === undefined ? link : `[${words}](#${anchor})`;
    });
}
