// Serves the manual of this very release below /docs, from the Markdown that its package has anyway.
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Server } from "../../http/fastify-types.ts";
import { MANUAL_STYLE } from "./manual-style.ts";
import { type MenuSection, readMenu } from "./read-menu.ts";

/** No name has a dot but before its extension, so no path leaves the folder. */
const FILE = /^(?:[\w-]+\/)*[\w-]+\.(md|png|svg)$/;
const TYPES: Readonly<Record<string, string>> = {
  md: "text/markdown; charset=utf-8",
  png: "image/png",
  svg: "image/svg+xml",
};

/** A browser gets a page as HTML, and any other program gets its Markdown. */
export function serveManual(app: Server, webRoot: string): void {
  const manual = manualNextTo(webRoot);
  if (manual === undefined) return;
  const moved = movedPages(manual.folder);
  const options = { schema: { hide: true } };
  /** A long page takes a tenth of a second to render, and anybody may ask. It holds at most the manual's pages. */
  const rendered = new Map<string, { readonly markdown: Buffer; readonly html: string }>();
  let menu: Promise<MenuSection[]> | undefined;
  for (const path of ["/docs", "/docs/"])
    app.get(path, options, (_request, reply) => reply.redirect("/docs/README.md"));
  app.get("/docs/manual.css", options, (_request, reply) =>
    reply.type("text/css; charset=utf-8").send(MANUAL_STYLE),
  );
  app.get<{ Params: { "*": string } }>("/docs/*", options, async ({ params, headers }, reply) => {
    const name = params["*"];
    const successor = moved.get(name);
    if (successor !== undefined) return await reply.redirect(`/docs/${successor}`);
    const type = TYPES[FILE.exec(name)?.[1] ?? ""];
    const file = type && (await readFile(join(manual.folder, name)).catch(() => undefined));
    if (!type || !file) return reply.callNotFound();
    reply.header("cache-control", "no-cache").header("vary", "accept");
    if (!name.endsWith(".md") || headers.accept?.includes("text/html") !== true)
      return await reply.type(type).send(file);
    // Some file systems ignore the case of a name.
    let page = rendered.get(name.toLowerCase());
    if (page?.markdown.equals(file) !== true) {
      // Few books ever show their manual, so the renderer is loaded with the first page.
      const { renderPage } = await import("./render-page.ts");
      menu ??= readMenu(manual.folder);
      page = { markdown: file, html: renderPage(name, file.toString(), manual.release, await menu) };
      rendered.set(name.toLowerCase(), page);
    }
    return await reply.type("text/html; charset=utf-8").send(page.html);
  });
}

/** Maps the addresses of pages that have moved since the previous release, which still prints them. */
function movedPages(folder: string): Map<string, string> {
  const file = join(folder, "moved.json");
  if (!existsSync(file)) return new Map();
  return new Map(Object.entries(JSON.parse(readFileSync(file, "utf8")) as Record<string, string>));
}

/** The web page lies in dist/web of a package, and in packages/web/dist of a checkout. A page from elsewhere has no manual. */
function manualNextTo(webRoot: string): { folder: string; release: string } | undefined {
  if (!existsSync(webRoot)) return undefined;
  for (const up of ["../..", "../../.."]) {
    const root = join(realpathSync(webRoot), up);
    const [folder, manifest] = [join(root, "docs"), join(root, "package.json")];
    if (!existsSync(folder) || !existsSync(manifest)) continue;
    const { name, version } = JSON.parse(readFileSync(manifest, "utf8")) as {
      name?: string;
      version: string;
    };
    if (name === "quorumbook") return { folder, release: version };
  }
  return undefined;
}
