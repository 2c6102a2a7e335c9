import { importsOf } from "./imports-of.ts";
import { type Fault, type ProjectFile, projectFile, type Rule } from "./project-file.ts";

const BOOK = "packages/betting-core/src/";

/**
 * The folders of the book, from the bottom up. Each imports values only from itself and from those before it, and the kernel
 * imports nothing else at all. folder-circles.ts and feature-tables.ts check the order among the features.
 */
const LAYERS = [
  "kernel",
  // Formulas without state.
  "markets",
  "match-model",
  "features",
  // The lists that join the features to the kernel.
  "all-features",
  "queries",
  // Commands as plain JavaScript gives them.
  "input",
  // The files at the top.
  ".",
  // A copy of a book for a bug report.
  "disguise",
  "bookmaker",
  "internal",
  "file",
  "postgres",
];

export const bookLayers: Rule = {
  name: "the book's features sit on its kernel",
  check: (files) => files.filter(({ path }) => path.startsWith(BOOK)).flatMap(faultsOf),
  canaries: [
    canary("kernel/bets/a.ts", 'import { x } from "../../features/limits/a.ts";'),
    canary("kernel/bets/a.ts", 'import type { X } from "../../features/limits/a.ts";'),
    canary("kernel/a.ts", 'export type { X } from "../book.ts";'),
    canary("features/limits/a.ts", 'import { x } from "../../all-features/hooks.ts";'),
    canary("unlisted/a.ts", "export const x = 1;"),
  ],
  allowed: [
    canary("kernel/bets/a.ts", 'import { x } from "../games/a.ts";'),
    canary("features/limits/a.ts", 'import { x } from "../../kernel/bets/a.ts";'),
    canary("features/limits/a.ts", 'import type { BookState } from "../../all-features/book-state.ts";'),
  ],
};

function faultsOf(file: ProjectFile): Fault[] {
  const { path } = file;
  // The entry only re-exports, from every layer.
  if (path === `${BOOK}index.ts`) return [];
  const own = layerOf(path);
  if (!LAYERS.includes(own))
    return [{ path, line: 1, message: "is in a folder that scripts/tidy/book-layers.ts does not list" }];
  return importsOf(file).flatMap(({ target, typeOnly, specifier, line }) => {
    if (target === undefined || (typeOnly && own !== "kernel")) return [];
    const other = layerOf(target);
    if (LAYERS.indexOf(other) <= LAYERS.indexOf(own)) return [];
    const advice =
      own === "kernel" ? "let the feature use a hook of kernel/hooks.ts" : "see scripts/tidy/book-layers.ts";
    return [{ path, line, message: `imports ${specifier}, but ${other} stands above ${own}; ${advice}` }];
  });
}

function layerOf(path: string): string {
  const [first = "", ...rest] = path.slice(BOOK.length).split("/");
  return rest.length === 0 ? "." : first;
}

function canary(path: string, text: string): readonly ProjectFile[] {
  return [projectFile(BOOK + path, `${text}\n`)];
}
