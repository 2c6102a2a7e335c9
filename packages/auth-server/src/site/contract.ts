// The routes of the site's name, logo, texts and pages.
import { IfUnchanged } from "@quorumbook/server-kit/edit-schemas";
import { LANGUAGES } from "@quorumbook/server-kit";
import { Type } from "typebox";
import type { Routes } from "../contract/route.ts";
import { closed, Label, OrNull } from "../http/schemas.ts";
import { REGISTRATION_MODES } from "../ways-in-config.ts";
import { ODDS_FORMATS } from "./site.ts";

/** A logo of 100 KB in base64, with room for the texts and all pages. */
const BODY_BYTES_MAX = 1_000_000;
const PAGES_MAX = 12;
const FEATURED_MAX = 12;
const DISMISSED_MAX = 50;

const Text = Type.String({
  pattern: "^(?:[^\\p{Cc}\\p{Cs}]|[\\t\\r\\n]){0,1000}$",
  description: "at most 1000 printable characters",
});
const Link = Type.String({ maxLength: 500 });
const Nullable = OrNull(Type.String());
const Colour = Type.String({
  pattern: "^#(?:[0-9a-fA-F]{3}){1,2}$",
  description: "a colour such as #0b6b50",
});
const Slug = Type.String({ pattern: "^[a-z0-9-]{1,64}$", description: "1 to 64 of a–z, 0–9 and -" });
const PageText = Type.String({
  pattern: "^(?:[^\\p{Cc}\\p{Cs}]|[\\t\\r\\n]){0,20000}$",
  description: "at most 20000 printable characters",
});

const SiteAnswer = Type.Object({
  name: Type.String(),
  showNames: Type.Boolean(),
  logo: OrNull(Type.String({ description: "the path of the picture" })),
  colour: Nullable,
  brandColour: Nullable,
  language: OrNull(Type.String()),
  oddsFormat: OrNull(Type.String()),
  featured: Type.Array(Type.Integer()),
  pages: Type.Array(Type.Object({ slug: Type.String(), title: Type.String() })),
  notice: Nullable,
  payText: OrNull(Type.String({ description: "null without a token, unless anybody may sign up" })),
  verificationText: Type.Optional(Nullable),
  termsUrl: Nullable,
  helpUrl: Nullable,
  ageMin: OrNull(Type.Integer()),
  registration: Type.Enum(REGISTRATION_MODES),
  mail: Type.Boolean({ description: "a forgotten password can be reset by mail" }),
  oidc: OrNull(Type.Object({ label: Type.String() })),
  room: Type.Optional(Type.Boolean({ description: "the book was started with `--room`" })),
});

export const SiteBody = Type.Object(
  {
    name: Type.Optional(OrNull(Label)),
    showNames: Type.Optional(Type.Boolean()),
    logo: Type.Optional(OrNull(Type.String({ description: "PNG or WebP of at most 100 KB, as a data URL" }))),
    colour: Type.Optional(OrNull(Colour)),
    brandColour: Type.Optional(OrNull(Colour)),
    language: Type.Optional(OrNull(Type.Enum(LANGUAGES))),
    oddsFormat: Type.Optional(OrNull(Type.Enum(ODDS_FORMATS))),
    featured: Type.Optional(
      Type.Array(Type.Integer({ minimum: 1, maximum: 2 ** 31 - 1 }), {
        maxItems: FEATURED_MAX,
        uniqueItems: true,
      }),
    ),
    pages: Type.Optional(
      Type.Array(Type.Object({ slug: Slug, title: Label, text: Type.Optional(PageText) }, closed), {
        maxItems: PAGES_MAX,
      }),
    ),
    notice: Type.Optional(OrNull(Text)),
    payText: Type.Optional(OrNull(Text)),
    verificationText: Type.Optional(OrNull(Text)),
    termsUrl: Type.Optional(OrNull(Link)),
    helpUrl: Type.Optional(OrNull(Link)),
    ageMin: Type.Optional(OrNull(Type.Integer({ minimum: 1, maximum: 99 }))),
    dismissedAdvice: Type.Optional(
      Type.Array(Type.String({ pattern: "^[ -~]{1,500}$", description: "the id of an item" }), {
        maxItems: DISMISSED_MAX,
        description: "replaces the dismissed items of `GET /api/cluster/check`, which alone shows them",
      }),
    ),
    ifUnchanged: IfUnchanged,
    registration: Type.Optional(
      Type.Unknown({ description: "ignored, like `mail` and `oidc`: the server's settings say it" }),
    ),
    mail: Type.Optional(Type.Unknown()),
    room: Type.Optional(Type.Unknown()),
    oidc: Type.Optional(Type.Unknown()),
  },
  closed,
);

export const SITE_ROUTES = {
  "GET /api/auth/site": {
    summary: "The owner's name, logo, colour and texts, and the ways to get in",
    answer: SiteAnswer,
    access: "anyone",
  },
  "PUT /api/auth/site": {
    summary: "Change the site",
    description:
      "Fields that are left out stay as they are. Null removes a value. `name` appears in the title, " +
      "header, manifest, mails and passkeys' prompts. The site has one colour, which `brandColour` or `colour` sets. " +
      "The response has it unchanged in `brandColour`, and in `colour` darkened until white text has a contrast " +
      "of 4.5 on it. `language` and `oddsFormat` hold for visitors who have not chosen their own. `featured` " +
      "has the ids of the fixtures that stand above the list. `pages` replaces the list of pages, and a page " +
      "without `text` keeps its text. " +
      "`notice` is shown on every page, and `payText` to a customer who has requested a " +
      "deposit. All texts are shown as plain text. `termsUrl` and `helpUrl` are https links. With " +
      "`termsUrl` or the minimum age `ageMin`, registration needs `accepted: true`. `showNames` lets " +
      "signed-in users read each other's names. `verificationText` tells an unverified customer what to do. " +
      "In `ifUnchanged`, `pages` is the list of slugs and titles, and `pageTexts.SLUG` is the text of one page.",
    body: SiteBody,
    bodyBytesMax: BODY_BYTES_MAX,
    refusals: ["changed_meanwhile"],
    answer: SiteAnswer,
    access: "admin",
    secondPerson: "bounded",
  },
  "GET /api/auth/site/logo": {
    summary: "The owner's logo",
    query: Type.Object({ v: Type.Optional(Type.String()) }, closed),
    answer: Type.Unknown({ description: "PNG or WebP" }),
    refusals: ["not_found"],
    access: "anyone",
  },
  "GET /api/auth/site/pages/:slug": {
    summary: "One of the owner's pages",
    params: Type.Object({ slug: Slug }),
    answer: Type.Object({ slug: Type.String(), title: Type.String(), text: Type.String() }),
    refusals: ["not_found"],
    access: "anyone",
  },
} as const satisfies Routes;
