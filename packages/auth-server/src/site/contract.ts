// The routes of the site's name, logo and texts.
import { Type } from "typebox";
import type { Routes } from "../contract/route.ts";
import { closed, Label, OrNull } from "../http/schemas.ts";
import { REGISTRATION_MODES } from "../ways-in-config.ts";

/** A logo of 100 KB in base64, with room for the texts. */
const BODY_BYTES_MAX = 200_000;

const Text = Type.String({
  pattern: "^(?:[^\\p{Cc}\\p{Cs}]|[\\t\\r\\n]){0,1000}$",
  description: "at most 1000 printable characters",
});
const Link = Type.String({ maxLength: 500 });
const Nullable = OrNull(Type.String());

const SiteAnswer = Type.Object({
  name: Type.String(),
  showNames: Type.Boolean(),
  logo: OrNull(Type.String({ description: "the path of the picture" })),
  colour: Nullable,
  notice: Nullable,
  payText: Nullable,
  verificationText: Type.Optional(Nullable),
  termsUrl: Nullable,
  helpUrl: Nullable,
  ageMin: OrNull(Type.Integer()),
  registration: Type.Enum(REGISTRATION_MODES),
  mail: Type.Boolean({ description: "a forgotten password can be reset by mail" }),
  oidc: OrNull(Type.Object({ label: Type.String() })),
});

export const SiteBody = Type.Object(
  {
    name: Type.Optional(OrNull(Label)),
    showNames: Type.Optional(Type.Boolean()),
    logo: Type.Optional(OrNull(Type.String({ description: "PNG or WebP of at most 100 KB, as a data URL" }))),
    colour: Type.Optional(
      OrNull(Type.String({ pattern: "^#(?:[0-9a-fA-F]{3}){1,2}$", description: "a colour such as #0b6b50" })),
    ),
    notice: Type.Optional(OrNull(Text)),
    payText: Type.Optional(OrNull(Text)),
    verificationText: Type.Optional(OrNull(Text)),
    termsUrl: Type.Optional(OrNull(Link)),
    helpUrl: Type.Optional(OrNull(Link)),
    ageMin: Type.Optional(OrNull(Type.Integer({ minimum: 1, maximum: 99 }))),
    registration: Type.Optional(
      Type.Unknown({ description: "ignored, like `mail` and `oidc`: the server's settings say it" }),
    ),
    mail: Type.Optional(Type.Unknown()),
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
      "header, manifest, mails and passkeys' prompts. `colour` is darkened until white text has a contrast " +
      "of 4.5 on it. `notice` is shown on every page, and `payText` to a customer who has requested a " +
      "deposit. All texts are shown as plain text. `termsUrl` and `helpUrl` are https links. With " +
      "`termsUrl` or the minimum age `ageMin`, registration needs `accepted: true`. `showNames` lets " +
      "signed-in users read each other's names. `verificationText` tells an unverified customer what to do.",
    body: SiteBody,
    bodyBytesMax: BODY_BYTES_MAX,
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
} as const satisfies Routes;
