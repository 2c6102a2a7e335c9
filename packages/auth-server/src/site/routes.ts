// GET and PUT /api/auth/site, and the site's logo and pages.
import { SHARED_HEADER } from "@quorumbook/server-kit";
import type { Seen } from "@quorumbook/server-kit/text";
import type { Static } from "typebox";
import { logAudit } from "../http/audit-events.ts";
import { byCaller, hasAccount } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { invalidField, ProblemError } from "../http/problem.ts";
import { refuseChanged } from "../http/refuse-changed.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { SITE_ROUTES, type SiteBody } from "./contract.ts";
import { pictureTypeOf, readLogo } from "./logo.ts";
import { longColour, readableColour } from "./readable-colour.ts";
import type { PageChange, Site, SiteChange } from "./site.ts";

export function siteRoutes(app: App, services: Services): void {
  const { site, accounts, registration, outbox, provider, room } = services;
  const answer = async () => ({
    ...withColours(await site.read()),
    registration,
    mail: outbox !== undefined,
    oidc: provider === undefined ? null : { label: provider.label },
    ...(room !== undefined && { room: true }),
  });

  serve(app, SITE_ROUTES, {
    "GET /api/auth/site": async (request, reply) => {
      if (registration !== "open" && (await hasAccount(services, request))) return await answer();
      reply.header(SHARED_HEADER, "1");
      return { ...(await answer()), ...(registration !== "open" && { payText: null }) };
    },

    "PUT /api/auth/site": async (request) => {
      const by = byCaller(request, accounts.clock);
      const { ifUnchanged: seen } = request.body;
      const isChanged = await site.change((now, pageText) => {
        const change = changeOf(request.body, now);
        if (seen !== undefined) refuseChanged(seen, asSeen(now, pageText, seen), asWanted(change));
        return change;
      }, by);
      if (isChanged) logAudit(request, { action: "site_changed", userId: by.actor });
      return await answer();
    },

    "GET /api/auth/site/logo": async (request, reply) => {
      const picture = await site.picture();
      const type = picture && pictureTypeOf(picture);
      if (type === undefined) throw new ProblemError({ code: "not_found", detail: "The site has no logo." });
      if (request.query.v !== undefined) reply.header("cache-control", "public, max-age=31536000, immutable");
      reply.removeHeader("content-disposition").type(type);
      return picture;
    },

    "GET /api/auth/site/pages/:slug": async ({ params: { slug } }) => {
      const page = (await site.read()).pages.find((known) => known.slug === slug);
      if (!page) throw new ProblemError({ code: "not_found", detail: `The site has no page "${slug}".` });
      return { ...page, text: await site.pageText(slug) };
    },
  });
}

/** The site as `ifUnchanged` names it, with the texts of the pages that it names. */
function asSeen(site: Site, pageText: (slug: string) => string, seen: Seen): object {
  const named = site.pages.filter(({ slug }) => `pageTexts.${slug}` in seen);
  const texts = named.map(({ slug }) => [slug, pageText(slug)] as const);
  return { dismissedAdvice: [], ...site, ...withColours(site), pageTexts: Object.fromEntries(texts) };
}

function asWanted({ pages, colour, logo, ...others }: SiteChange): object {
  return {
    ...others,
    brandColour: colour,
    logo: logo && "a new picture",
    pages: pages?.map(({ slug, title }) => ({ slug, title })),
    pageTexts: Object.fromEntries(pages?.map(({ slug, text }) => [slug, text]) ?? []),
  };
}

function withColours({ dismissedAdvice: _, ...site }: Site) {
  return { ...site, brandColour: site.colour, colour: site.colour && readableColour(site.colour) };
}

/** An answer of GET may be sent back as it is. An empty text removes the value, as a form leaves it. */
function changeOf(body: Static<typeof SiteBody>, now: Site): SiteChange {
  const { name, showNames, ageMin, logo, notice, payText, verificationText, termsUrl, helpUrl } = body;
  const { language, oddsFormat, featured, pages, dismissedAdvice } = body;
  const colour = changedColour(body, now);
  return {
    ...(language !== undefined && { language }),
    ...(oddsFormat !== undefined && { oddsFormat }),
    ...(dismissedAdvice && { dismissedAdvice }),
    ...(featured && { featured }),
    ...(pages && { pages: readPages(pages, now) }),
    ...(name !== undefined && { name }),
    ...(showNames !== undefined && { showNames }),
    ...(ageMin !== undefined && { ageMin }),
    ...(logo !== undefined && logo !== now.logo && { logo: logo ? readLogo(logo) : null }),
    ...(colour !== undefined && { colour: colour && longColour(colour) }),
    ...(notice !== undefined && { notice: notice?.trim() || null }),
    ...(payText !== undefined && { payText: payText?.trim() || null }),
    ...(verificationText !== undefined && { verificationText: verificationText?.trim() || null }),
    ...(termsUrl !== undefined && { termsUrl: readLink("/termsUrl", termsUrl) }),
    ...(helpUrl !== undefined && { helpUrl: readLink("/helpUrl", helpUrl) }),
  };
}

/** A client that sends the darkened shade back must not replace the brand's colour with it. */
function changedColour(body: Static<typeof SiteBody>, now: Site): string | null | undefined {
  if (body.brandColour !== undefined && body.brandColour !== now.colour) return body.brandColour;
  return body.colour === withColours(now).colour ? undefined : body.colour;
}

function readPages(pages: readonly PageChange[], now: Site): readonly PageChange[] {
  for (const [position, { slug, title, text }] of pages.entries()) {
    if (pages.findIndex((page) => page.slug === slug) < position)
      throw invalidField(`/pages/${position}/slug`, `must be unique, but two pages have "${slug}"`);
    if (title.trim() === "") throw invalidField(`/pages/${position}/title`, "must not be empty");
    if (text === undefined && !now.pages.some((page) => page.slug === slug))
      throw invalidField(`/pages/${position}/text`, "is required for a new page");
  }
  return pages;
}

function readLink(path: string, text: string | null): string | null {
  const link = text?.trim() ?? "";
  if (link === "") return null;
  if (/^https:\/\/[^\s\p{C}]+$/iu.test(link) && URL.canParse(link)) return link;
  throw invalidField(path, "must be an address that starts with https://");
}
