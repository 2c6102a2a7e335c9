// @module-tag feature
import { hash } from "node:crypto";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { lookOf } from "../../src/names/look-of.ts";
import { openSqliteDatabase } from "../../src/storage/sqlite-database.ts";
import { linkPreviews } from "../../src/site/link-preview.ts";
import { readableColour } from "../../src/site/readable-colour.ts";
import { PASSWORD, refusalOf, refused, testServer } from "../fixtures.ts";

const SITE = "/api/auth/site";
const png = await readFile(new URL("../../../web/public/icon-192.png", import.meta.url));

async function owned(webRoot?: string) {
  const server = await testServer({ webRoot });
  const { bearer: headers, id } = await server.join("boss", "admin");
  const put = (payload: object, by = headers) =>
    server.app.inject({ method: "PUT", url: SITE, headers: by, payload });
  return { server, headers, id, put };
}

it("of two saves of a user's role that cross, one is refused", async () => {
  const { server, headers } = await owned();
  const url = `/api/auth/users/${(await server.join("ann")).id}`;
  const { role: seen } = (await server.app.inject({ url: "/api/auth/users?username=ann", headers })).json()
    .items[0];
  const saves = await Promise.all(
    ["support", "trader"].map((role) =>
      server.app.inject({ method: "PATCH", url, headers, payload: { role, ifUnchanged: { role: seen } } }),
    ),
  );
  expect(saves.map(({ statusCode }) => statusCode).toSorted((a, b) => a - b)).toEqual([200, 409]);
});

