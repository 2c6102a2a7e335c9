import { importsOf } from "./imports-of.ts";
import { type Fault, isSource, type ProjectFile, projectFile, type Rule } from "./project-file.ts";

const NODE = "packages/node-server/src/";
const ASSEMBLY = /^(?:game-node\.ts$|assembly\/|app\/|services\/all-services\.ts$)/;
const GROUPS = ["access", "backup", "site", "status"];
const FIELDS_MAX = 11;
const CYCLE_FILES_MAX = 10;

export const nodeServices: Rule = {
  name: "a part of a node sees only the services that it names",
  check(files) {
    const own = files.filter(({ path }) => path.startsWith(NODE) && isSource(path));
    return [...own.flatMap(wideImports), ...own.flatMap(wideGroups), ...largeCycles(own)];
  },
  canaries: [
    [file("features/a/routes.ts", [importOf("../../services/all-services")])],
    [file("features/a/routes.ts", [importOf("../../app/app")])],
    [file("http/a.ts", [importOf("../game-node")])],
    [file("services/site-services.ts", [importOf("./all-services")])],
    [
      file(
        "http/a.ts",
        GROUPS.map((group) => importOf(`../services/${group}-services`)),
      ),
    ],
    [file("services/site-services.ts", fields(FIELDS_MAX + 1))],
    ring(CYCLE_FILES_MAX + 1),
  ],
  allowed: [
    [file("assembly/a.ts", [importOf("../services/all-services")])],
    [file("run-node.ts", [importOf("./game-node")])],
    [file("services/site-services.ts", fields(FIELDS_MAX))],
    ring(CYCLE_FILES_MAX),
  ],
};

function wideImports(source: ProjectFile): Fault[] {
  const { path } = source;
  const own = path.slice(NODE.length);
  if (ASSEMBLY.test(own)) return [];
  const imports = importsOf(source).map(({ target = "", line }) => ({
    other: target.slice(NODE.length),
    line,
  }));
  const find = (group: string) => imports.find(({ other }) => other === `services/${group}-services.ts`);
  const wide = find("all") ?? (GROUPS.every(find) ? find("status") : undefined);
  if (wide !== undefined) {
    const message = "sees all services; name BookServices, or the group in services/ that it needs";
    return [{ path, line: wide.line, message }];
  }
  // The files at the top of the package start a node.
  if (!own.includes("/")) return [];
  return imports
    .filter(({ other }) => ASSEMBLY.test(other))
    .map(({ other, line }) => ({
      path,
      line,
      message: `imports ${other}, which assembles the node; take App from http/app-type.ts and services from services/, or move what it needs into a lower folder`,
    }));
}

function wideGroups({ path, code }: ProjectFile): Fault[] {
  if (!path.startsWith(`${NODE}services/`)) return [];
  return [...code.matchAll(/interface (\w+)[^{]*\{([^]*?)^\}/gm)]
    .filter(([, , body = ""]) => (body.match(/^ {2}\w/gm) ?? []).length > FIELDS_MAX)
    .map(([, name]) => ({
      path,
      line: 1,
      message: `${name} has more than ${FIELDS_MAX} fields; pass the new one as an argument, or join related ones`,
    }));
}

/** Imports of types count. Two files are in one cycle if each reaches the other. */
function largeCycles(files: readonly ProjectFile[]): Fault[] {
  const imports = new Map(
    files.map((source) => [source.path, importsOf(source).flatMap(({ target }) => target ?? [])]),
  );
  const reach = new Map(
    files.map(({ path }) => {
      // A set's loop also visits the members that it adds.
      const reached = new Set([path]);
      for (const from of reached) for (const to of imports.get(from) ?? []) reached.add(to);
      return [path, reached];
    }),
  );
  return [...reach].flatMap(([path, reached]) => {
    const cycle = [...reached].filter((other) => reach.get(other)?.has(path));
    if (cycle.length <= CYCLE_FILES_MAX || path !== cycle.toSorted()[0]) return [];
    const names = cycle.map((other) => other.slice(NODE.length)).join(", ");
    const remedy = "move the type that your new import needs into a file outside this cycle";
    return [{ path, line: 1, message: `${cycle.length} files import each other; ${remedy}: ${names}` }];
  });
}

function file(path: string, lines: readonly string[]): ProjectFile {
  return projectFile(NODE + path, `${lines.join("\n")}\n`);
}

function importOf(path: string): string {
  return `import type { X } from "${path}.ts";`;
}

function fields(count: number): string[] {
  return ["export interface X {", ...Array.from({ length: count }, (_, at) => `  readonly a${at}: 1;`), "}"];
}

function ring(size: number): ProjectFile[] {
  return Array.from({ length: size }, (_, at) => file(`a/${at}.ts`, [importOf(`./${(at + 1) % size}`)]));
}
