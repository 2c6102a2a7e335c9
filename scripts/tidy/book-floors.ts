import { posix } from "node:path";
import { importsOf } from "./imports-of.ts";
import { type Fault, type ProjectFile, projectFile, type Rule } from "./project-file.ts";

const BOOK = "packages/betting-core/src/";

/** The folders of the book, from the bottom up. A folder imports values only from itself and from those before it. */
const FLOORS = [
  // Units, value types, refusals, bytes, columns and hashes.
  "base",
  // Formulas without state.
  "markets",
  "pricing",
  "match-model",
  // The state, and what reads and changes it for several features.
  "state/tables",
  "state/requests",
  "state/history",
  "state/payouts",
  "state/due",
  "state/archive",
  "state/results",
  "state/settlements",
  "state/views",
  "state/odds-history",
  "state/large-games",
  "state",
  // One folder a feature.
  "features/freezes",
  "features/receipts",
  "features/house",
  "features/competitions",
  "features/leaderboards",
  "features/accounts",
  "features/customers",
  "features/persons",
  "features/payments",
  "features/club",
  "features/games",
  "features/risk",
  "features/bets",
  "features/draws",
  "features/teams",
  "features/ratings",
  "features/fixtures",
  "features/rule-changes",
  "features/market-limits",
  "features/multiples",
  "features/positions",
  "features/points",
  "features/starts",
  "features/feeds",
  "features/inbox",
  "features/hands",
  "features/guards",
  "features/winners",
  "features/reviews",
  "features/restores",
  "features/cluster-settings",
  "features/archive",
  // What joins all features. The files at the top come last.
  "dispatch",
  "queries",
  "queries/club",
  "queries/daybook",
  "snapshot",
  ".",
  // A copy of a book for a bug report.
  "disguise",
  // The front door.
  "bookmaker",
  "internal",
  "file",
];

/** The state has a field for each feature's table, so it alone may import from above. */
const BOOK_STATE = `${BOOK}state/book-state.ts`;

export const bookFloors: Rule = {
  name: "the book has floors",
  check: (files) => files.filter(({ path }) => path.startsWith(BOOK)).flatMap(faultsOf),
  canaries: [
    canary("base/units.ts", 'import { x } from "../pricing/tote.ts";'),
    canary("state/tables/a.ts", 'import { x } from "../../features/bets/a.ts";'),
    canary("features/games/a.ts", 'import { x } from "../fixtures/a.ts";'),
    canary("features/games/a.ts", 'export { x } from "../../dispatch/declared.ts";'),
    canary("features/unlisted/a.ts", "export const x = 1;"),
    canary("state/book-state.ts", 'import { x } from "../dispatch/apply.ts";'),
  ],
  allowed: [
    canary("features/fixtures/a.ts", 'import { x } from "../games/a.ts";'),
    canary("features/games/a.ts", 'import type { Declaration } from "../../dispatch/declaration.ts";'),
    canary("base/bytes/a.ts", 'import { x } from "../errors.ts";'),
    canary("state/book-state.ts", 'import { x } from "../features/customers/terms.ts";'),
  ],
};

function faultsOf(file: ProjectFile): Fault[] {
  const { path } = file;
  // The entry only re-exports, from every floor.
  if (path === `${BOOK}index.ts`) return [];
  const own = FLOORS.indexOf(folderOf(path));
  if (own < 0)
    return [{ path, line: 1, message: "is in a folder that scripts/tidy/book-floors.ts does not list" }];
  return importsOf(file).flatMap(({ target, typeOnly, specifier, line }) => {
    if (typeOnly || target === undefined) return [];
    const folder = folderOf(target);
    if (FLOORS.indexOf(folder) <= own || (path === BOOK_STATE && folder.startsWith("features/"))) return [];
    return [
      {
        path,
        line,
        message: `imports values from ${specifier}, but ${folder} stands above ${FLOORS[own]}; see scripts/tidy/book-floors.ts`,
      },
    ];
  });
}

function folderOf(path: string): string {
  const folder = posix.dirname(path.slice(BOOK.length));
  return ["base", "features/accounts"].find((floor) => folder.startsWith(`${floor}/`)) ?? folder;
}

function canary(path: string, text: string): readonly ProjectFile[] {
  return [projectFile(BOOK + path, `${text}\n`)];
}
