import { codeOnly } from "./code-only.ts";
import { importsOf } from "./imports-of.ts";
import { type Fault, lineAt, type ProjectFile, projectFile, type Rule } from "./project-file.ts";

const FEATURES = "packages/betting-core/src/features/";
const BOOK_STATE = "packages/betting-core/src/all-features/book-state.ts";

/** The tables that a feature uses although their owners depend on it. Without these there is no cycle. Never add one. */
const EXCEPTIONS: Readonly<Record<string, readonly string[]>> = {
  club: ["adjustments", "coupons", "jokers", "picks", "payments"],
  fixtures: ["competitions", "coupons", "teams"],
  freezes: ["multiples", "multiplesIndex", "newestMultiples", "payments"],
  limits: ["multiples", "persons", "waiting"],
  payments: ["bookNames"],
  purses: ["multiples", "multiplesIndex", "newestMultiples"],
  risk: ["multiples", "waiting"],
};

interface Dependency {
  readonly from: string;
  readonly to: string;
}

interface TableUse extends Dependency {
  readonly table: string;
  readonly path: string;
  readonly line: number;
}

/** A feature reaches another's table through `state`, without an import. That is a dependency too. */
export const featureTables: Rule = {
  name: "features use each other's tables without a cycle",
  check: faultsOf,
  canaries: [
    sample("state.bs.get(1);", 'import { x } from "../a/one.ts";'),
    sample("this.#state.bs.get(1);", "state.as.get(1);"),
    sample("const { as, bs } = state;", "state.as.get(1);"),
  ],
  allowed: [
    sample("state.as.get(1); // not state.bs", "state.as.get(1);"),
    sample("state.bs.get(1);", 'import type { X } from "../a/one.ts";'),
  ],
};

function faultsOf(files: readonly ProjectFile[]): Fault[] {
  const owners = ownersOf(files.find(({ path }) => path === BOOK_STATE)?.text ?? "");
  const sources = files.filter(({ path }) => path.startsWith(FEATURES) && path.endsWith(".ts"));
  const uses = sources.flatMap((file) => tableUses(file, owners));
  const graph = Map.groupBy([...sources.flatMap(valueImports), ...uses], ({ from }) => from);
  return uses.flatMap(({ from, to, table, path, line }) => {
    // A map's loop also visits the entries that it adds.
    const routes = new Map([[to, `${from} → ${to}`]]);
    for (const [feature, route] of routes)
      for (const { to: next } of graph.get(feature) ?? [])
        if (!routes.has(next)) routes.set(next, `${route} → ${next}`);
    const cycle = routes.get(from);
    if (cycle === undefined) return [];
    return [{ path, line, message: `state.${table} is part of the cycle ${cycle}; break it with a hook` }];
  });
}

/** A table belongs to the last feature that its declaration names, since its class may be a generic one. */
function ownersOf(bookState: string): Map<string, string> {
  const homes = new Map<string, string>();
  for (const [, names = "", feature = ""] of bookState.matchAll(
    /\{([^{}]*)\} from "\.\.\/features\/([^/]+)/g,
  ))
    for (const name of wordsOf(names)) homes.set(name, feature);
  const owners = new Map<string, string>();
  for (const [, table = "", declaration = ""] of bookState.matchAll(/^ {2}readonly (\w+)(.* = new .*)/gm)) {
    const owner = wordsOf(declaration)
      .flatMap((word) => homes.get(word) ?? [])
      .at(-1);
    if (owner !== undefined) owners.set(table, owner);
  }
  return owners;
}

function tableUses({ path, text }: ProjectFile, owners: ReadonlyMap<string, string>): TableUse[] {
  const from = featureOf(path);
  const matches = [...codeOnly(text).matchAll(/\bstate\.(\w+)|\{([\w\s,]+)\} = (?:this\.#?)?state;/g)];
  return matches.flatMap(({ 1: field, 2: fields = "", index }) =>
    wordsOf(field ?? fields).flatMap((table) => {
      const to = owners.get(table) ?? from;
      if (to === from || EXCEPTIONS[from]?.includes(table)) return [];
      return [{ from, to, table, path, line: lineAt(text, index) }];
    }),
  );
}

function valueImports(file: ProjectFile): Dependency[] {
  return importsOf(file).flatMap(({ target, typeOnly }) =>
    !typeOnly && target?.startsWith(FEATURES) ? [{ from: featureOf(file.path), to: featureOf(target) }] : [],
  );
}

function featureOf(path: string): string {
  return path.slice(FEATURES.length, path.indexOf("/", FEATURES.length));
}

function wordsOf(text: string): string[] {
  return text.match(/\w+/g) ?? [];
}

function sample(a: string, b: string): ProjectFile[] {
  const bookState = `import { A } from "../features/a/one.ts";
import { B } from "../features/b/one.ts";
  readonly as = new A();
  readonly bs = new A(B);\n`;
  return [
    projectFile(`${FEATURES}a/one.ts`, `${a}\n`),
    projectFile(`${FEATURES}b/one.ts`, `${b}\n`),
    projectFile(BOOK_STATE, bookState),
  ];
}
