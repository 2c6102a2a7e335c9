import { importsOf } from "./imports-of.ts";
import { type Fault, type ProjectFile, projectFile, type Rule } from "./project-file.ts";

const WITHOUT_CIRCLES =
  /^packages\/(?:(?:system|entry-point|node-server|auth-server|web)\/src|betting-core\/src\/features)\//;
/** Here, an import of types counts too, if it leads from one folder to another. */
const WITH_TYPES = "packages/web/src/";

/** An import, seen from the deepest folder that holds both files: `from` and `to` are two of its folders or files. */
interface Step {
  readonly from: string;
  readonly to: string;
  readonly path: string;
  readonly line: number;
}

export const folderCircles: Rule = {
  name: "folders import each other in no circle",
  check: (files) => faultsOf(files.filter(({ path }) => WITHOUT_CIRCLES.test(path)).flatMap(stepsOf)),
  canaries: [
    [file("a/one.ts", 'import { x } from "../b/one.ts";'), file("b/two.ts", 'await import("../a/two.ts");')],
    [
      file("deep/a/one.ts", 'import { x } from "../b/one.ts";'),
      file("deep/b/two.ts", 'import { x } from "../c.ts";'),
      file("deep/c.ts", 'export { x } from "./a/inner/two.ts";'),
    ],
    [
      projectFile(`${WITH_TYPES}parts/a/one.ts`, 'import { x } from "../b/one.ts";\n'),
      projectFile(`${WITH_TYPES}parts/b/two.ts`, 'import type { X } from "../a/two.ts";\n'),
    ],
  ],
  allowed: [
    [file("main.ts", 'import { x } from "./a/one.ts";'), file("a/one.ts", 'import { x } from "../b.ts";')],
    [
      file("a/one.ts", 'import { x } from "../b/one.ts";'),
      file("b/two.ts", 'import type { X } from "../a/two.ts";'),
    ],
  ],
};

function stepsOf(source: ProjectFile): Step[] {
  const { path } = source;
  return importsOf(source).flatMap(({ target, typeOnly, line }) => {
    if (target === undefined) return [];
    const [own, other] = [path.split("/"), target.split("/")];
    const depth = own.findIndex((name, at) => name !== other[at]) + 1;
    const joinsFolders = depth < own.length && depth < other.length;
    if (typeOnly && !(joinsFolders && path.startsWith(WITH_TYPES))) return [];
    return [{ from: own.slice(0, depth).join("/"), to: other.slice(0, depth).join("/"), path, line }];
  });
}

/** One wrong import closes many circles. So this names only the shortest ones, at their link with the fewest imports. */
function faultsOf(steps: readonly Step[]): Fault[] {
  const links = [...Map.groupBy(steps, ({ from, to }) => `${from} ${to}`).values()].flatMap((imports) =>
    imports.slice(0, 1).map(({ from, to }) => ({ from, to, imports })),
  );
  const leaving = Map.groupBy(links, ({ from }) => from);
  const circles = links.flatMap(({ from, to, imports }) => {
    // A map's loop also visits the entries that it adds.
    const ways = new Map([[to, [from, to]]]);
    for (const [place, way] of ways)
      for (const { to: next, imports: others } of leaving.get(place) ?? [])
        if (others.length >= imports.length && !ways.has(next)) ways.set(next, [...way, next]);
    const names = ways.get(from)?.map((place) => place.split("/").at(-1));
    return names === undefined ? [] : [{ names, imports }];
  });
  const shortest = Math.min(...circles.map(({ names }) => names.length));
  return circles
    .filter(({ names }) => names.length === shortest)
    .flatMap(({ names, imports }) => {
      const message = `imports in a circle: ${names.join(" → ")}; move what both need into the lower folder`;
      return imports.map(({ path, line }) => ({ path, line, message }));
    });
}

function file(path: string, text: string): ProjectFile {
  return projectFile(`packages/system/src/${path}`, `${text}\n`);
}
