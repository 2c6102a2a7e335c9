// Makes a package of each library, with only what that one needs: npm run pack:libraries [-- FOLDER]
import { execFileSync } from "node:child_process";
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, posix, resolve } from "node:path";
import { runScript, withSlashes } from "@quorumbook/raft-store/platform";
import { bundleLibrary, conditionsOf, copyTypes, furtherEntriesOf, LIBRARIES } from "./bundle-libraries.mjs";
import { linkBetween, linksOf, relinked } from "./manual/links.ts";

const root = dirname(import.meta.dirname);
const read = (path) => readFileSync(join(root, path), "utf8");

const [given = ".", ...more] = process.argv.slice(2);
if (given.startsWith("-") || more.length > 0) {
  console.log(
    "usage: npm run pack:libraries [-- FOLDER]\nWrites a .tgz of each library into the folder, by default this one.",
  );
  process.exit(given === "--help" ? 0 : 2);
}
const destination = resolve(process.env.INIT_CWD ?? ".", given);
mkdirSync(destination, { recursive: true });

const stage = mkdtempSync(join(tmpdir(), "quorumbook-libraries-"));
try {
  const references = join(stage, "references");
  execFileSync(process.execPath, [join(root, "scripts/api-docs/write-references.mjs"), references], {
    stdio: "inherit",
  });
  for (const name of LIBRARIES) await pack(name, readFileSync(join(references, `${name}.md`)));
} finally {
  rmSync(stage, { recursive: true, force: true });
}

async function pack(name, reference) {
  const folder = join(stage, name);
  const write = (path, content) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  };
  const manifest = manifestOf(name);
  write("package.json", `${JSON.stringify(manifest, null, 2)}\n`);
  write("LICENSE", read("LICENSE"));
  write("REFERENCE.md", reference);
  for (const [path, text] of manualOf(name)) write(path, text);
  await bundleLibrary(name, join(folder, "dist/index.js"), Object.keys(manifest.dependencies ?? {}));
  copyTypes([name], join(folder, "dist/types"));

  const { status } = runScript("npm", ["pack", "--loglevel=error"], {
    cwd: folder,
    stdio: ["ignore", "ignore", "inherit"],
  });
  if (status !== 0) throw new Error(`npm could not pack ${name}`);
  const file = `quorumbook-${name}-${manifest.version}.tgz`;
  writeFileSync(join(destination, file), readFileSync(join(folder, file)));
  console.log(`${join(destination, file)}  ${Math.ceil(statSync(join(folder, file)).size / 1000)} kB`);
}

/** The workspace's manifest, without the entries and tools that only this repository uses. */
function manifestOf(library) {
  const own = JSON.parse(read(`packages/${library}/package.json`));
  const kept = ["name", "version", "description", "license", "type", "sideEffects", "engines"];
  const needs = ["dependencies", "peerDependencies", "peerDependenciesMeta"];
  const further = furtherEntriesOf(library).map((entry) => [
    `./${entry}`,
    conditionsOf(library, `${library}-${entry}.js`, entry),
  ]);
  return {
    ...Object.fromEntries([...kept, ...needs].map((field) => [field, own[field]])),
    exports: {
      ".": conditionsOf(library, "index.js"),
      ...Object.fromEntries(further),
    },
  };
}

/** The README, and the pages and examples that it links to. A link to anything else keeps only its words. */
function manualOf(library) {
  const readme = `packages/${library}/README.md`;
  const linked = linksOf(read(readme), readme).flatMap(({ target }) => {
    if (target.startsWith("examples/"))
      return globSync(`${posix.dirname(target)}/*.ts`, { cwd: root }).map(withSlashes);
    return /^docs\/.*\.md$/.test(target) ? [target] : [];
  });
  const places = new Map([[readme, "README.md"], ...linked.map((path) => [path, path])]);
  return [...places].map(([path, place]) => {
    const text = read(path).replaceAll('from "quorumbook/', 'from "@quorumbook/');
    if (!path.endsWith(".md")) return [place, text];
    const targetOf = (target, anchor) =>
      places.has(target) ? linkBetween(place, places.get(target)) + anchor : undefined;
    return [place, relinked(text, path, targetOf)];
  });
}
