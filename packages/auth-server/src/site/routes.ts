// GET and PUT /api/auth/site, and the site's logo.
import type { Static } from "typebox";
import { logAudit } from "../http/audit-events.ts";
import { byCaller } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { invalidField, ProblemError } from "../http/problem.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../http/services.ts";
import { SITE_ROUTES, type SiteBody } from "./contract.ts";
import { pictureTypeOf, readLogo } from "./logo.ts";
import { readableColour } from "./readable-colour.ts";
import type { Site, SiteChange } from "./site.ts";

export function siteRoutes(app: App, { site, accounts, registration, outbox, provider }: Services): void {
  const answer = async () => ({
    ...(await site.read()),
    registration,
    mail: outbox !== undefined,
    oidc: provider === undefined ? null : { label: provider.label },
  });

  serve(app, SITE_ROUTES, {
    "GET /api/auth/site": answer,

    "PUT /api/auth/site": async (request) => {
      const by = byCaller(request, accounts.clock);
      await site.change(changeOf(request.body, await site.read()), by);
      logAudit(request, { action: "site_changed", userId: by.actor });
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
  });
}

/** An answer of GET may be sent back as it is. An empty text removes the value, as a form leaves it. */
function changeOf(body: Static<typeof SiteBody>, now: Site): SiteChange {
  const { name, showNames, ageMin, logo, colour, notice, payText, verificationText, termsUrl, helpUrl } =
    body;
  return {
    ...(name !== undefined && { name }),
    ...(showNames !== undefined && { showNames }),
    ...(ageMin !== undefined && { ageMin }),
    ...(logo !== undefined && logo !== now.logo && { logo: logo ? readLogo(logo) : null }),
    ...(colour !== undefined && { colour: colour && readableColour(colour) }),
    ...(notice !== undefined && { notice: notice?.trim() || null }),
    ...(payText !== undefined && { payText: payText?.trim() || null }),
    ...(verificationText !== undefined && { verificationText: verificationText?.trim() || null }),
    ...(termsUrl !== undefined && { termsUrl: readLink("/termsUrl", termsUrl) }),
    ...(helpUrl !== undefined && { helpUrl: readLink("/helpUrl", helpUrl) }),
  };
}

function readLink(path: string, text: string | null): string | null {
  const link = text?.trim() ?? "";
  if (link === "") return null;
  if (/^https:\/\/[^\s\p{C}]+$/iu.test(link) && URL.canParse(link)) return link;
  throw invalidField(path, "must be an address that starts with https://");
}
