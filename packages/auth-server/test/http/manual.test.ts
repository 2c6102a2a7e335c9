// @module-tag feature
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { KINDS } from "@quorumbook/server-kit";
import { expect, it, onTestFinished } from "vitest";
import { renderPage } from "../../src/site/manual/render-page.ts";
import { testServer } from "../fixtures.ts";

const HTML = { accept: "text/html" };
const PAGE =
  "# Backups\n\n## The `key`, again\n\n<b>See</b> [the rules](../rules/a.md#b) and [the changelog](../../CHANGELOG.md).\n";

/** A server whose page lies in a package of this name. */
async function serverIn(name: string) {
  const root = mkdtempSync(join(tmpdir(), "quorumbook-manual-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const files = {
    "package.json": JSON.stringify({ name, version: "9.8.7" }),
    "CHANGELOG.md": "# Outside",
    "dist/web/index.html": "<title>The page</title>",
    "dist/web/lab/index.html": "<title>The laboratory</title>",
    "docs/README.md":
      "# All\n\n## Start\n\n[a](start/a.md), [gone](start/b.md), [outside](../CHANGELOG.md)\n\n## Operate\n\n[b](operate/backup.md#key), [again](start/a.md)\n",
    "docs/start/a.md": "# Try `a` & <b>\n",
    "docs/operate/backup.md": PAGE,
    "docs/moved.json": JSON.stringify({ "rules/copies.md": "operate/backup.md" }),
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return (await testServer({ webRoot: join(root, "dist/web") })).app;
}

it("serves a page of its own release's manual: as HTML to a browser, and as it is to a program", async () => {
  const app = await serverIn("quorumbook");
  const { body } = await app.inject({ url: "/docs/operate/backup.md", headers: HTML });
  expect(body).toContain("The manual of Quorumbook 9.8.7");
  expect(body).toContain('<h2 id="the-key-again">');
  expect(body).toContain('&lt;b&gt;See&lt;/b&gt; <a href="../rules/a.md#b">the rules</a> and the changelog.');
  expect((await app.inject({ url: "/docs/operate/backup.md" })).body).toBe(PAGE);
  expect((await app.inject({ url: "/docs" })).headers.location).toBe("/docs/README.md");
});

it("has a menu of the index's pages, in which the current page's section is open", async () => {
  const app = await serverIn("quorumbook");
  const { body } = await app.inject({ url: "/docs/operate/backup.md", headers: HTML });
  expect(/<nav .*?>(.*)<\/nav>/.exec(body)?.[1]).toBe(
    '<details><summary>Start</summary><ul><li><a href="/docs/start/a.md">Try a &amp; &lt;b&gt;</a></li></ul></details>' +
      '<details open><summary>Operate</summary><ul><li><a href="/docs/operate/backup.md" aria-current="page">Backups</a></li></ul></details>',
  );
});

it("redirects the old address of a page that has moved", async () => {
  const app = await serverIn("quorumbook");
  const { statusCode, headers } = await app.inject({ url: "/docs/rules/copies.md" });
  expect([statusCode, headers.location]).toEqual([302, "/docs/operate/backup.md"]);
  expect((await app.inject({ url: "/docs/constructor" })).statusCode).toBe(404);
});

it("serves no file outside the manual, and no manual of another package", async () => {
  const app = await serverIn("quorumbook");
  for (const url of ["/docs/..%2fCHANGELOG.md", "/docs/operate/none.md", "/docs/operate/backup.json"])
    expect((await app.inject({ url, headers: HTML })).statusCode, url).toBe(404);
  expect((await (await serverIn("another")).inject({ url: "/docs/operate/backup.md" })).statusCode).toBe(404);
});

it("serves the laboratory as a folder", async () => {
  const app = await serverIn("quorumbook");
  expect((await app.inject({ url: "/lab" })).headers.location).toBe("/lab/");
  expect((await app.inject({ url: "/lab/", headers: HTML })).body).toContain("The laboratory");
});

it("has the heading that each item of the list links to", () => {
  const links = new Set(Object.values(KINDS).map(({ manual }) => manual));
  for (const [page = "", anchor] of [...links].map((link) => link.split("#"))) {
    if (anchor === undefined) continue;
    const text = readFileSync(join(import.meta.dirname, "../../../../docs", page), "utf8");
    expect(renderPage(page, text, "", []).includes(` id="${anchor}"`), `${page}#${anchor}`).toBe(true);
  }
});
