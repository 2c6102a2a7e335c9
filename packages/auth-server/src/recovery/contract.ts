// The routes of a user's mail address, and of a forgotten password.
import { LANGUAGES } from "@quorumbook/server-kit";
import { Type } from "typebox";
import { CONFIRMATION_REFUSALS, type Routes } from "../contract/route.ts";
import { closed, ConfirmBody, DateTime, newPassword, NoBody, OrNull, UserParams } from "../http/schemas.ts";

const EmailBody = Type.Object(
  {
    email: OrNull(Type.String({ maxLength: 1024, description: "null removes the address" })),
    language: Type.Optional(Type.Enum(LANGUAGES, { description: "of the mail with the link. Default: en" })),
    ...ConfirmBody.properties,
  },
  closed,
);
const LinkAnswer = Type.Object({
  url: Type.String({ description: "a path, unless QUORUMBOOK_ORIGIN is set" }),
  token: Type.String(),
  expiresAt: DateTime,
});
const ForgotBody = Type.Object({ email: Type.String({ maxLength: 1024 }) }, closed);
const ResetBody = Type.Object(
  { token: Type.String({ maxLength: 1024 }), password: Type.String(newPassword) },
  closed,
);

export const EMAIL_ROUTES = {
  "PUT /api/auth/email": {
    summary: "Set or remove my mail address",
    description:
      "A new address counts once it is confirmed with the token in its mail. That token lasts a day.",
    body: EmailBody,
    answer: Type.Object({}),
    status: 202,
    mayBeEmpty: true,
    refusals: CONFIRMATION_REFUSALS,
    access: "user",
    secondPerson: "own",
  },
  "POST /api/auth/email/confirm": {
    summary: "Confirm a mail address with the token from its mail",
    body: Type.Object(
      {
        token: Type.String({ maxLength: 1024 }),
        language: Type.Optional(
          Type.Enum(LANGUAGES, { description: "of all further mails about the account. Default: en" }),
        ),
      },
      closed,
    ),
    answer: null,
    refusals: ["link_invalid", "forbidden"],
    access: "anyone",
    secondPerson: "own",
  },
} as const satisfies Routes;

export const RESET_ROUTES = {
  "POST /api/auth/users/:id/reset-link": {
    summary: "Make a link with which a user sets a new password",
    description:
      "It works once, within an hour, or a day with QUORUMBOOK_LONG_SESSIONS. Support makes links for bettors only. A newer link, password, role " +
      "or mail address revokes it, and so does logging out everywhere.",
    params: UserParams,
    body: NoBody,
    answer: LinkAnswer,
    refusals: ["not_found"],
    access: "admin",
    staff: ["support"],
    secondPerson: "closed",
    whyClosed:
      "A link would let one person into a customer's account. Run quorumbook reset-link on the server.",
  },
  "POST /api/auth/forgot": {
    summary: "Mail a reset link to a confirmed address",
    description:
      "The response and its time are the same for every address. It comes after 250 ms. An address gets " +
      "three such mails an hour at most. If several accounts have the address, the mail has a link for " +
      "each, up to ten. Where actions need two admins, staff get none.",
    body: ForgotBody,
    answer: Type.Object({}),
    status: 202,
    refusals: ["rate_limited"],
    access: "anyone",
    secondPerson: "own",
  },
  // It is a POST, so that the token reaches no access log.
  "POST /api/auth/reset/check": {
    summary: "The account that a reset link is for",
    description: "The link stays valid.",
    body: Type.Object({ token: ResetBody.properties.token }, closed),
    answer: Type.Object({ username: Type.String() }),
    refusals: ["link_invalid"],
    access: "anyone",
    perMinute: 60,
    secondPerson: "own",
  },
  "POST /api/auth/reset": {
    summary: "Set a new password with the token of a reset link",
    description: "Revokes every session of the account, and starts none. A second factor stays.",
    body: ResetBody,
    answer: null,
    refusals: ["link_invalid", "rate_limited", "overloaded"],
    access: "anyone",
    secondPerson: "own",
  },
} as const satisfies Routes;
