// Builds the manual as a site: npm run docs [-- [FOLDER] [--base /PATH/] [--keep-going]]
// The generator's settings are in scripts/site/settings.mjs.
import {
  copyFileSync,
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { execFileSync, spawnSync } from "node:child_process";
import { dirname, extname, join, posix, resolve } from "node:path";
import { parseArgs } from "node:util";
import { runScript, withSlashes } from "@quorumbook/raft-store/platform";
import { build } from "vite";
import { deadLinks } from "./manual/dead-links.ts";
import { linkBetween, linksOf, relinked } from "./manual/links.ts";
import { sidebarOf } from "./manual/sidebar.ts";

const USAGE = `usage: npm run docs [-- [FOLDER] [--base /PATH/] [--keep-going]]
Writes the manual and the laboratory as a site for any static host, by default into scripts/site/dist/html.
It fails on a dead link, and if one of a few usual searches does not find its page first.
  FOLDER        an empty or new folder
  --base        the path below which the host serves it; the default is /
  --keep-going  build the site in spite of dead links, and fail afterwards`;

const root = dirname(import.meta.dirname);
const site = join(root, "scripts/site");
const stage = join(site, "dist/pages");
const read = (path) => readFileSync(join(root, path), "utf8");

const { values, positionals } = argumentsOf();
if (values.help) {
  console.log(USAGE);
  process.exit(0);
}
const [folder] = positionals;
const out = folder === undefined ? join(site, "dist/html") : resolve(process.env.INIT_CWD ?? ".", folder);
// The generator empties its folder.
if (folder !== undefined && existsSync(out) && (!statSync(out).isDirectory() || readdirSync(out).length > 0))
  fail(`${out} is not an empty folder. Name an empty or new one.`);
const base = posix.join("/", values.base, "/");

const pages = writtenPages();
for (const [name, text] of libraryPages()) pages.set(`docs/reference/${name}`, text);
const exists = (path) => !path.startsWith("..") && existsSync(join(root, path));
const dead = deadLinks(pages, exists);
const complaint = `The manual has dead links:\n${dead.join("\n")}`;
if (dead.length > 0 && !values["keep-going"]) fail(complaint);

rmSync(stage, { recursive: true, force: true });
for (const [page, text] of pages) {
  const place = placeOf(page);
  const targetOf = (target, anchor) =>
    pages.has(target) || exists(target) ? linkBetween(place, staged(target)) + anchor : undefined;
  writePage(place, relinked(text, page, targetOf));
}
// The generator writes temporary files next to its settings. Here, no check of the source meets them.
writePage(
  ".vitepress/config.mjs",
  `import { settings } from "../../../settings.mjs";\nexport default settings(${JSON.stringify(sidebarOf(pages, placeOf))});\n`,
);

installGenerator();
const generator = join(site, "node_modules/vitepress/bin/vitepress.js");
const { status } = spawnSync(process.execPath, [generator, "build", "--outDir", out, "--base", base], {
  cwd: stage,
  stdio: "inherit",
});
if (dead.length > 0) fail(complaint);
if (status !== 0) fail("The site has a fault, which the lines above name.");
for (const [from, to] of Object.entries(JSON.parse(read("docs/moved.json")))) writeRedirect(from, to);
await build({
  configFile: join(root, "packages/web/laboratory.config.ts"),
  logLevel: "warn",
  build: { outDir: join(out, "lab") },
});
console.log(`The site is in ${out}.`);

function argumentsOf() {
  const options = {
    base: { type: "string", default: "/" },
    "keep-going": { type: "boolean" },
    help: { type: "boolean" },
  };
  try {
    const parsed = parseArgs({ allowPositionals: true, options });
    return parsed.positionals.length > 1 ? fail(`Name only one folder.\n${USAGE}`) : parsed;
  } catch (error) {
    return fail(`${error.message}\n${USAGE}`);
  }
}

/** The reference of each library. It is too long to commit, so only the site and the library's package have it. */
function libraryPages() {
  const references = join(site, "dist/libraries");
  execFileSync(process.execPath, [join(root, "scripts/api-docs/write-references.mjs"), references], {
    stdio: "inherit",
  });
  return readdirSync(references).map((file) => [file, readFileSync(join(references, file), "utf8")]);
}

/** The manual, and every other page that it links to. */
function writtenPages() {
  const own = globSync(["README.md", "docs/**/*.md"], { cwd: root });
  const found = new Map(
    own
      .map(withSlashes)
      .toSorted()
      .map((page) => [page, read(page)]),
  );
  for (const [page, text] of found) {
    for (const { target } of linksOf(text, page)) {
      const next = target.endsWith(".md") ? target : `${target}/README.md`;
      if (!found.has(next) && existsSync(join(root, next))) found.set(next, read(next));
    }
  }
  return found;
}

function placeOf(page) {
  return page.replace(/(?<=^|\/)README\.md$/, "index.md");
}

/** Returns where the site has a link's target. A picture is copied, and a source file or a folder becomes a page. */
function staged(target) {
  const page = [target, `${target}/README.md`].find((path) => pages.has(path));
  if (page !== undefined) return placeOf(page);
  const path = join(root, target);
  if (/\.(?:png|jpe?g|webp|gif|svg)$/.test(target)) {
    mkdirSync(dirname(join(stage, target)), { recursive: true });
    copyFileSync(path, join(stage, target));
    return target;
  }
  const text = statSync(path).isDirectory() ? readdirSync(path).join("\n") : read(target);
  const language = /^\.(ts|tsx|mjs|json|yml|yaml|sh)$/.exec(extname(target))?.[1] ?? "text";
  const place = posix.join("source", `${target.replaceAll(".", "-")}.md`);
  writePage(
    place,
    `---\nsearch: false\naside: false\n---\n# \`${target}\`\n\n~~~~~${language}\n${text.trimEnd()}\n~~~~~\n`,
  );
  return place;
}

function writePage(place, text) {
  mkdirSync(dirname(join(stage, place)), { recursive: true });
  writeFileSync(join(stage, place), text);
}

/** A static host cannot redirect, so the browser does. The script keeps the anchor. */
function writeRedirect(from, to) {
  const [file, link] = [join(out, "docs", from), linkBetween(from, to)].map((path) =>
    path.replace(/\.md$/, ".html"),
  );
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(
    file,
    `<!doctype html><title>Moved</title><link rel="canonical" href="${link}">
<script>location.replace("${link}" + location.hash)</script>
<noscript><meta http-equiv="refresh" content="0; url=${link}"></noscript>
<a href="${link}">This page has moved.</a>\n`,
  );
}

/** The generator is no workspace, so `npm start` and `npm test` do not wait for it. */
function installGenerator() {
  const stamp = join(site, "node_modules/.installed");
  const lock = read("scripts/site/package-lock.json");
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === lock) return;
  const words = [
    "ci",
    "--include=dev",
    "--include=optional",
    "--ignore-scripts",
    "--no-audit",
    "--no-fund",
    "--loglevel=error",
  ];
  // `npm run` names the project's root in the environment, and that would be installed instead.
  const env = { ...process.env, npm_config_local_prefix: site };
  if (runScript("npm", words, { cwd: site, env, stdio: "inherit" }).status !== 0)
    fail("npm could not install the generator.");
  writeFileSync(stamp, lock);
}

function fail(message) {
  console.error(message);
  process.exit(1);
}