describe("the site", () => {
  it("refuses a field that has changed since its author saw it, and logs only what changes", async () => {
    const { server, headers, put } = await owned();
    await put({ payText: "Old bank", pages: [{ slug: "terms", title: "Terms", text: "One" }] });
    const saves = await Promise.all(
      ["New bank", "Other bank"].map((payText) => put({ payText, ifUnchanged: { payText: "Old bank" } })),
    );
    expect(saves.map(({ statusCode }) => statusCode).toSorted((a, b) => a - b)).toEqual([200, 409]);
    // Either save may come first.
    const isFirstSaved = saves[0]!.statusCode === 200;
    const saved = isFirstSaved ? "New bank" : "Other bank";
    expect(saves[isFirstSaved ? 1 : 0]?.json()).toMatchObject({
      code: "changed_meanwhile",
      fields: [{ path: "payText", now: saved }],
    });
    const pages = [{ slug: "terms", title: "Terms", text: "Two" }];
    expect((await put({ pages, ifUnchanged: { "pageTexts.terms": "None" } })).statusCode).toBe(409);
    await put({ payText: saved, notice: "Closed" });
    await put({ payText: saved });
    const { items } = (await server.app.inject({ url: "/api/auth/audit", headers })).json();
    const changes = items.filter(({ action }: { action: string }) => action === "site_changed");
    expect(changes.map(({ after }: { after: string }) => after)).toEqual([
      "notice",
      "payText",
      "payText,pages",
    ]);
  });

  it("changes only by an admin, field by field, and takes its own answer back", async () => {
    const { server, put } = await owned();
    expect((await put({ name: "Mine" }, (await server.join("ann")).bearer)).statusCode).toBe(403);
    await put({
      name: " Kickers ⚽ ",
      notice: "Two\nlines",
      logo: `data:image/png;base64,${png.toString("base64")}`,
    });
    await put({ notice: null, helpUrl: "https://help.example" });
    const site = (await server.get(SITE)).json();
    expect(site).toMatchObject({
      name: "Kickers ⚽",
      notice: null,
      helpUrl: "https://help.example",
      registration: "open",
    });
    expect((await put(site)).json()).toEqual(site);
    const logo = await server.get(site.logo);
    expect([logo.headers["content-type"], logo.rawPayload.equals(png)]).toEqual(["image/png", true]);
  });

  it("names the field that it refuses", async () => {
    const { put } = await owned();
    for (const change of [
      { termsUrl: "http://terms.example" },
      { helpUrl: "javascript:void(0)" },
      { colour: "green" },
      { language: "xx" },
      { oddsFormat: "roman" },
      { featured: [1, 1] },
      { name: "x".repeat(65) },
      { logo: Buffer.from("<svg/>").toString("base64") },
      { logo: Buffer.concat([png], 102_401).toString("base64") },
    ]) {
      expect((await put(change)).json()).toMatchObject({
        status: 400,
        errors: [{ path: `/${Object.keys(change)[0]}` }],
      });
    }
  });

  it("keeps the brand's colour when a client sends the darkened shade back", async () => {
    const { put } = await owned();
    const site = (await put({ colour: "#FF0" })).json();
    expect(site).toMatchObject({ brandColour: "#ffff00", colour: "#7a7a00" });
    for (const change of [site, { colour: site.colour }]) expect((await put(change)).json()).toEqual(site);
    expect((await put({ ...site, colour: "#123456" })).json().brandColour).toBe("#123456");
    expect((await put({ brandColour: null })).json().colour).toBeNull();
  });

  it("keeps a page's text until the page is removed, and changes nothing if a page is wrong", async () => {
    const { server, put } = await owned();
    const about = { slug: "a".repeat(64), title: "About" };
    const text = "語".repeat(20_000);
    const others = Array.from({ length: 11 }, (_, n) => ({ slug: `p${n}`, title: "More", text }));
    await put({ pages: [{ ...about, text }, ...others] });
    expect((await put({ pages: [about] })).json().pages).toEqual([about]);
    for (const [page, field] of [
      [about, "slug"],
      [{ slug: "A/b", title: "B", text }, "slug"],
      [{ slug: "b", title: " ", text }, "title"],
      [{ slug: "b", title: "B" }, "text"],
      [{ slug: "b", title: "B", text: `${text}.` }, "text"],
    ] as const)
      expect((await put({ pages: [{ ...about, text: "" }, page] })).json().errors).toMatchObject([
        { path: `/pages/1/${field}` },
      ]);
    expect((await server.get(`${SITE}/pages/${about.slug}`)).json()).toEqual({ ...about, text });
    expect((await server.get(`${SITE}/pages/p0`)).statusCode).toBe(404);
    expect(await server.services.site.pageText("p0")).toBe("");
  });

  it("asks the book for a link's preview as a stranger, and at most ten times a second", async () => {
    const asked = vi.fn(async (url: string, _request: RequestInit) =>
      Response.json({ name: "A – B", competition: "Cup" }, { status: url.endsWith("/7") ? 200 : 401 }),
    );
    vi.stubGlobal("fetch", asked);
    onTestFinished(() => void vi.unstubAllGlobals());
    const site = await (await testServer()).services.site.read();
    let now = 0;
    const previewOf = linkPreviews("http://book.invalid", () => now);
    for (let count = 0; count < 12; count++) expect(await previewOf("/matches/8", site)).toBeUndefined();
    expect(asked.mock.calls.map(([, { headers }]) => headers)).toEqual(
      Array.from({ length: 10 }, () => ({})),
    );
    now = 1_000;
    expect(await previewOf("/matches/7?from=chat", site)).toEqual({ title: "A – B", description: "Cup" });
  });

  it("darkens a colour only as far as white text needs", () => {
    // #767676 is the lightest grey with a contrast of 4.5 to white.
    expect(["#0B6B50", "#767676", "#777"].map(readableColour)).toEqual(["#0b6b50", "#767676", "#767676"]);
    expect(readableColour("#ffff00")).toBe("#7a7a00");
  });

  it("reaches title, manifest and a passkey's prompt as text", async () => {
    const folder = await mkdtemp(join(tmpdir(), "quorumbook-site-"));
    onTestFinished(() => rm(folder, { recursive: true }));
    await writeFile(join(folder, "index.html"), "<title>Quorumbook</title>");
    await writeFile(join(folder, "manifest.json"), '{"name":"Quorumbook","id":"/"}');
    const { server, headers, put } = await owned(folder);
    const name = '</title> "A" $& B';
    await put({ name, colour: "#123456" });
    for (const path of ["/", "/join"])
      expect((await server.get(path)).body).toBe("<title>&lt;/title&gt; &quot;A&quot; $&amp; B</title>");
    expect((await server.get("/manifest.json")).json()).toMatchObject({
      name,
      id: "/",
      theme_color: "#123456",
    });
    const options = await server.post(
      "/api/auth/passkeys/options",
      { currentPassword: PASSWORD },
      { headers },
    );
    expect(options.json().rp.name).toBe(name);
  });

  it("makes new users accept its terms, and keeps that in the audit log", async () => {
    const { server, put } = await owned();
    await put({ termsUrl: "https://bets.example/terms", ageMin: 18 });
    const register = (accepted?: boolean) =>
      server.post("/api/auth/register", { username: "ann", password: PASSWORD, accepted });
    for (const accepted of [undefined, false])
      expect((await register(accepted)).json().errors).toMatchObject([{ path: "/accepted" }]);
    const userId = (await register(true)).json().user.id;
    expect(await server.services.audit.list({ limit: 9, userId })).toContainEqual(
      expect.objectContaining({
        action: "terms_accepted",
        before: "age 18",
        after: "https://bets.example/terms",
      }),
    );
  });

  it("shows names to signed-in users only while it says so", async () => {
    const { server, id, put } = await owned();
    const headers = (await server.join("ann")).bearer;
    const names = `/api/auth/names?ids=${id},7`;
    expect((await server.get(names, { headers })).statusCode).toBe(404);
    await put({ showNames: true });
    expect((await server.get(names, { headers })).json()).toEqual({ items: [{ id, username: "boss" }] });
    expect((await server.get(names)).statusCode).toBe(401);
  });
});

