// Imports a module of this package with deliberate bugs in it or in its dependencies. It loads separate, patched
// copies, so other importers are not affected.
import { registerHooks } from "node:module";
import { type Mutant, type Replacement, replacementsOf } from "./mutants.ts";

/** The URL query that lists a module's mutants. */
const QUERY = "?mutants=";

let hooked = false;
/** The sets of mutants that have been loaded. */
const mutatedModules = new Set<string>();

/**
 * @param url of a module of this package
 * @throws Error if a line to be replaced does not occur exactly once, or its module is never imported
 */
export async function importMutated<Module>(url: string, mutants: Iterable<Mutant>): Promise<Module> {
  if (!hooked) hookLoading();
  hooked = true;
  const names = [...mutants].join(",");
  const module = (await import(`${url}${QUERY}${names}`)) as Module;
  if (!mutatedModules.has(names)) throw new Error(`${url} was loaded without the bug ${names}`);
  return module;
}

/** @throws Error if a line to be replaced does not occur exactly once */
export function mutated(source: string, [file, from, to]: Replacement): string {
  const pattern = new RegExp(from.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&").replace(/\s+/g, "\\s+"), "g");
  const found = source.match(pattern)?.length ?? 0;
  if (found !== 1) throw new Error(`expected one match in ${file}, found ${found}: ${from}`);
  return source.replace(pattern, () => to);
}

function hookLoading(): void {
  registerHooks({
    resolve(specifier, context, next) {
      const resolved = next(specifier, context);
      const [, mutants] = context.parentURL?.split(QUERY) ?? [];
      if (mutants === undefined || !specifier.startsWith(".")) return resolved;
      return { ...resolved, url: `${resolved.url}${QUERY}${mutants}` };
    },
    load(url, context, next) {
      const loaded = next(url, context);
      const [path = "", mutants] = url.split(QUERY);
      if (mutants === undefined) return loaded;
      const replacements = (mutants.split(",") as Mutant[]).flatMap(replacementsOf);
      const here = replacements.filter(([file]) => path.replace(/\.[jt]s$/, "").endsWith(`/${file}`));
      if (here.length > 0) mutatedModules.add(mutants);
      const source = Buffer.from(loaded.source as Uint8Array).toString();
      return { ...loaded, source: here.reduce(mutated, source) };
    },
  });
}
