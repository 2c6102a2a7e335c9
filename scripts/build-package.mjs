// Builds dist/ for the package `quorumbook`: bundled programs and libraries, and the web app. npm runs this before it
// packs this folder or installs it from a git address.
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "rolldown";
import { build as buildWeb } from "vite";
import { bundlePrograms, shared } from "./bundle-programs.mjs";
import { thirdPartyLicenses } from "./third-party-licenses.mjs";
import { withSlashes } from "../packages/raft-store/src/platform/paths.mjs";

// With any other value, vite builds the page for debugging.
process.env.NODE_ENV = "production";

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const dist = join(root, "dist");
const inRoot = (path) => join(root, path);

/** Editors take the documentation from dist/types. In the bundles it would be a tenth of the package. */
const comments = { legal: true, annotation: true, jsdoc: false };

/** Each in one file: a browser must not be given what only a server needs. */
const libraries = { "betting-core": "browser", client: "browser", "raft-store": "node" };

rmSync(dist, { recursive: true, force: true });
const built = await bundlePrograms(dist);
const web = await buildWeb({
  configFile: inRoot("packages/web/vite.config.ts"),
  logLevel: "warn",
  build: { outDir: join(dist, "web") },
});
for (const [name, platform] of Object.entries(libraries)) {
  const input = { [name]: inRoot(`packages/${name}/src/index.ts`) };
  await build({ ...shared, input, platform, output: { dir: dist, comments, codeSplitting: false } });
}
copyTypes(Object.keys(libraries));
const modules = [built, web].flatMap(({ output }) => output.flatMap(({ moduleIds = [] }) => moduleIds));
writeFileSync(join(dist, "third-party-licenses.txt"), thirdPartyLicenses(modules));

/** Copies the libraries' declarations and all that they import, and makes the imports relative. */
function copyTypes(names) {
  const projects = names.map((name) => `packages/${name}`);
  execFileSync(process.execPath, [inRoot("node_modules/typescript/bin/tsc"), "-b", ...projects], {
    cwd: root,
    stdio: "inherit",
  });
  const waiting = names.map((name) => inRoot(`packages/${name}/dist/index.d.ts`));
  const copied = new Set();
  for (let file = waiting.pop(); file !== undefined; file = waiting.pop()) {
    if (copied.has(file)) continue;
    copied.add(file);
    const text = readFileSync(file, "utf8").replace(/\n\/\/# sourceMappingURL=.*/, "");
    const ours = text.replaceAll(/(from |import\()"([^"]+)"/g, (whole, before, specifier) => {
      const target = typesOf(specifier, file);
      if (target === undefined) return whole;
      waiting.push(target);
      const path = withSlashes(relative(dirname(typesIn(file)), typesIn(target))).replace(/\.d\.ts$/, ".js");
      return `${before}"${path.startsWith(".") ? path : `./${path}`}"`;
    });
    mkdirSync(dirname(typesIn(file)), { recursive: true });
    writeFileSync(typesIn(file), ours);
  }
}

/** Where the package keeps a declaration: `dist/types/client/index.d.ts`. */
function typesIn(file) {
  const [, name, path] = /packages\/([^/]+)\/(?:dist|types)\/(.*)$/.exec(withSlashes(file));
  return join(dist, "types", name, path);
}

/** The declaration behind an import; undefined for Node's own, which users have from @types/node. */
function typesOf(specifier, from) {
  if (specifier.startsWith("node:")) return undefined;
  if (specifier.startsWith(".")) return join(dirname(from), specifier.replace(/\.[jt]s$/, ".d.ts"));
  const [, name, entry = "."] = /^@quorumbook\/([^/]+)(?:\/(.+))?$/.exec(specifier) ?? [];
  if (name !== undefined) return inRoot(`packages/${name}/dist/${join(entry, "index.d.ts")}`);
  // The contract's schemas use typebox. Clients need only their static types, which a small stub provides.
  if (specifier === "typebox") return inRoot("packages/client/types/typebox.d.ts");
  throw new Error(`${relative(root, from)}: the package has no types of ${specifier}`);
}
