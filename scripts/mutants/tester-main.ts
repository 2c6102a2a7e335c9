// The process that runs tests. It loads the instrumented sources once, and a test file afresh for each order.
import { registerHooks } from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";
import * as fc from "fast-check";
import { transformSync } from "rolldown/utils";
import { collect, run, titlesOf } from "./small-vitest.ts";
import { Switches } from "./switches.ts";
import type { Order, Report, Setup, TestRun } from "./tester.ts";

const SMALL_VITEST = new URL("small-vitest.ts", import.meta.url).href;

const loaded = new Set<string>();
let loads = 0;
let strayError: string | undefined;

process.on("uncaughtException", (error) => (strayError = String(error)));
process.on("disconnect", () => process.exit());
// A failure needs no smallest case here.
fc.configureGlobal({ seed: 1, endOnFailure: true });

process.once("message", ({ sources, mutants }: Setup) => {
  const switches = new Switches(mutants);
  Object.assign(globalThis, { $switches: switches });
  serve(sources);
  process.on("message", (order: Order) => void obey(order, switches).then((report) => process.send!(report)));
});

function serve(sources: Setup["sources"]): void {
  const compiled = new Map<string, string>();
  registerHooks({
    resolve: (specifier, context, next) =>
      specifier === "vitest" ? { url: SMALL_VITEST, shortCircuit: true } : next(specifier, context),
    load(url, context, next) {
      if (!/\.ts(\?\d+)?$/.test(url) || url === SMALL_VITEST) return next(url, context);
      const path = fileURLToPath(url);
      if (!compiled.has(path)) {
        const text = sources[path] ?? Buffer.from(next(url, context).source as Uint8Array).toString();
        const options = { tsconfig: false, typescript: { onlyRemoveTypeImports: true } };
        compiled.set(path, transformSync(path, text, options).code);
      }
      return { format: "module", source: compiled.get(path)!, shortCircuit: true };
    },
  });
}

async function obey({ file, title, withEarlier, mutant = -1 }: Order, switches: Switches): Promise<Report> {
  const load = () => collect(() => import(`${pathToFileURL(file).href}?${++loads}`));
  const tests: TestRun[] = [];
  let since = cpuSeconds();
  const note = (name: string, error?: Error): void => {
    const now = cpuSeconds();
    tests.push({
      title: name,
      seconds: now - since,
      felt: mutant < 0 ? switches.takeFelt() : [],
      error: error?.message,
    });
    since = now;
  };
  try {
    // A helper that many files share is loaded only once, and so never with a mutant.
    if (mutant >= 0 && !loaded.has(file)) await load();
    loaded.add(file);
    switches.takeFelt();
    since = cpuSeconds();
    strayError = undefined;
    switches.on = mutant;
    const suite = await load();
    note("");
    const titles = titlesOf(suite);
    const wanted =
      title === undefined ? titles : withEarlier ? titles.slice(0, titles.indexOf(title) + 1) : [title];
    const isWanted = (each: string): boolean =>
      wanted.includes(each) && (mutant < 0 || tests.every(({ error }) => error === undefined));
    await run([suite], isWanted, note);
    return { tests, error: strayError };
  } catch (error) {
    return { tests, error: String(error) };
  } finally {
    switches.on = -1;
  }
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}