it("support and a cashier's key find users, and do nothing else of an admin's", async () => {
  const { server, headers, id } = await owned();
  const keyOf = async (scope: string) => ({
    authorization: `Bearer ${(await server.post("/api/auth/keys", { name: scope, scope }, { headers })).json().key}`,
  });
  const statuses = async (by: { authorization: string }) => [
    (await server.get("/api/auth/users?q=bo", { headers: by })).statusCode,
    (
      await server.app.inject({
        method: "PATCH",
        url: `/api/auth/users/${id}`,
        headers: by,
        payload: { disabled: true },
      })
    ).statusCode,
  ];
  expect(await statuses((await server.join("sue", "support")).bearer)).toEqual([200, 403]);
  expect(await statuses((await server.join("tom", "trader")).bearer)).toEqual([403, 403]);
  expect(await statuses(await keyOf("cashier"))).toEqual([200, 401]);
  expect(await statuses(await keyOf("feed"))).toEqual([401, 401]);
});

describe("a shown name", () => {
  it.each([
    [
      "Jürgen",
      "Ju\u0308rgen",
      "JÜRGEN",
      "Jürg\u0435n",
      "Jür gen",
      "Jür\u200Dgen",
      "Jürgen\u3164",
      "Jürgen\u2800",
      "Ｊürgen",
    ],
    ["Paul", "PauI", "Pau1", "\u0420aul", "𝐏𝐚𝐮𝐥"],
    ["Tom", "Torn", "T0M", "\u03A4\u039F\u039C"],
    ["Вера", "Bepa"],
    ["Bowie", "\u2C82owie", "Bo\u0448ie"],
  ])("%s has one look in all its disguises", (name, ...others) => {
    expect(others.map(lookOf)).toEqual(others.map(() => lookOf(name)));
  });

  it("has another look than a different name", () => {
    const names = [
      "Jürgen",
      "Jürgen K.",
      "Jörgen",
      "Anna",
      "Anne",
      "राम",
      "रमा",
      "李明",
      "李朋",
      "محمد",
      "أحمد",
    ];
    expect(new Set(names.map(lookOf)).size).toBe(names.length);
  });

  it("stays protected, and its owner's, if 0.5.0 has stored it with another look", async () => {
    const database = openSqliteDatabase(":memory:");
    const server = await testServer({ database });
    const [owner, other] = [await server.join("owner"), await server.join("bowie")];
    const choose = async ({ bearer: headers }: typeof owner, shownName: string) =>
      (await server.app.inject({ method: "PUT", url: "/api/auth/me/name", headers, payload: { shownName } }))
        .statusCode;
    await database.queries
      .insertInto("shown_names")
      .values({
        user_id: Number(owner.id),
        name: "Bo\u0448ie",
        look_hash: hash("sha256", "bo\u0448le", "base64url"),
      })
      .execute();
    expect(await choose(other, "bo\u0448ie")).toBe(409);
    expect(await choose(owner, "Bo\u0448ie")).toBe(200);
  });

  it("is chosen on joining or later, stands beside the login name, and is refused with the cause", async () => {
    const server = await testServer();
    const boss = await server.join("boss", "admin");
    const put = (url: string, payload: object) =>
      server.app.inject({ method: "PUT", url, headers: boss.bearer, payload });
    await put("/api/auth/site", { showNames: true });
    const joining = { username: "jk77", password: PASSWORD, shownName: " Ju\u0308rgen\u200B  K. " };
    const { id } = (await server.post("/api/auth/register", joining)).json().user;
    expect(
      (await server.get(`/api/auth/names?ids=${id},${boss.id}`, { headers: boss.bearer })).json().items,
    ).toEqual([
      { id, username: "jk77", shownName: "Jürgen K." },
      { id: boss.id, username: "boss" },
    ]);
    expect(refusalOf(await server.post("/api/auth/register", { ...joining, username: "twin" }))).toEqual(
      refused(409, "name_taken"),
    );

    expect((await put("/api/auth/me/name", { shownName: "𝒜".repeat(32) })).statusCode).toBe(200);
    expect(refusalOf(await put("/api/auth/me/name", { shownName: "jürgen k." }))).toEqual(
      refused(409, "name_taken"),
    );
    for (const shownName of [
      "x".repeat(33),
      "\u3164",
      "...",
      "a\u0000b",
      "a\uD800",
      `a${"\u0336".repeat(5)}`,
    ])
      expect((await put("/api/auth/me/name", { shownName })).json().errors, shownName).toMatchObject([
        { path: "/shownName" },
      ]);
    expect((await server.get("/api/auth/me/name", { headers: boss.bearer })).json()).toEqual({
      shownName: "𝒜".repeat(32),
    });
    expect((await put("/api/auth/me/name", { shownName: " " })).json()).toEqual({ shownName: null });
  });
});
