// Serves the built web app: its files, and index.html for its own routes.
import fastifyStatic from "@fastify/static";
import { SHARED_HEADER } from "@quorumbook/server-kit";
import type { FastifyReply, FastifyRequest } from "fastify";
import { brandedManifest, brandedPage } from "./branded-files.ts";
import { serveManual } from "./manual/serve-manual.ts";
import type { Server } from "../http/fastify-types.ts";
import { pageOf } from "../http/request-origin.ts";
import type { Services } from "../services.ts";

/** API paths. An unknown one is an error, never the app's page. */
const RESERVED = /^\/(?:api|ws|metrics|healthz|readyz|statusz|figuresz|machinez|memberz)(?:[/?]|$)/;
/** The path prefixes of the app's pages. */
const PAGES =
  /^\/(?:matches|sports|live|results|search|slip|pages|rules|honours|members|games|draw|bets|account|settings|login|join|reset|table|admin|cluster)(?:\/|$)/;
const ASSET = String.raw`/assets/:name(^[\w-]+\.[a-z0-9]+$)`;
/** The bundler puts a hash of the content into these names, so a name never changes its content. */
const HASHED = /[/\\]assets[/\\][^/\\]+-[A-Za-z0-9_-]{8,}\.[a-z0-9.]+$/;

export async function serveWebApp(app: Server, root: string, services: Services): Promise<void> {
  app.get("/", (_request, reply) => sendFirstPage(reply.header(SHARED_HEADER, "1"), root, services));
  app.get("/manifest.json", async (_request, reply) => {
    const manifest = await services.site
      .read()
      .then((owner) => brandedManifest(root, owner))
      .catch(() => undefined);
    if (manifest === undefined) return await reply.sendFile("manifest.json");
    return await reply
      .header("cache-control", "no-cache")
      .type("application/json; charset=utf-8")
      .send(manifest);
  });
  // The plugin's own route lists the whole folder for each request, so that another letter case cannot get past a guard.
  // No asset has a guard, and the folder has hundreds of files.
  app.get<{ Params: { name: string } }>(ASSET, { schema: { hide: true } }, (request, reply) =>
    reply.sendFile(`/assets/${request.params.name}`),
  );
  // The laboratory's addresses are relative to its folder.
  app.get("/lab", { schema: { hide: true } }, (_request, reply) => reply.redirect("/lab/"));
  serveManual(app, root);
  await app.register(fastifyStatic, {
    root,
    // The build writes .br and .gz files next to the assets. Without them, the plain file is sent.
    preCompressed: true,
    cacheControl: false,
    setHeaders(reply, path) {
      // index.html names the hashed files, so the browser asks for it each time (and gets 304).
      const value = HASHED.test(path) ? "public, max-age=31536000, immutable" : "no-cache";
      reply.header("cache-control", value);
    },
  });
}

/** Whether a request that matched no route should get the app's page. */
export function isNavigation(request: FastifyRequest): boolean {
  const { method, headers } = request;
  const path = request.url.split("?", 1)[0] ?? "";
  if (method !== "GET" && method !== "HEAD") return false;
  if (RESERVED.test(path)) return false;
  if (/\.\.|%2f|%5c/i.test(path)) return false;
  // A missing script or image must get an error too.
  if (/\.[A-Za-z0-9]+$/.test(path)) return false;
  const accept = headers.accept ?? "*/*";
  // Messengers and link checkers accept any type (RFC 9110, §12.5.1). They get the page at its own addresses only.
  return accept.includes("text/html") || (PAGES.test(path) && /(?:\*|text)\/\*/.test(accept));
}

/** While the database is down, the page comes under the product's name: the odds need no account. */
export async function sendFirstPage(
  reply: FastifyReply,
  root: string,
  services: Services,
): Promise<FastifyReply> {
  const { request } = reply;
  const page = await services.site
    .read()
    .then(async (owner) =>
      brandedPage(root, owner, pageOf(services, request), await services.previewOf(request.url, owner)),
    )
    .catch(() => undefined);
  if (page === undefined) return await reply.sendFile("index.html");
  return await reply.header("cache-control", "no-cache").type("text/html; charset=utf-8").send(page);
}
